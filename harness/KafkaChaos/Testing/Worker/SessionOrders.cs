using KafkaChaos.Clusters;
using KafkaChaos.Extensions.Localhost;
using KafkaChaos.Histories;
using KafkaChaos.Runs;
using KafkaChaos.Scenarios;

namespace KafkaChaos;

/// <summary>Carries out what a <see cref="TestCluster"/> asks of its session.</summary>
/// <param name="session">Has started.</param>
/// <param name="relay">Null if the test reaches the nodes' own addresses.</param>
/// <param name="connections">Of that session.</param>
internal sealed class SessionOrders(ClusterSession session, LocalhostCluster? relay, SeparateConnections connections)
{
    private static readonly StepAnswer Done = new(StepOutcome.Done);

    public async Task<object> AnswerAsync(WorkerOrder order) => order switch
    {
        WorkerOrder.Locate => Locate(),
        WorkerOrder.Connect => await connections.OpenAsync(),
        WorkerOrder.Snapshot => await session.SnapshotAsync(),
        WorkerOrder.Take step => await session.TakeAsync(Parse(step.Yaml), isOfTest: true),
        WorkerOrder.Undo undo => await session.UndoAsync(undo.Step, undo.IsAtOnce),
        WorkerOrder.Cut cut => Done with { Step = connections.Cut(cut.Connection) },
        WorkerOrder.Heal heal => Heal(heal.Number),
        WorkerOrder.WaitFor wait => await session.WaitAsync(Parse(wait.Yaml), awaitsTwins: true),
        WorkerOrder.Reset => await ResetAsync(),
        WorkerOrder.End end => await EndAsync(end.WantsVerdict),
        _ => throw new NotSupportedException($"A session has no answer to {order.GetType().Name}."),
    };

    private static YamlMap Parse(string yaml) => (YamlMap)YamlDocument.Parse(yaml, ScenarioDraft.Test, new Problems())!;

    private SessionAddresses Locate()
    {
        var cluster = session.Stage.Observers.Cluster;
        return new(
            session.Stage.Folder.Path,
            relay?.Bootstrap ?? cluster.Bootstrap,
            relay?.ZooKeeperConnect ?? cluster.ZooKeeperConnect,
            Platforms.NetworkOf(session.Recorder.Snapshot().Of<RunStarted>().First().Run),
            cluster.Bootstrap,
            cluster.ZooKeeperConnect,
            cluster.Access.Security);
    }

    private StepAnswer Heal(int cut)
    {
        connections.Heal(cut);
        return Done;
    }

    private async Task<StepAnswer> ResetAsync()
    {
        connections.HealAll();
        var waited = await session.AwaitFailoverAsync();
        return waited.Outcome == StepOutcome.Done ? await session.CutExcerptAsync() : waited;
    }

    private async Task<StepAnswer> EndAsync(bool wantsVerdict)
    {
        if (wantsVerdict)
        {
            await session.AwaitFailoverAsync();
            session.End();
        }
        else
        {
            await session.DisposeAsync();
        }

        return Done;
    }
}

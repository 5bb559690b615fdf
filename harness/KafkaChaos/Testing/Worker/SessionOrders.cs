using KafkaChaos.Clusters;
using KafkaChaos.Extensions.Localhost;
using KafkaChaos.Histories;
using KafkaChaos.Model;
using KafkaChaos.Runs;
using KafkaChaos.Scenarios;

namespace KafkaChaos;

/// <summary>Carries out what a <see cref="TestCluster"/> asks of its session.</summary>
/// <param name="session">Has started.</param>
/// <param name="relay">Null if the test reaches the nodes' own addresses.</param>
/// <param name="connections">Of that session.</param>
/// <param name="fence">For the test's process to raise.</param>
/// <param name="say">Takes a line of progress.</param>
internal sealed class SessionOrders(
    ClusterSession session, LocalhostCluster? relay, SeparateConnections connections, FencePlan fence, Action<string> say)
{
    private static readonly StepAnswer Done = new(StepOutcome.Done);

    private readonly TestCuts _cuts = new(() => connections.Opened, session.Recorder, say);

    private ICluster Launched => session.Stage.Observers.Cluster;

    public async Task<object> AnswerAsync(WorkerOrder order) => order switch
    {
        WorkerOrder.Locate => Locate(),
        WorkerOrder.Connect => await connections.OpenAsync(),
        WorkerOrder.Snapshot => await SnapshotAsync(),
        WorkerOrder.BeginTest => await session.BeginTestAsync(),
        WorkerOrder.Take step => await session.TakeAsync(Parse(step.Yaml), isOfTest: true),
        WorkerOrder.Undo undo => await session.UndoAsync(undo.Step, undo.IsAtOnce),
        WorkerOrder.Cut cut => Done with { Step = _cuts.Begin(cut.Connection) },
        WorkerOrder.Heal heal => Heal(heal.Number),
        WorkerOrder.WaitFor wait => await session.WaitAsync(Parse(wait.Yaml), awaitsTwins: true),
        WorkerOrder.WaitForGroup wait => await GroupSizeWait.RunAsync(Launched.Access, wait.Size, wait.Within),
        WorkerOrder.Recover => await AfterFailoverAsync(session.ResetAsync),
        WorkerOrder.AwaitFailover wait => _cuts.Open.Count == 0 && await session.WritesGoOnAsync(wait.Step),
        WorkerOrder.ReadClock => session.Recorder.Now,
        WorkerOrder.RecordTracked tracked => await session.RecordTrackedAsync(tracked.Sends, tracked.Found),
        WorkerOrder.Reset => await AfterFailoverAsync(session.CutExcerptAsync),
        WorkerOrder.End end => await EndAsync(end.WantsVerdict),
        WorkerOrder.Job => throw new NotSupportedException("A session already has its job."),
    };

    private static YamlMap Parse(string yaml) => (YamlMap)YamlDocument.Parse(yaml, ScenarioDraft.Test, new Problems())!;

    private SessionAddresses Locate() => new(
        session.Stage.Folder.Path,
        relay?.Bootstrap ?? Launched.Bootstrap,
        relay?.ZooKeeperConnect ?? Launched.ZooKeeperConnect,
        Platforms.NetworkOf(session.Recorder.Snapshot().Of<RunStarted>().First().Run),
        Launched.Bootstrap,
        Launched.ZooKeeperConnect,
        Launched.Access.Security,
        fence);

    private async Task<ClusterSnapshot> SnapshotAsync()
    {
        var state = await session.SnapshotAsync();
        return state with
        {
            Nodes = [.. state.Nodes.Select(node => node with { Address = AddressOf(Launched.Named(node.Name)) })],
            Faults = [.. state.Faults, .. _cuts.Open],
        };
    }

    private string? AddressOf(INode node) =>
        node.Node is { Kind: NodeKind.Kafka, IsBroker: false } ? null : relay?.AddressOf(node.Name) ?? node.Endpoint;

    private StepAnswer Heal(int cut)
    {
        _cuts.Heal(cut);
        return Done;
    }

    private async Task<StepAnswer> AfterFailoverAsync(Func<Task<StepAnswer>> resetAsync)
    {
        _cuts.HealAndRecordAll();
        var waited = await session.AwaitFailoverAsync();
        return waited.Outcome == StepOutcome.Done ? await resetAsync() : waited;
    }

    private async Task<StepAnswer> EndAsync(bool wantsVerdict)
    {
        if (wantsVerdict)
        {
            await AfterFailoverAsync(() => session.HasStoppedLeftovers ? session.ResetAsync() : Task.FromResult(Done));
            session.End();
        }
        else
        {
            _cuts.HealAndRecordAll();
            await session.DisposeAsync();
        }

        return Done;
    }
}

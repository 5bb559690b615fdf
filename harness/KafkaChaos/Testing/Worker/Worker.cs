using System.Text;
using System.Text.Json;
using System.Threading.Channels;
using KafkaChaos.Clusters;
using KafkaChaos.Extensions.Localhost;
using KafkaChaos.Histories;
using KafkaChaos.Reports;
using KafkaChaos.Runs;
using KafkaChaos.Scenarios;

namespace KafkaChaos;

/// <summary>Does a test's run: a scenario, or a <see cref="ClusterSession"/> whose steps come as orders.</summary>
/// <param name="job">The test's first order.</param>
/// <param name="orders">The others, a line each.</param>
/// <param name="print">Takes a line, and never waits for the test to read it.</param>
/// <param name="abort">Says that the test has canceled the run, or is gone.</param>
internal sealed class Worker(WorkerOrder.Job job, ChannelReader<string> orders, Action<string> print, CancellationToken abort)
{
    public static ReadResult ReadScenario(WorkerOrder.Job job) => job.Session is null
        ? ScenarioReader.ReadText(job.Scenario.Text, job.Scenario.Path, job.Topology)
        : ScenarioDraft.Read(job.Scenario, job.Load).With([]);

    /// <summary>Returns when the run is removed and judged.</summary>
    public Task RunAsync() => ReplyAsync(job, async () =>
    {
        using var view = new PlainProgress(new ProgressWriter(print));
        var result = job.Session is { } faults
            ? await HoldSessionAsync(faults, view)
            : await Run.ExecuteAsync(ReadScenario(job), job.Options, view, abort);
        return result.Folder.Path;
    });

    private static YamlMap Parse(string yaml) => (YamlMap)YamlDocument.Parse(yaml, ScenarioDraft.Test, new Problems())!;

    private static SessionAddresses Locate(ClusterSession session, LocalhostCluster? relay)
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

    private static async Task<object> AnswerAsync(WorkerOrder order, ClusterSession session, LocalhostCluster? relay) =>
        order switch
        {
            WorkerOrder.Locate => Locate(session, relay),
            WorkerOrder.Snapshot => await session.SnapshotAsync(),
            WorkerOrder.Take step => await session.TakeAsync(Parse(step.Yaml), surveysTopics: true),
            WorkerOrder.Undo undo => await session.UndoAsync(undo.Step),
            WorkerOrder.WaitFor wait => await session.WaitAsync(Parse(wait.Yaml), awaitsTwins: true),
            WorkerOrder.AwaitFailover => await session.AwaitFailoverAsync(),
            WorkerOrder.Reset => await session.CutExcerptAsync(),
            WorkerOrder.End end => await EndAsync(session, end.WantsVerdict),
            _ => throw new NotSupportedException($"A session has no answer to {order.GetType().Name}."),
        };

    private static async Task<StepAnswer> EndAsync(ClusterSession session, bool wantsVerdict)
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

        return new(StepOutcome.Done);
    }

    private async Task<RunResult> HoldSessionAsync(SessionFaults faults, IProgressView view)
    {
        var draft = ScenarioDraft.Read(job.Scenario, job.Load);
        var scenario = draft.With([]).Required;
        using var relay = LinkedMachine.Current is { } user
            ? await LocalhostCluster.TakeAsync(scenario.Topology, stack: null, port: 0, user, abort)
            : null;
        relay?.CreatesTopics = false;
        var options = job.Options with { Extensions = new() { Localhost = relay } };
        await using var session = await ClusterSession.StartAsync(draft, faults, scenario.Name, options, view, abort);
        await (relay?.OpenAsync(session.Stage.Folder.Logs, abort) ?? Task.CompletedTask);
        _ = ServeAsync(session, relay);
        return await session.Completion;
    }

    private async Task ServeAsync(ClusterSession session, LocalhostCluster? relay)
    {
        await foreach (var line in orders.ReadAllAsync(abort))
        {
            // A step may take minutes, in which other orders are answered.
            var order = JsonSerializer.Deserialize<WorkerOrder>(line)!;
            _ = ReplyAsync(order, () => AnswerAsync(order, session, relay));
        }
    }

    private async Task ReplyAsync(WorkerOrder order, Func<Task<object>> answerAsync)
    {
        try
        {
            print(new WorkerReply(order.Id) { Value = JsonSerializer.SerializeToElement(await answerAsync()) }.ToLine());
        }
        // Without a reply, the test would wait forever.
        catch (Exception failure)
        {
            print(WorkerReply.Of(order.Id, failure).ToLine());
        }
    }

    // The view writes only whole lines.
    private sealed class ProgressWriter(Action<string> print) : TextWriter
    {
        public override Encoding Encoding => Encoding.UTF8;

        public override void WriteLine(string? value) => print(Printable.Line(value ?? ""));
    }
}

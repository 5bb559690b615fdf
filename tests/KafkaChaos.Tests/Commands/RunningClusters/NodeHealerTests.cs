using KafkaChaos.Checking;
using KafkaChaos.Clusters;
using KafkaChaos.Histories;
using KafkaChaos.Model;
using KafkaChaos.Reports;
using KafkaChaos.Runs;
using KafkaChaos.Tool;
using NUnit.Framework;

namespace KafkaChaos.Tests.Commands;

/// <summary>The journal of undos, and the healing that works through it.</summary>
[SecondTier]
public sealed class NodeHealerTests : HealingFixture
{
    private string JournalFile => Path.Combine(Folder, UndoJournal.FileName);

    [Test]
    public async Task Fault_WhenItBegins_HasItsUndoOnDisk()
    {
        var (_, cluster) = await OpenAsync();
        var before = new FileInfo(JournalFile).Length;
        var atFault = 0L;
        Control.Acting = _ => atFault = new FileInfo(JournalFile).Length;

        await cluster.Named("kafka-1").KillAsync(CancellationToken.None);

        Assert.That(atFault, Is.GreaterThan(before));
        Assert.That(UndoJournal.TryOpen(Folder), Is.Null, "nobody else heals while the run lives");
    }

    [Test]
    public async Task Heal_AfterTheRunDied_StartsTheNodeOnceAndLeavesNothing()
    {
        await KillAndDieAsync();
        await File.AppendAllTextAsync(JournalFile, """{"type":"undo-nee""");

        Assert.That(await HealFromJournalAsync(), Is.True);
        Assert.That(await HealFromJournalAsync(), Is.True);

        Assert.That(Control.Asked, Is.EqualTo((string[])["kill kafka-1", "start kafka-1"]));
        Assert.That(Admin.Topics, Is.Empty);
        Assert.That(UnhealedRun.In(Folder), Is.Null);
    }

    [Test]
    public async Task Heal_SomebodyStartedTheNode_StartsNoSecondProcess()
    {
        await KillAndDieAsync();
        await Control.DoAsync(Fault.Start, new("kafka-1", NodeKind.Kafka, 1, "h", "s"), TimeSpan.Zero, CancellationToken.None);
        Control.Asked.Clear();

        Assert.That(await HealFromJournalAsync(), Is.True);
        Assert.That(Control.Asked, Is.Empty);
    }

    [Test]
    public async Task Start_WhileTheOldSessionLives_WaitsForItsEnd([Values] bool isStep)
    {
        var (platform, cluster) = await OpenAsync();
        var node = cluster.Named("kafka-1");
        await node.KillAsync(CancellationToken.None);
        var (pollsLeft, leftAtStart) = (5, int.MaxValue);
        Admin.HasSession = broker => broker == 1 && pollsLeft-- > 0;
        Control.Acting = _ => leftAtStart = pollsLeft;

        await (isStep ? node.StartAsync(CancellationToken.None) : platform.EndFaultsAsync(CancellationToken.None));

        Assert.That(leftAtStart, Is.Negative);
    }

    [Test]
    public async Task Heal_BrokerExitsAfterItsStart_StartsItAgain()
    {
        await KillAndDieAsync();
        Control.Ineffective.Add("start kafka-1");

        Assert.That(await HealFromJournalAsync(FakeClusterAdmin.Times with { Start = TimeSpan.FromSeconds(0.3) }), Is.True);
        Assert.That(Control.Asked.Skip(1), Is.EqualTo((string[])["start kafka-1", "start kafka-1"]));
    }

    [Test]
    public async Task Heal_PausedNodeHasDied_StartsIt()
    {
        var (platform, cluster) = await OpenAsync();
        await cluster.Named("kafka-1").PauseAsync(CancellationToken.None);
        Control.Refused.Add("resume kafka-1");

        await platform.EndFaultsAsync(CancellationToken.None);

        Assert.That(Control.Asked.Skip(1), Is.EqualTo((string[])["resume kafka-1", "start kafka-1"]));
        Assert.That(platform.Unhealed, Is.Empty);
    }

    [Test]
    public async Task Heal_FaultCommandOutlivesTheRun_UndoesWhatItDoesLater()
    {
        using var command = ChildProcess.Start(new("sleep", ["600"]), "");
        var (platform, _) = await OpenAsync();
        await platform.DisposeAsync();
        using var journal = UndoJournal.TryOpen(Folder)!;
        var node = new ControlledNode("kafka-1", NodeKind.Kafka, 1, "h", "s") { Endpoint = journal.Header.Brokers[0] };
        journal.Need(node, Fault.Start, "");
        journal.Note(new FaultCommandStarted(node.Name, command.Id));

        await new NodeHealer(node, Control, Admin, journal, FakeClusterAdmin.Times).HealAsync(line =>
        {
            if (line.StartsWith("waiting", StringComparison.Ordinal))
            {
                Control.Crash(node.Name);
                command.Kill();
            }
        });

        command.Kill();
        Assert.That(Control.Asked, Is.EqualTo((string[])["start kafka-1"]));
    }

    [Test]
    public async Task Result_StartFails_BeginsWithTheNodeAndKeepsTheClaim()
    {
        var (platform, cluster) = await OpenAsync();
        await cluster.Named("kafka-1").KillAsync(CancellationToken.None);
        Control.Refused.Add("start kafka-1");
        Recorder.Record(new RunStarted(Run, "test", Recorder.Utc, "0") { At = TimeSpan.Zero, Watched = true });
        Recorder.Record(new RunEnded(RunEnd.Cancelled, "cancelled") { At = Recorder.Now });
        var ending = new RunEnding(Scenario, platform, Recorder, new RunFolder(Folder), _ => { });

        await ending.CleanUpAsync(keep: false);
        var judgement = await ending.JudgeAsync();

        Assert.That(RunSummary.Of(judgement).Sentence, Is.EqualTo("kafka-1 is still down. Heal it with this command: do start kafka-1"));
        Assert.That(new RunResult(judgement, new(Folder), Cancelled: true).Code, Is.EqualTo(ExitCode.Environment));
        Assert.That(Admin.Topics.Keys, Is.EqualTo((string[])[ClusterClaim.Topic]));

        await platform.DisposeAsync();
        Control.Refused.Clear();
        Assert.That(await HealFromJournalAsync(), Is.True);
        Assert.That(Admin.Topics, Is.Empty);
    }

    [Test]
    public async Task NextRunAndShow_AfterTheRunDied_PointToHeal()
    {
        await KillAndDieAsync();
        var runs = Directory.CreateDirectory(Path.Combine(Folder, "runs", "died")).Parent!.FullName;
        var died = Path.Combine(runs, "died");
        File.Move(JournalFile, Path.Combine(died, UndoJournal.FileName));

        var summary = RunSummary.Of(UnhealedRun.In(died)!.AddTo(new Judgement(Verdict.Inconclusive, Run, "test", "?", [])));

        Assert.That(summary.Sentence, Is.EqualTo("kafka-1 may still be down. Heal it with this command: do *** (see heal.txt in the run folder)"));
        Assert.That(summary.Remedy, Does.EndWith($"kafkachaos heal {died}"));
        Assert.That(
            () => UnhealedRun.RequireNone(runs, "127.0.0.1:1"),
            Throws.TypeOf<EnvironmentException>().With.Message.EndsWith($"heal {died}"));
        Assert.That(() => UnhealedRun.RequireNone(runs, "another:9092"), Throws.Nothing);
    }

    private async Task KillAndDieAsync()
    {
        var (platform, cluster) = await OpenAsync();
        await cluster.Named("kafka-1").KillAsync(CancellationToken.None);
        await platform.DisposeAsync();
    }
}

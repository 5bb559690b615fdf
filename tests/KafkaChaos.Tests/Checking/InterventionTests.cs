using KafkaChaos.Checking;
using KafkaChaos.Histories;
using KafkaChaos.Model;
using KafkaChaos.Reports;
using NUnit.Framework;
using static KafkaChaos.Tests.Checking.Moment;

namespace KafkaChaos.Tests.Checking;

/// <summary>What KafkaChaos does although no step asks for it is in the result.</summary>
internal sealed class InterventionTests
{
    private const string Broker = "kafka-b-1";
    private const string Error = "NodeExistsException: KeeperErrorCode = NodeExists";

    [Test]
    public void Run_InWhichStepsDidEverything_HasNone()
    {
        var judgement = new Story().Judge();

        Assert.That((judgement.Impact!.Interventions, judgement.Workaround), Is.EqualTo((Array.Empty<Intervention>(), (string?)null)));
    }

    [Test]
    public void Broker_StartedAgainAfterItsOwnExit_IsInEveryReportAndNotGreen()
    {
        var judgement = WithRestart(exited: 41).Judge();

        var restart = judgement.Impact!.Interventions.Single();
        Assert.That((restart.Kind, restart.IsWorkaround), Is.EqualTo((InterventionKind.RestartAfterExit, true)));
        Assert.That(restart.Exits, Is.EqualTo([new NodeExit(S(41), 1, Error)]));
        Assert.That(judgement.Verdict, Is.EqualTo(Verdict.Passed));
        Assert.That(VerdictWords.Tone(judgement), Is.Not.EqualTo(Verdict.Passed));
        Assert.That(
            Terminal(judgement),
            Does.StartWith("PASSED with a workaround")
                .And.Contain($"41.0 s {Broker} exited: \"{Error}\", and KafkaChaos restarted it"));
        Assert.That(JUnitReport.Of([(judgement, TimeSpan.Zero)]), Does.Match($"<skipped [^>]*{Error}"));
        Assert.That(VerdictFile.Of([judgement]), Does.Contain("restart-after-exit").And.Contain(Error));
    }

    [Test]
    public void Broker_StartedAgainDuringTheLaunch_IsToldButNoWorkaround()
    {
        var judgement = WithRestart(exited: 4).Judge();

        Assert.That(judgement.Workaround, Is.Null);
        Assert.That(Terminal(judgement), Does.StartWith("PASSED lose-a-zone").And.Contain($"{Broker} exited at 4 s ({Error})"));
    }

    [Test]
    public void Broker_ThatAStepStartsAfterItsOwnExit_IsNoIntervention()
    {
        var story = WithRestart(exited: 41);
        story.Add(new FaultRequested(2, Fault.Start, [Broker], "", "") { At = S(41.1) });

        Assert.That(story.Judge().Impact!.Interventions, Is.Empty);
    }

    [Test]
    public void Broker_ThatRefusesItsDamagedFiles_IsNotToldAsRestarted()
    {
        var story = WithRestart(exited: 41);
        AddExit(story, 48);
        story.Add(new StartRefused(1, Broker, 1) { At = S(48.1), Error = Error });

        Assert.That(
            Terminal(story.Judge()),
            Does.Contain($"{Broker} refused to start on the damaged files: \"{Error}\"").And.Not.Contain("restarted it"));
    }

    [Test]
    public void Broker_ThatExitsForGood_HasItsErrorInTheResult()
    {
        var story = new Story();
        AddExit(story, 48);

        Assert.That(story.Find("unexpected-exits").Statement, Does.Contain($"(exit code 1, {Error})"));
        Assert.That(Terminal(story.Judge()), Does.Contain(Error));
    }

    [Test]
    public void Fault_ThatNoStepUndoes_IsToldWithItsUndo()
    {
        var story = new Story();
        story.Scenario = story.Scenario with { Steps = [story.Scenario.Steps[0]] };
        story.Change<FaultRequested>(request => request.Step == 1, request => request with { Step = -1 });
        story.Change<FaultApplied>(applied => applied.Step == 1, applied => applied with { Step = -1 });

        var judgement = story.Judge();

        Assert.That(judgement.Workaround, Is.Null);
        Assert.That(Terminal(judgement), Does.Contain("40.0 s KafkaChaos started zone b, because no step did"));
    }

    [Test]
    public void Client_ThatFailedAndWasReplaced_IsTold()
    {
        var story = new Story();
        story.Add(new ProducerFailed(Story.Producer, ProducerFailure.Fatal, "OutOfOrderSequenceNumber") { At = S(30) });
        story.Add(new ClientStarted($"{Story.Producer}.2", ClientKind.Producer, new Dictionary<string, string>()) { At = S(30.1) });

        Assert.That(story.Judge().Impact!.Interventions.Single().Text, Does.Match("new client .* 30.1 s.*OutOfOrderSequenceNumber"));
    }

    private static Story WithRestart(double exited)
    {
        var story = new Story();
        AddExit(story, exited);
        story.Add(new NodeProcess(Broker, ProcessChange.Started, "running") { At = S(exited + 0.3) });
        return story;
    }

    private static void AddExit(Story story, double at)
    {
        story.Add(new NodeProcess(Broker, ProcessChange.Exited, "exit code 1") { At = S(at), ExitCode = 1, OomKilled = false });
        story.Add(new LogLine(Broker, LogSign.ExitError, Error) { At = S(at) });
    }

    private static string Terminal(Judgement judgement)
    {
        using var terminal = new StringWriter();
        Shown.Result(StandardOutput.Plain(terminal), judgement, "report.html");
        return string.Join(' ', terminal.ToString().Split((char[])[' ', '\n'], StringSplitOptions.RemoveEmptyEntries));
    }
}

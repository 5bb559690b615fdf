using KafkaChaos.Checking;
using KafkaChaos.Histories;
using KafkaChaos.Model;
using KafkaChaos.Runs;
using KafkaChaos.Tests.Checking;
using KafkaChaos.Tool.Explore;
using NUnit.Framework;
using static KafkaChaos.Tests.Checking.Moment;

namespace KafkaChaos.Tests.Commands;

/// <summary>What of a run counts as a find.</summary>
public sealed class AttemptTests
{
    [TestCase(ExitCode.Inconclusive)]
    [TestCase(ExitCode.Environment)]
    public void WhatARunLeavesOnTheMachineIsAFind(int code)
    {
        var attempt = Of(code, Leaving());
        Assert.That((attempt.Find?.Kind, attempt.Left), Is.EqualTo(("leftovers", "The run left 1 item on the machine: container kafka-a-1.")));
    }

    [Test]
    public void LostRecordsDoNotHideWhatARunLeaves()
    {
        var story = Leaving();
        story.Events.Remove(story.Read(1, 30));
        var attempt = Of(ExitCode.Failed, story);
        Assert.That(attempt.Find?.Kind, Is.EqualTo("lost"));
        Assert.That(attempt.Left, Does.Contain("container kafka-a-1"));
    }

    [TestCase(null, "completed")]
    [TestCase(Fault.Start, "completed")]
    [TestCase(Fault.Isolate, null)]
    public void ARunThatGivesUpIsAFindUnlessAFaultFoundNothingToHit(Fault? failed, string? kind)
    {
        var story = new Story();
        story.Change<RunEnded>(_ => true, end => end with { How = RunEnd.Aborted, Reason = "it did not go on" });
        if (failed is { } fault)
        {
            story.Add(new FaultFailed(2, fault, "kafka-a-1", "it did not go on") { At = S(49) });
        }

        var attempt = Of(ExitCode.Inconclusive, story);
        Assert.That((attempt.Find?.Kind, attempt.Left), Is.EqualTo((kind, default(string))));
        Assert.That(attempt.Said, Does.Contain("It did not go on"));
    }

    [Test]
    public void WhyARunWasAbortedIsSaidOnce()
    {
        var story = new Story();
        story.Change<RunEnded>(_ => true, end => end with { How = RunEnd.Aborted, Reason = "kafka-a-1 did not go on" });
        Assert.That(Of(ExitCode.Inconclusive, story).Said.Split("did not go on"), Has.Length.EqualTo(2));
    }

    [Test]
    public void ARunOnABusyMachineIsNoFind()
    {
        var story = new Story();
        story.Change<HarnessLag>(_ => true, lag => lag with { Lag = S(4) });
        var attempt = Of(ExitCode.Inconclusive, story);
        Assert.That(attempt.Find, Is.Null);
        Assert.That(attempt.Said, Does.Contain("KafkaChaos itself stopped for 4 s"));
    }

    [Test]
    public void ACrashIsAFind() =>
        Assert.That(Attempt.Of(134, S(9), "Aborted", null, null).Find, Is.EqualTo(new Find(Find.Error, "KafkaChaos ended with exit code 134: Aborted")));

    [TestCase(ExitCode.Passed)]
    [TestCase(ExitCode.Inconclusive)]
    public async Task AHistoryThatCannotBeReadIsAFind(int code)
    {
        var folder = Directory.CreateTempSubdirectory("kafkachaos-attempt-").FullName;
        try
        {
            const string Run = """cd "$4" && mkdir run-seed-1 && cd run-seed-1 && touch scenario.yaml verdict.json && echo '{"type":"phase"}' >history.jsonl""";
            var attempt = await new ScenarioProcess(["sh", "-c", $"{Run}; exit {code}", "sh"], folder).RunAsync("seed-1.yaml", CancellationToken.None);
            Assert.That(attempt.Find?.Kind, Is.EqualTo(Find.Error));
            Assert.That(attempt.Find?.Told, Does.StartWith("KafkaChaos can't read what it recorded: ").And.Contain("history.jsonl:1"));
        }
        finally
        {
            Directory.Delete(folder, recursive: true);
        }
    }

    [Test]
    public async Task ScenarioProcess_RunPrintsProgress_PassesItOn()
    {
        var lines = new List<string>();
        var process = new ScenarioProcess(["sh", "-c", "echo step 2 waits >&2; echo verdict; exit 3", "sh"], "nowhere")
        {
            Progress = lines.Add,
            ProgressInterval = TimeSpan.Zero,
        };

        var attempt = await process.RunAsync("seed-1.yaml", CancellationToken.None);

        Assert.That(lines, Is.EqualTo((string[])["step 2 waits"]));
        Assert.That(attempt.Said, Is.EqualTo("step 2 waits"));
    }

    private static Story Leaving()
    {
        var story = new Story();
        story.Change<LeftoverAudit>(_ => true, audit => audit with { Items = ["container kafka-a-1"] });
        return story;
    }

    private static Attempt Of(int code, Story story) => Attempt.Of(code, S(55), "", null, new RecordedRun(story.Scenario, story.History, new Dictionary<string, string>()));
}

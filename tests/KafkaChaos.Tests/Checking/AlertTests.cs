using KafkaChaos.Checking;
using KafkaChaos.Histories;
using KafkaChaos.Reports;
using NUnit.Framework;
using static KafkaChaos.Tests.Checking.Moment;

namespace KafkaChaos.Tests.Checking;

/// <summary>Alerts beside what the story tells: zone b is killed at 20 s, and a replica is out of sync from 27 s to 46 s.</summary>
public sealed class AlertTests
{
    private static readonly EvaluatedRule[] Rules =
    [
        new("NodeDown", "up == 0", S(0)),
        new("Patient", "up == 0", S(60)),
        new("Renamed", "kafka_UnderReplicatedPartitions > 0", S(5)),
        new("Misspelled", "uq == 0", S(0)) { Dead = "Nothing makes uq. Did you mean up?" },
        new("Volumes", "absent(kubelet_volume)", S(0)) { NotJudged = "This run has no series kubelet_volume." },
        new("ForMany", "kafka_server_replicamanager_underreplicatedpartitions > 10", S(5)),
    ];

    [Test]
    public void ARunThatNobodyWatchedHasNoSuchFinding() => Assert.That(new Story().Judge().Findings.Where(finding => finding.Property == "alerts"), Is.Empty);

    [Test, Slow]
    public void ADeadAlertIsToldOnceAndOneOfStrangeThingsNever()
    {
        var findings = Watched(Raised("Volumes", 6, 6, null)).Judge().Findings.Where(finding => finding.Alerts is not null).SelectMany(finding => finding.Alerts!).ToList();
        Assert.That(findings.Where(alert => alert.Alert is "Misspelled" or "Volumes"), Is.EqualTo(new[] { new AlertOutcome("Misspelled", AlertFate.Dead, null, null, "Nothing makes uq. Did you mean up?") }));
    }

    [Test]
    public void ForEachFaultItSaysWhatFiredHowLateAndWhatStayedSilent()
    {
        var finding = OfFault(Watched(Raised("NodeDown", 22, 22, 44), Raised("Patient", 22, null, 44)));
        Assert.That(finding.Verdict, Is.EqualTo(Verdict.Passed));
        Assert.That(finding.Alerts!.Select(alert => (alert.Alert, alert.Fate, alert.After)), Is.EqualTo(new (string, AlertFate, double?)[]
        {
            ("NodeDown", AlertFate.Fired, 1.97), ("Patient", AlertFate.Silent, null), ("Renamed", AlertFate.Silent, null),
        }));
        Assert.That(finding.Alerts![1].Why, Is.EqualTo("its condition held for 22 s, and it waits for 60 s"));
        Assert.That(finding.Alerts[2].Why, Does.StartWith("a replica was not in sync for 19"));
        Assert.That(finding.Statement, Does.StartWith("For step 1 (kill of zookeeper-b-1, kafka-b-1), NodeDown fired after 2 s. Silent: Patient"));
    }

    [Test]
    public void QuorumAlert_OneSessionLosesItsConnection_IsMissedOnlyIfNoOtherWrites([Values] bool anotherWrites)
    {
        var story = new Story();
        story.Add(new AlertsEvaluated([new("NoQuorum", "absent(quorum_size)", S(0))], S(5), S(51), S(2)) { At = S(52) });
        story.Change<QuorumWrite>(
            write => write.Invoked > S(21) && write.Invoked < S(39),
            write => write with { Outcome = Outcome.Unknown, Version = null, Error = "CONNECTIONLOSS" });
        for (var number = 0; anotherWrites && number < 20; number++)
        {
            var at = S(21 + number);
            story.Add(new QuorumWrite(number, at, Outcome.Ok, number + 1, null) { At = at, Session = "zookeeper-a-1" });
        }

        var alerts = story.Judge().Findings.SelectMany(finding => finding.Alerts ?? []);

        Assert.That(alerts.Count(alert => alert.Fate == AlertFate.Silent), Is.EqualTo(anotherWrites ? 0 : 1));
    }

    [Test]
    public void WhatFiresBeforeTheFirstFaultHasNoReason()
    {
        var alerts = Watched(Raised("NodeDown", 12, 12, null)).Judge().Findings.SelectMany(finding => finding.Alerts ?? []);
        Assert.That(alerts, Does.Contain(new AlertOutcome("NodeDown", AlertFate.Unexplained, null, null, null)));
    }

    [Test]
    public void Result_WithADeadAlertAndOneBeforeTheFault_StillBeginsWithTheFaultsAlerts()
    {
        var judgement = Watched(Raised("ForMany", 12, 12, 14), Raised("NodeDown", 22, 22, 44)).Judge();

        var notes = Remarks.OfResult(judgement, []).ToList();

        Assert.That(notes, Has.Count.EqualTo(3));
        Assert.That(notes[0], Does.Contain("NodeDown fired after 2 s"));
        Assert.That(notes, Has.Member("Without a fault, ForMany fired.").And.One.Contains("Misspelled"));
    }

    [Test]
    public void WhatIsOverBeforeTheLoadIsTheClustersStart() =>
        Assert.That(Watched(Raised("NodeDown", 3, 3, 6)).Judge().Findings.SelectMany(finding => finding.Alerts ?? []).Select(alert => alert.Fate), Has.None.EqualTo(AlertFate.Unexplained));

    [TestCase(30, 28, Verdict.Passed)]
    [TestCase(5, 28, Verdict.Failed)]
    [TestCase(15, null, Verdict.Failed)]
    public void AnExpectedAlertMustFireInTime(int within, int? fired, Verdict verdict)
    {
        var story = Watched(Raised("NodeDown", 22, fired, 44));
        Assert.That(Expecting(story, "NodeDown", S(within)).Verdict, Is.EqualTo(verdict));
    }

    [Test]
    public void OneThatMustStaySilentFailsWhereItFires()
    {
        Assert.That(Expecting(Watched(), "NodeDown", null).Verdict, Is.EqualTo(Verdict.Passed));
        Assert.That(Expecting(Watched(Raised("NodeDown", 22, 22, 44)), "NodeDown", null).Verdict, Is.EqualTo(Verdict.Failed));
    }

    [Test]
    public void WhatCanNotBeMeasuredIsInconclusive()
    {
        Assert.That(Expecting(new Story(), "NodeDown", S(30)), Has.Property(nameof(Finding.Verdict)).EqualTo(Verdict.Inconclusive).And.Property(nameof(Finding.Remedy)).Contains("--observe"));
        var failed = new Story();
        failed.Add(new AlertsMissing("Prometheus ended.\n  where:    here") { At = S(12) });
        Assert.That(Expecting(failed, "NodeDown", S(30)).Cause, Is.EqualTo("Prometheus ended."));
        var blind = new Story();
        blind.Add(new AlertsEvaluated(Rules, S(5), S(51), S(20)) { At = S(52) });
        Assert.That(Expecting(blind, "NodeDown", S(15)), Has.Property(nameof(Finding.Verdict)).EqualTo(Verdict.Inconclusive).And.Property(nameof(Finding.Cause)).Contains("no alert for 20 s"));
        Assert.That(Expecting(Watched(), "Unknown", S(15)).Cause, Is.EqualTo("No rule raises it."));
    }

    private static Finding OfFault(Story story) => story.Judge().Findings.Single(finding => finding.Alerts?.Any(alert => alert.Fault is not null) == true);

    private static Finding Expecting(Story story, string alert, TimeSpan? within)
    {
        story.Scenario = story.Scenario with { Expect = story.Scenario.Expect with { Alerts = new Dictionary<string, TimeSpan?> { [alert] = within } } };
        return story.Judge().Findings.Last(finding => finding.Property == "alerts");
    }

    private static Story Watched(params AlertRaised[] raised)
    {
        var story = new Story();
        story.Add(new AlertsEvaluated(Rules, S(5), S(51), S(2)) { At = S(52) });
        foreach (var one in raised)
        {
            story.Add(one);
        }

        return story;
    }

    private static AlertRaised Raised(string alert, double at, double? fired, double? until) =>
        new(alert, new Dictionary<string, string> { ["instance"] = "kafka-b-1" }, fired is { } time ? S(time) : null, until is { } end ? S(end) : null) { At = S(at) };
}

using KafkaChaos.Benchmarks;
using KafkaChaos.Checking;
using KafkaChaos.Extensions.Monitoring;
using KafkaChaos.Histories;
using KafkaChaos.Tests.Checking;
using NUnit.Framework;
using static KafkaChaos.Tests.Checking.Moment;

namespace KafkaChaos.Tests.Monitoring;

/// <summary>The generated page docs/signals.md.</summary>
public sealed class SignalsPageTests
{
    [Test]
    public void ACellSaysWhenTheMetricMovedAndWhenItsAlertFired()
    {
        // Zone b is killed at 20 s.
        var story = new Story();
        story.Add(new AlertsEvaluated([.. AlertRules.Own.Groups.SelectMany(group => group.Rules).Select(rule => new EvaluatedRule(rule.Name, rule.Expression, rule.For) { NotJudged = rule.Name == "KafkaBrokerFenced" ? "Not here." : null })], S(5), S(51), S(2)) { At = S(52) });
        story.Add(Raised("KafkaNodeDown", 22, 22));
        story.Add(Raised("KafkaUnderReplicatedPartitions", 28, 38));
        story.Add(Raised("ZooKeeperMemberMissing", 24, null));
        story.Add(Raised("KafkaNoController", 5, 5));
        var run = SignalRun.Of("A zone dies", new RecordedRun(story.Scenario, story.History, new Dictionary<string, string>()));
        var loud = run with { Signals = run.Signals.ToDictionary(signal => signal.Key, _ => (SignalDelay?)new SignalDelay(1, 1)) };
        var page = SignalsPage.Of([run with { Lost = 3 }, loud], [.. AlertRules.Own.Groups.SelectMany(group => group.Rules)]);
        Assert.That(page, Does.Contain("| Records lost | Node down | Offline partitions | Under min ISR partitions | Under replicated partitions | No controller | Several controllers | Writes stalled | Consumer group behind | ZooKeeper quorum lost |"));
        Assert.That(page, Does.Match(@"\n\| A zone dies \| [\d.]+ s \| 3 \| 2 \|  \|  \| 8 \(18\) \|(  \|){6} 4 \(never\) \|  \|  \|\n"));
        Assert.That(page, Does.Contain("**Records are lost** when a zone dies. These alerts stay silent: `KafkaOfflinePartitions`,"));
    }

    private static AlertRaised Raised(string alert, int at, int? fired) => new(alert, new Dictionary<string, string>(), fired is { } second ? S(second) : null, S(44)) { At = S(at) };
}

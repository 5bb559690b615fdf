using KafkaChaos.Extensions.Monitoring;
using KafkaChaos.Model;
using KafkaChaos.Runs;
using KafkaChaos.Tests.Checking;
using NUnit.Framework;

namespace KafkaChaos.Tests.Monitoring;

public sealed class AlertRulesTests
{
    [Test]
    public void TheOwnRulesHaveAlerts() => Assert.That(AlertRules.Own.Alerts, Does.Contain("KafkaOfflinePartitions").And.Unique);

    // AlertTests runs them.
    [Test]
    public void EachOfThemHasAScenarioThatFiresItAndOneThatDoesNot()
    {
        Assert.That(AlertRules.Own.Alerts.Except(AlertScenario.All.SelectMany(scenario => scenario.Fires)), Is.Empty, "never fire");
        Assert.That(AlertRules.Own.Alerts.Except(AlertScenario.All.SelectMany(scenario => scenario.Silent)), Is.Empty, "are never silent");
        Assert.That(AlertScenario.All.SelectMany(scenario => scenario.Fires.Concat(scenario.Silent)).Except(AlertRules.Own.Alerts), Is.Empty, "are no alerts");
    }

    [Test]
    public void AnAlertThatNoRuleRaisesIsRefusedBeforeTheRun()
    {
        var expecting = new Story().Scenario with { Expect = new Expectations { Alerts = new Dictionary<string, TimeSpan?> { ["KafkaOflinePartitions"] = TimeSpan.FromSeconds(30) } } };
        var extensions = RunOptions.InProcess("runs", keep: false).Extensions;
        var refused = Assert.Throws<ScenarioException>(() => _ = extensions.Choose(expecting, _ => { }).ToList());
        Assert.That(refused!.Message, Does.Contain("did you mean KafkaOfflinePartitions?"));
    }

    [Test]
    public void AScenarioIsWatchedWhereItExpectsAlerts()
    {
        var options = RunOptions.InProcess("runs", keep: false);
        var scenario = new Story().Scenario;
        var alerts = new Dictionary<string, TimeSpan?> { ["KafkaNoController"] = null };
        var expecting = scenario with { Expect = new Expectations { Alerts = alerts } };

        Assert.That(options.Extensions.Choose(scenario, _ => { }), Is.Empty);
        Assert.That(options.Extensions.Choose(expecting, _ => { }).Single(), Is.TypeOf<MonitoringExtension>());
    }
}

using KafkaChaos.Extensions.Monitoring;
using KafkaChaos.Histories;
using NUnit.Framework;

namespace KafkaChaos.Tests.Monitoring;

/// <summary>Prometheus stores a sample for each evaluation at which an alert's condition held.</summary>
public sealed class AlertTimesTests
{
    private static readonly Dictionary<string, TimeSpan> Intervals = new() { ["Slow"] = TimeSpan.FromSeconds(30) };

    [Test]
    public void ACoherentStretchIsOneEventThatKnowsWhenItFired() =>
        Assert.That(Of(Alert("Down", "pending", 10, 12, 14), Alert("Down", "firing", 16, 18)), Is.EqualTo((string[])["Down 10 fired 16 until 18"]));

    [Test]
    public void AGapEndsItAndAnotherBegins() =>
        Assert.That(Of(Alert("Down", "firing", 10, 12, 30, 32)), Is.EqualTo((string[])["Down 10 fired 10 until 12", "Down 30 fired 30 until 32"]));

    [Test]
    public void WhatHeldAtTheLastEvaluationIsNotOver() =>
        Assert.That(Of(Alert("Down", "pending", 96, 98, 100)), Is.EqualTo((string[])["Down 96 fired  until "]));

    [Test]
    public void ARuleThatIsEvaluatedSeldomHasLongSteps() =>
        Assert.That(Of(Alert("Slow", "firing", 10, 40, 70)), Is.EqualTo((string[])["Slow 10 fired 10 until "]), "the next look comes at 100");

    [Test]
    public void AlertsOfDifferentNodesAreApart() =>
        Assert.That(Of(Alert("Down", "firing", 10), Alert("Down", "firing", 12) with { Labels = new Dictionary<string, string> { ["alertname"] = "Down", ["alertstate"] = "firing", ["instance"] = "kafka-a-1" } }), Has.Length.EqualTo(2));

    private static Series Alert(string name, string state, params double[] seconds) =>
        new(new Dictionary<string, string> { ["__name__"] = "ALERTS", ["alertname"] = name, ["alertstate"] = state }, [.. seconds.Select(second => DateTimeOffset.UnixEpoch.AddSeconds(second))]);

    private static string[] Of(params Series[] alerts) =>
    [
        .. AlertTimes.Of(alerts, Intervals, [.. Enumerable.Range(0, 50).Select(look => DateTimeOffset.UnixEpoch.AddSeconds(1 + (2 * look)))], at => at - DateTimeOffset.UnixEpoch)
            .Select(one => $"{one.Alert} {one.At.TotalSeconds} fired {one.Fired?.TotalSeconds} until {one.Until?.TotalSeconds}"),
    ];
}

using KafkaChaos.Checking;
using KafkaChaos.Reports;
using NUnit.Framework;

namespace KafkaChaos.Tests.Reports;

/// <summary>What alerts did, on the page of a run and in a comparison.</summary>
public sealed class AlertReportTests
{
    private const string Fault = "step 1 (kill of kafka-a-1)";

    private static readonly Judgement Judgement = new(Verdict.Passed, "0badcafe", "sample", "Does it survive?",
    [
        new("alerts", Verdict.Passed, "1 alert can't tell anything.", [], []) { Alerts = [new("Renamed", AlertFate.Dead, null, null, "Nothing makes <a>.")] },
        new("alerts", Verdict.Passed, "NodeDown fired.", [], []) { Alerts = [new("NodeDown", AlertFate.Fired, Fault, 1.96, null), new("Patient", AlertFate.Silent, Fault, null, "it waits for 60 s")] },
    ]);

    [Test]
    public void ThePageHasARowForEachAlertAndAColumnForEachFault()
    {
        var table = string.Join('\n', RunSections.Alerts(Judgement).Quote());
        Assert.That(table, Does.Contain("NodeDown  after 2.0 s").And.Contain("silent: it waits for 60 s"));
        Assert.That(table, Does.Contain("Renamed  Nothing makes <a>."));
        Assert.That(RunSections.Alerts(Judgement with { Findings = [] }).Blocks, Is.Empty);
    }

    [Test]
    public void AComparisonHasTheTimeOfEachAlertThatFired() =>
        Assert.That(MeasuredFigure.Of(new([]), Judgement).Select(figure => (figure.Name, figure.Value)), Is.EqualTo(new[] { ("Alert NodeDown", 1.96) }));
}

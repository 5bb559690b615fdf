using System.Text.Json;
using KafkaChaos.Reports;
using KafkaChaos.Tool;
using NUnit.Framework;
using static KafkaChaos.Tests.Reports.Sample;

namespace KafkaChaos.Tests.Commands;

internal sealed class UpgradeReportTests
{
    [TestCase("kafka")]
    [TestCase("strimzi")]
    [TestCase("msk")]
    public void TheAnswerComesFirstAndNoLineIsWide(string platform)
    {
        var lines = Shown(platform, ReportFormat.Table, reasons: false).Split('\n');
        Assert.That(lines[0], Does.StartWith("Not ready: 1 thing is in the way from Kafka 3.6.0 to 4.3.1."));
        Assert.That(string.Join(' ', lines.Take(2)), Does.Contain("KRaft"));
        Assert.That(lines[2..5], Has.One.StartsWith("There is no rollback from"));
        Assert.That(lines, Has.All.Length.LessThanOrEqualTo(100));
        Assert.That(lines, Has.None.Contains("KIP-896").And.Some.StartsWith("--verbose"));
    }

    [Test]
    public void ReasonsNameTheSources() => Assert.That(
        Shown("kafka", ReportFormat.Table, reasons: true), Does.Contain("(KIP-896)").And.Not.Contain("--verbose"));

    [Test]
    public void AProgramGetsEveryStage()
    {
        using var json = JsonDocument.Parse(Shown("kafka", ReportFormat.Json, reasons: false));
        var stages = json.RootElement.GetProperty("stages").EnumerateArray().ToList();
        Assert.That(stages.Select(stage => stage.GetProperty("work").GetString()), Is.EqualTo((string[])["software", "protocol", "bridge", "kraft", "end", "software", "finalize"]));
        Assert.That(stages.Select(stage => stage.TryGetProperty("back", out _)), Is.EqualTo((bool[])[true, false, true, true, false, true, false]));
        Assert.That(json.RootElement.GetProperty("obstacles")[0].GetProperty("urgency").GetString(), Is.EqualTo("must-change"));
    }

    [Test]
    public void APageGetsEveryStage() => Assert.That(Shown("kafka", ReportFormat.Markdown, reasons: false), Does.StartWith("# Upgrade of sample from Kafka 3.6.0 to 4.3.1\n").And.Contain("\n## Stage 7: Run kafka-features.sh upgrade").And.Contain("\n## In the way\n"));

    [TestCase(ReportFormat.Table)]
    [TestCase(ReportFormat.Markdown)]
    [TestCase(ReportFormat.Json)]
    public void FixedBug_InEveryFormat_HasItsCommandInOneLine(ReportFormat format)
    {
        var (console, text) = Plain(60);

        UpgradeReport.Write(console, UpgradePlanTests.Of("kraft", "3.6.0", "", "3.9.2"), format, reasons: true);

        Assert.That(Seen(text), Does.Contain("kafkachaos run kafka-15489-isolated-leader --version 3.6.0,3.9.2"));
    }

    private static string Shown(string platform, ReportFormat format, bool reasons)
    {
        var (console, text) = Plain(100);
        var plan = UpgradePlanTests.Of("zookeeper", "3.6.0", "log.segment.bytes: 65536", "4.3.1", platform);
        UpgradeReport.Write(console, plan, format, reasons);
        return Seen(text);
    }
}

using System.Text.Json;
using KafkaChaos.Checking;
using KafkaChaos.Reports;
using KafkaChaos.Tests.Promises;
using KafkaChaos.Tool;
using NUnit.Framework;
using static KafkaChaos.Tests.Commands.Compared;

namespace KafkaChaos.Tests.Commands;

public sealed class ComparisonReportTests
{
    [Test]
    public void EveryFormatTellsWhatGotWorse()
    {
        var comparison = Upgrade([5, 5.4], [12, 12.2]);
        foreach (var format in new[] { "table", "markdown", "html" })
        {
            Assert.That(Write(comparison, format).Replace("\\", "", StringComparison.Ordinal), Does.Contain("1 figure got worse").IgnoreCase.And.Contain("Kafka 4.3.1").And.Contain("12.1 s (12 s to 12.2 s)").And.Contain("+6.9 s, +133%"), format);
        }
    }

    [Test]
    public void ProgramsGetTheFiguresAsNumbers()
    {
        using var read = JsonDocument.Parse(Write(Upgrade([5], [double.PositiveInfinity]), "json"));
        var cell = read.RootElement.GetProperty("rows")[0].GetProperty("cells")[1];
        Assert.That((cell.GetProperty("median").ToString(), cell.GetProperty("trend").ToString(), read.RootElement.GetProperty("verdict").ToString()), Is.EqualTo(("Infinity", "worse", "failed")));
    }

    [Test]
    public void TextStaysTextInThePage()
    {
        var page = Write(Comparison.Of(RunGroup.Of([Run(1, name: "<img src=x>"), Run(1, "<b>4</b>")])), "html");
        Assert.That(page, Does.Not.Contain("<img").And.Not.Contain("<b>4").And.Not.Contain("{{").And.Not.Contain("<script"));
        Assert.That(page, Does.Not.Match("(src|href)=\"?http"), "it needs no network");
    }

    [Test]
    public async Task ARunOfTheFirstVersionHasItsTimes()
    {
        var recorded = await RecordedRun.ReadAsync(FirstVersion.Run, CancellationToken.None);
        var run = ComparedRun.Of("small", recorded, await RunFiles.Of(FirstVersion.Run).ScenarioTextAsync(CancellationToken.None));
        var figures = run.Figures.ToDictionary(figure => figure.Name, figure => Math.Round(figure.Value, 3));
        Assert.Multiple(() =>
        {
            Assert.That(run.Title, Is.EqualTo("small, ZooKeeper 3.9.4, Kafka 3.9.2"));
            // As its verdict.json has them.
            Assert.That(figures["Quorum accepts writes again"], Is.EqualTo(0.075));
            Assert.That(figures["Longest gap between quorum writes"], Is.EqualTo(0.29));
            Assert.That(figures["A new controller took over"], Is.EqualTo(5.409));
            Assert.That(figures["Every partition has a leader again"], Is.EqualTo(5.742));
            Assert.That(figures["Longest stall of writes to a partition"], Is.EqualTo(6.047));
            Assert.That(figures["Everything in sync after the undo"], Is.EqualTo(5.593));
            Assert.That(figures["Acknowledgement before step 1 p99"], Is.EqualTo(0.085));
            Assert.That(figures["Acknowledged records lost"], Is.Zero);
        });
    }

    private static string Write(Comparison comparison, string format)
    {
        using var text = new StringWriter();
        ComparisonReport.Formats[format](StandardOutput.Plain(text), comparison);
        return text.ToString();
    }
}

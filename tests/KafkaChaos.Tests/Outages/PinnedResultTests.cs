using System.Globalization;
using KafkaChaos.Checking;
using KafkaChaos.Reports;
using NUnit.Framework;

namespace KafkaChaos.Tests.Outages;

/// <summary>Holds each stored run to the <c>result.txt</c> and the <c>figures.txt</c> beside its history.</summary>
internal sealed class PinnedResultTests
{
    private const int TerminalWidth = 120;

    [TestCaseSource(typeof(EveryStoredRunTests), nameof(EveryStoredRunTests.Histories))]
    public async Task ResultAndFigures_OfAStoredRun_AreThePinnedOnes(string history)
    {
        var path = Path.Combine(Repository.Root, "tests", "KafkaChaos.Tests", history);
        var folder = Path.GetDirectoryName(path)!;
        var judgement = (await StoredOutages.ReadFileAsync(path)).Judge();

        await AssertPinnedAsync(Path.Combine(folder, "result.txt"), ResultOf(judgement));
        await AssertPinnedAsync(Path.Combine(folder, "figures.txt"), FiguresOf(judgement));
    }

    private static async Task AssertPinnedAsync(string file, IEnumerable<string> lines)
    {
        var actual = lines.Select(line => line.TrimEnd()).ToList();
        if (Renewal.IsWanted)
        {
            await File.WriteAllLinesAsync(file, actual);
        }

        var advice = Renewal.Advice(nameof(PinnedResultTests), file);
        Assert.That(file, Does.Exist, advice);
        Assert.That(actual, Is.EqualTo(await File.ReadAllLinesAsync(file)), advice);
    }

    private static string[] ResultOf(Judgement judgement)
    {
        var (console, output) = Reports.Sample.Plain(TerminalWidth);
        Shown.Result(console, judgement, "report.html");

        // The tool calls itself by another name if the launcher has started the tests.
        return output.ToString().Replace("./kafkachaos", "kafkachaos", StringComparison.Ordinal).Trim('\n').Split('\n');
    }

    private static IEnumerable<string> FiguresOf(Judgement judgement)
    {
        var impact = judgement.Impact!;
        return
        [
            Line($"records {impact.AcknowledgedRecords} lost {impact.LostRecords} unread {impact.UnreadRecords}"),
            Line($"stalls write {impact.LongestWriteStall} read {impact.LongestReadStall} total {impact.StalledTime}"),
            .. judgement.Findings.SelectMany(FiguresOf),
        ];
    }

    private static IEnumerable<string> FiguresOf(Finding finding)
    {
        yield return Line($"{finding.Property} {finding.Verdict}{(finding.NotTested ? " untested" : "")} {finding.ReasonCode}");
        if (finding.Measured is { } measured)
        {
            yield return Line($"  measured {measured.Seen}, {measured.Expected} {measured.Limit} {measured.Unit}");
        }

        foreach (var figure in finding.Figures)
        {
            yield return Line($"  {figure.Name} = {figure.Value} {figure.Unit} {figure.Id}");
        }
    }

    private static string Line(FormattableString text) => text.ToString(CultureInfo.InvariantCulture);
}

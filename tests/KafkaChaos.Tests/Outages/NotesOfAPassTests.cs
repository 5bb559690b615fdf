using System.Text.RegularExpressions;
using KafkaChaos.Checking;
using KafkaChaos.Model;
using KafkaChaos.Reports;
using NUnit.Framework;

namespace KafkaChaos.Tests.Outages;

/// <summary>A real run whose producer has no idempotence, and a timeout that is shorter than the failover.</summary>
internal sealed class NotesOfAPassTests
{
    private const string Run = "others/broker-hangs-and-sends-expire";

    private static readonly string[] Notes =
    [
        "241 of 1,992 sends failed, but 94 of those were written.",
        "413 records were written more than once.",
        "456 records were written out of order.",
    ];

    // A long path takes the room that other notes need.
    [TestCase(120, 1)]
    [TestCase(80, 1)]
    [TestCase(80, 80)]
    public async Task Result_HoweverLittleRoomItHas_TellsWhatBecameOfTheSends(int width, int folders)
    {
        var judgement = await JudgeAllowingFailedSendsAsync();
        var (console, output) = Reports.Sample.Plain(width);

        Shown.Result(console, judgement, string.Concat(Enumerable.Repeat("my runs/", folders)) + "report.html");

        var text = Regex.Replace(output.ToString(), @"\s+", " ");
        Assert.That(judgement.Verdict, Is.EqualTo(Verdict.Passed));
        Assert.That(Notes.Where(note => !text.Contains(note, StringComparison.Ordinal)), Is.Empty, text);
    }

    [Test]
    public async Task LineOfASuite_TellsTheSame()
    {
        var line = Remarks.Line(await JudgeAllowingFailedSendsAsync())!;

        Assert.That(Notes.Where(note => !line.Contains(note, StringComparison.Ordinal)), Is.Empty, line);
    }

    private static async Task<Judgement> JudgeAllowingFailedSendsAsync()
    {
        var run = await StoredOutages.ReadAsync(Run);
        var expect = run.Scenario.Expect with { Failed = Limit.AtMost(300L) };
        return (run with { Scenario = run.Scenario with { Expect = expect } }).Judge();
    }
}

using System.Text.RegularExpressions;
using KafkaChaos.Checking;
using KafkaChaos.Histories;
using KafkaChaos.Reports;
using KafkaChaos.Tests.Outages;
using NUnit.Framework;

namespace KafkaChaos.Tests.Reports;

/// <summary>Replays stored runs as the log of a CI job would show them.</summary>
internal sealed class ProgressBudgetTests
{
    [TestCaseSource(typeof(EveryStoredRunTests), nameof(EveryStoredRunTests.SampledHistories)), BothTiers]
    public async Task Log_OfAStoredRun_IsShort_ButHasEveryStepAndAllTrouble(string history)
    {
        var run = await StoredOutages.ReadFileAsync(Path.Combine(Repository.Root, "tests", "KafkaChaos.Tests", history));

        var (brief, verbose) = (Replay(run, isVerbose: false), Replay(run, isVerbose: true));

        var words = brief.Where(line => !IsTrouble(line)).Sum(line => Regex.Count(line, @"\S+"));
        Assert.That(words, Is.LessThanOrEqualTo(Math.Max(300, 10 * run.Scenario.Steps.Count)), string.Join('\n', brief));
        Assert.That(brief.Where(IsTrouble), Is.EqualTo(verbose.Where(IsTrouble)));
        Assert.That(StepsIn(brief), Is.EqualTo(StepsIn(verbose).Distinct()));
    }

    private static bool IsTrouble(string line) =>
        Regex.IsMatch(line, @"^ *\S+ s  (\S+ (exited|refuses|stays down|did not get ready)|timeout:|ABORTED|.* FAILED)");

    private static IEnumerable<string> StepsIn(List<string> lines) =>
        lines.Select(line => Regex.Match(line, @"  step \d+ of").Value).Where(step => step.Length > 0);

    private static List<string> Replay(RecordedRun run, bool isVerbose)
    {
        var (lines, told) = (new PlainLines(run.Scenario, isVerbose), new List<string>());
        var now = TimeSpan.Zero;
        foreach (var recorded in run.History.Events)
        {
            for (; now < recorded.At; now += TimeSpan.FromSeconds(1))
            {
                told.AddRange(lines.Tick(now));
            }

            if (recorded is not SendOperation send)
            {
                told.AddRange(lines.Add(recorded));
            }
            else if (send.Outcome == Outcome.Ok)
            {
                lines.Add(new Acknowledgement("", "", 0, null, send.At));
            }
        }

        return told;
    }
}

using KafkaChaos.Checking;
using KafkaChaos.Planning;

namespace KafkaChaos;

/// <summary>Decides whether the verdict at a cluster's end fails a test.</summary>
internal static class FinalVerdict
{
    /// <param name="run">Of the whole cluster.</param>
    /// <param name="tests">The names of those that used it.</param>
    /// <returns>Why it does; null if it doesn't.</returns>
    public static string? Objection(Judgement run, IReadOnlyList<string> tests)
    {
        var scope = tests.Count > 1 ? $" It covers all tests on this cluster: {Names.Some([.. tests])}." : "";
        if (run.Verdict == Verdict.Failed)
        {
            return $"The cluster failed its final verdict.{scope} If a test means to cause that, mark it [ExpectsDamage].";
        }

        var unread = run.Findings.Where(LacksEvidence).DistinctBy(finding => finding.Property)
            .Select(finding => $"\n  {Property.TitleWithId(finding.Property)}: {finding.Statement}")
            .ToList();
        return unread.Count == 0 ? null : $"The final verdict lacks evidence that no test has seen.{scope}{string.Concat(unread)}";
    }

    // Other doubts, as after an early undo or on a busy machine, show in the results that tests assert.
    private static bool LacksEvidence(Finding finding) => finding.Property switch
    {
        Leftovers.Property => false,

        // This check passes as "not tested" if it could read no disk.
        LostOnDisk.Property => !finding.HasPassed,
        _ => finding is { Verdict: Verdict.Inconclusive, NotTested: false }
            && Property.Named(finding.Property)?.Traits.HasFlag(CheckTraits.OnlyAtEnd) == true,
    };
}

using KafkaChaos.Checking;
using KafkaChaos.Histories;
using KafkaChaos.Model;
using NUnit.Framework;

namespace KafkaChaos.Tests.Checking;

/// <summary>Whatever is objected to in any story rests on lines of its history, and names the fault.</summary>
internal static class Cited
{
    // Where a run went wrong is what they are about; in doubt they are held to it, too.
    private static readonly string[] OfTheCluster = ["bite", "unexpected-exits", "quorum", "quorum-leadership", "controller", "leaders", "leaders-at-end", "placement", "recovery"];

    // They judge stretches and counts, which no single lines show: of those, some name the fault.
    private static readonly string[] OfStretches = ["availability", "quorum-windows", "double-leadership", "producer", "consumer"];

    // What is not there has no line, and no moment.
    private static readonly (string Property, string Words)[] OfNothing =
    [
        ("bite", "was never reached"),
        ("quorum", "Nothing was taken down"),
        ("quorum-leadership", "KafkaChaos saw no quorum leader"),
        ("leaders-at-end", "never saw the state"),
        ("placement", "did not see where"),
        ("lost", "expected at least"),
    ];

    /// <summary>Gives back the judgement, whose findings it has looked at.</summary>
    internal static Judgement IsCited(this Judgement judgement, Story story)
    {
        Assert.That(judgement.Findings.Where(finding => finding.ReasonCode == ReasonCodes.CheckerError), Is.Empty);
        var (count, faults) = (story.History.Events.Count, story.Of<FaultRequested>().Any(one => one.Nodes.Count > 0 && one.Step >= 0 && !one.Fault.IsUndo()));
        foreach (var finding in judgement.Findings.Where(finding => IsHeld(finding) && !finding.NotTested))
        {
            var examples = finding.Evidence.Where(one => one.Lines is { Count: > 0 }).ToList();
            Assert.That(examples, Is.Not.Empty, $"{finding.Property} {finding.Verdict}: {finding.Statement}");
            Assert.That(examples.SelectMany(one => one.Lines!), Has.All.InRange(1, count));
            Assert.That(examples.Exists(one => one.Fault is not null) || !faults, $"{finding.Property} names no fault: {finding.Statement}");
        }

        foreach (var finding in judgement.Findings)
        {
            var said = $"{finding.Property} {finding.Verdict}: {finding.Statement}\n  why: {finding.Cause}\n  do: {finding.Remedy}";
            Assert.That(finding.Verdict != Verdict.Inconclusive || finding.Cause is not null, Is.True, $"what is in doubt says why\n{said}");
            Assert.That(finding.Remedy is null || finding.Cause is not null, Is.True, $"no advice without a cause\n{said}");
            Assert.That(finding.Verdict != Verdict.Passed || finding.Cause is null, Is.True, $"what passed needs no cause\n{said}");
            Assert.That(finding.Verdict != Verdict.Failed || IsTested(finding.Remedy), Is.True, $"advice is one of Remedies\n{said}");
            Assert.That(new[] { finding.Cause, finding.Remedy }.OfType<string>(), Has.All.EndsWith("."), said);
        }

        return judgement;
    }

    // Whoever is only told to read a log, or that no setting is at fault, changes nothing that a test could try.
    private static bool IsTested(string? remedy) =>
        remedy is null || remedy == LimitCauses.KeepLimit.Remedy
        || remedy.StartsWith(Guarantee.NoSetting, StringComparison.Ordinal)
        || remedy.StartsWith("Read ", StringComparison.Ordinal)
        || Planning.AdviceFollower.Unknown(remedy).Length == 0;

    private static bool IsHeld(Finding finding) =>
        (finding.Verdict == Verdict.Failed || (finding.Verdict == Verdict.Inconclusive && OfTheCluster.Contains(finding.Property)))
        && !OfStretches.Contains(finding.Property)
        && !finding.Statement.StartsWith("There was nothing to judge", StringComparison.Ordinal)
        && !OfNothing.Any(one => one.Property == finding.Property && finding.Statement.Contains(one.Words, StringComparison.Ordinal));
}

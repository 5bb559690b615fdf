using KafkaChaos.Model;

namespace KafkaChaos.Checking;

/// <summary>Evidence that fits a known bug, whichever release the node ran.</summary>
/// <param name="Node">The node that behaved as the bug makes it.</param>
/// <param name="At">When it did.</param>
/// <param name="How">What it did, in a sentence.</param>
/// <param name="Steps">The indexes of the steps that set the bug off.</param>
internal sealed record BugSighting(string Node, TimeSpan At, string How, IReadOnlyList<int> Steps)
{
    /// <summary>For each bug with a <see cref="KnownBug.Symptom"/>, what finds that in the fact of a failed check.</summary>
    /// <remarks>A suite may accept what is named, so none finds anything unless all that the check objects to is explained.</remarks>
    public static IReadOnlyDictionary<string, Func<Trial, Fact, BugSighting?>> Finders { get; } =
        new Dictionary<string, Func<Trial, Fact, BugSighting?>>
        {
            ["ZOOKEEPER-1549"] = (trial, fact) => new DirtySnapshots(trial).Find(fact),
            ["ZOOKEEPER-2332"] = BugSymptoms.EmptyLog,
            ["ZOOKEEPER-2354"] = OldEpoch.Find,
            ["ZOOKEEPER-4394"] = (trial, fact) => new StrayWrites(trial).FindRepeated(fact),
            ["ZOOKEEPER-4712"] = (trial, fact) => new StrayWrites(trial).FindLate(fact),
            ["ZOOKEEPER-4925"] = BugSymptoms.MissingLog,
            ["KAFKA-15489"] = BugSymptoms.IsolatedLeader,
            ["KAFKA-16164"] = BugSymptoms.ReturningVoter,
        };

    /// <summary>Gives a failed finding known bugs as its cause.</summary>
    /// <returns>Null unless its evidence fits bugs that the nodes' releases have.</returns>
    public static Finding? Attribute(Trial trial, Finding finding)
    {
        if (finding is not { Verdict: Verdict.Failed, ReasonCode: null, Fact: { } fact })
        {
            return null;
        }

        var found = (
            from bug in KnownBug.Recognized.OrderByDescending(known => known.Harm)
            let sighting = Finders[bug.Id](trial, fact)
            where sighting is not null
            select (Bug: bug, Sighting: sighting, Version: NodeSoftware.VersionAt(trial, sighting.Node, sighting.At))).ToList();
        if (found is not [var worst, ..] || !found.TrueForAll(met => met.Bug.Rule.Holds(met.Version)))
        {
            return null;
        }

        var bugs = found.ConvertAll(met => met.Bug);
        var name = $"This is {worst.Bug.Id}, a known bug of {ProjectVersion.Name(worst.Bug.Rule.Software, worst.Version)}";
        var others = found.Skip(1).Select(met => $"{met.Sighting.Node} also met {met.Bug.Id}.").ToList();
        var reason = new Reason(
            FactText.Sentences([$"{name}: {worst.Bug.Rule.What}.", worst.Sighting.How, .. others]),
            RemedyOf(bugs),
            ReasonCodes.KnownDefect)
        {
            Gist = FactText.Sentences([$"{name}.", worst.Sighting.How, .. others]),
            Trail = new(worst.Sighting.Steps, [worst.Sighting.Node]),
        };
        return finding.For(reason) with { KnownBugs = bugs.ConvertAll(bug => bug.Id) };
    }

    /// <summary>Whether a release has a bug that the fact fits, whichever release the nodes ran.</summary>
    public static bool FitsBugOf(Release release, Trial trial, Fact fact) => KnownBug.Recognized.Any(bug =>
        bug.Rule.Software == release.Kind
        && bug.Rule.Holds(release.QualifiedVersion)
        && Finders[bug.Id](trial, fact) is not null);

    // An upgrade for one bug would keep another that has no fix.
    private static string RemedyOf(List<KnownBug> bugs) => bugs.Find(bug => bug.Fix is null) is { } unfixed
        ? FactText.Sentences(unfixed.Outlook, unfixed.Recovery)
        : $"Upgrade to {KnownBug.FixOf(bugs)} or later, which fixes {(bugs.Count == 1 ? "it" : "them")}.";
}

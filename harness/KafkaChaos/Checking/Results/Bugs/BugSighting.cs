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
    /// <remarks>A suite may accept what is named, so each must explain all that the check objects to, or nothing.</remarks>
    public static IReadOnlyDictionary<string, Func<Trial, Fact, BugSighting?>> Finders { get; } =
        new Dictionary<string, Func<Trial, Fact, BugSighting?>>
        {
            ["ZOOKEEPER-2332"] = BugSymptoms.EmptyLog,
            ["ZOOKEEPER-4712"] = (trial, fact) => new StrayWrites(trial).Explain(fact),
            ["ZOOKEEPER-4925"] = BugSymptoms.MissingLog,
            ["KAFKA-15489"] = BugSymptoms.IsolatedLeader,
            ["KAFKA-16164"] = BugSymptoms.ReturningVoter,
        };

    /// <summary>Gives a failed finding a known bug as its cause.</summary>
    /// <returns>Null unless its evidence fits a bug that the node's release has.</returns>
    public static Finding? Attribute(Trial trial, Finding finding)
    {
        if (finding is not { Verdict: Verdict.Failed, ReasonCode: null, Fact: { } fact })
        {
            return null;
        }

        var named =
            from bug in KnownBug.Recognized
            let sighting = Finders[bug.Id](trial, fact)
            where sighting is not null
            let version = NodeSoftware.VersionAt(trial, sighting.Node, sighting.At)
            where bug.Rule.Holds(version)
            select finding.For(sighting.ReasonOf(bug, version)) with { KnownBug = bug.Id };
        return named.FirstOrDefault();
    }

    private Reason ReasonOf(KnownBug bug, string version)
    {
        var name = $"This is {bug.Id}, a known bug of {ProjectVersion.Name(bug.Rule.Software, version)}";
        var remedy = $"Upgrade to {bug.Fix} or later, which fixes it.";
        return new($"{name}: {bug.Rule.What}. {How}", remedy, ReasonCodes.KnownDefect)
        {
            Gist = $"{name}. {How}",
            Trail = new(Steps, [Node]),
        };
    }
}

namespace KafkaChaos.Tool;

/// <summary>Sorts scenarios by the question that they answer, which their tags tell.</summary>
internal static class ScenarioGroups
{
    // A scenario is in the last group that has one of its tags, so the more specific ones come later.
    private static readonly (string Question, string[] Tags)[] Groups =
    [
        ("Does writing go on when a node, a zone or a site fails?", []),
        ("Does the quorum survive, and are leaders elected?", ["quorum"]),
        ("Does the cluster get over network and disk faults?", ["network", "disk"]),
        ("Do clients get what they were promised?", ["clients"]),
        ("Is a rolling restart or an upgrade safe?", ["restart", "upgrade"]),
        ("Does a release keep its guarantees?", [ReleaseVariant.Tag]),
        ("Is the migration to KRaft safe?", ["migration"]),
        ("Can voters and replicas move while the cluster runs?", ["members"]),
        ("Does the cluster cope with its load and its data?", ["load", "data"]),
        ("Meant to lose records or to stop", ["negative-control", "outage"]),
    ];

    public static IEnumerable<IGrouping<string, Scenario>> Of(IEnumerable<Scenario> scenarios) =>
        scenarios.OrderBy(IndexOf).GroupBy(scenario => Groups[IndexOf(scenario)].Question);

    private static int IndexOf(Scenario scenario) =>
        Array.FindLastIndex(Groups, group => group.Tags.Length == 0 || group.Tags.Intersect(scenario.Tags).Any());
}

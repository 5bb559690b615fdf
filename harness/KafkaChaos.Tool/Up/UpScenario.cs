using static KafkaChaos.Scenarios.YamlEdit;

namespace KafkaChaos.Tool;

/// <summary>Writes the scenario of <c>up</c>: a cluster with a light load, whose steps come later.</summary>
internal static class UpScenario
{
    public const string Name = "up";

    private const string Question = "Does the cluster survive the faults that your tests asked for?";
    private const string OwnRecords = "Your own clients' records. The verdict covers only those that KafkaChaos wrote.";
    private const string Security = "TLS, authentication and ACLs. The cluster ran without them.";
    private const string Connects =
        "How your clients take a connection attempt that gets no answer. Through Docker's API, each one is accepted.";

    /// <summary>Three zones without topics, so that a test can create any.</summary>
    /// <inheritdoc cref="BuiltIns.ThreeZones" path="/param"/>
    public static Layout DefaultLayout(IReadOnlyList<Release> releases, MetadataMode? mode = null)
    {
        var layout = BuiltIns.ThreeZones(releases, mode);
        return layout with { Topology = Without(layout.Topology, "topics") };
    }

    /// <param name="layout">The cluster. It runs on this machine and without security, whatever it says.</param>
    /// <param name="releases">They take the place of its own.</param>
    /// <param name="isLinked">Whether the user's clients come through a <see cref="Clusters.LinkedMachine"/>.</param>
    /// <exception cref="ScenarioException">The layout can't have these releases.</exception>
    public static ScenarioDraft Draft(Layout layout, IReadOnlyList<Release> releases, bool isLinked = false)
    {
        var topology = releases.Aggregate(Without(layout.Topology, "security", "hosts"), WithRelease);
        string?[] notChecked = [OwnRecords, ValueOf(layout.Topology, "security") is null ? null : Security, isLinked ? Connects : null];
        var head = Set(Map(null), "question", _ => YamlScalar.Of(Question));
        head = Set(head, RootReader.NotCheckedKey, _ => List(notChecked.OfType<string>().Select(YamlScalar.Of)));
        return ScenarioDraft.Of($"{Name}.yaml", Set(head, "topology", _ => topology));
    }

    private static YamlMap WithRelease(YamlMap topology, Release release)
    {
        var key = release.Kind == NodeKind.Kafka ? "kafka" : "zookeeper";
        var version = new YamlScalar(Position.Whole("--version"), release.QualifiedVersion, Plain: true);
        return ValueOf(topology, key) is YamlMap software
            ? Set(topology, key, _ => Set(software, "version", _ => version))
            : throw new ScenarioException([Problem.Of("--version", $"the topology has no {release.Kind}")]);
    }
}

using static KafkaChaos.Scenarios.YamlEdit;

namespace KafkaChaos.Tool;

/// <summary>A team's layout as an upgrade finds it.</summary>
internal static class UpgradeLayout
{
    public static Layout With(Layout layout, params IEnumerable<Release> releases) =>
        layout with { Topology = releases.Aggregate(layout.Topology, With) };

    /// <summary>With a release of one software, if it has that software.</summary>
    public static YamlMap With(YamlMap layout, Release release)
    {
        var key = release.Kind == NodeKind.Kafka ? "kafka" : "zookeeper";
        return ValueOf(layout, key) is null
            ? layout
            : Set(layout, key, found => Set(Map(found), "version", _ => YamlScalar.Of(release.QualifiedVersion)));
    }

    /// <summary>Lists the settings of all topics, so that a smaller copy with fewer topics still has them.</summary>
    public static YamlMap WithAllTopicSettings(YamlMap layout, Topology topology) =>
        OriginalSettingsReader.Replace(layout, OriginalSettings.Of(topology with { Kafka = null, Nodes = [] }));

    /// <summary>A runbook's commands really run, so its nodes have none of the team's addresses.</summary>
    public static YamlMap WithoutAddresses(YamlMap layout) =>
        Set(layout, DeploymentReader.Key, known => Without(Map(known), "nodes"));

    /// <summary>As a stage before any migration leaves it.</summary>
    public static YamlMap After(YamlMap layout, UpgradeStage stage)
    {
        var lines = stage.Actions.OfType<Instruction.Edit>().Where(_ => stage.Software == NodeKind.Kafka)
            .SelectMany(edit => edit.Lines);
        var settings = JavaProperties.Parse(string.Join('\n', lines));
        var upgraded = With(layout, new(stage.Software, stage.To));
        return settings.Aggregate(upgraded, (edited, line) => WithSetting(edited, line.Key, line.Value));
    }

    /// <summary>With the machines for a migration's controllers, which only its runbook starts.</summary>
    public static YamlMap WithControllers(YamlMap layout, IEnumerable<Node> controllers, string version)
    {
        var entry = Set(Map(null), "is", _ => YamlScalar.Of(RoleWords.Word(NodeRole.Controller)));
        layout = Set(layout, "kafka", kafka => Set(Map(kafka), KafkaReader.ControllerVersionKey, _ => YamlScalar.Of(version)));
        return controllers.Aggregate(layout, (all, node) => MoveLayout.WithNode(all, node, entry));
    }

    private static YamlMap WithSetting(YamlMap layout, string key, string value) => Set(layout, "kafka", kafka =>
        Set(Map(kafka), "settings", settings => Set(Map(settings), key, _ => new YamlScalar(default, value, Plain: false))));
}

using KafkaChaos.Importing;
using KafkaChaos.Scenarios;

namespace KafkaChaos.Extensions.Monitoring;

/// <summary>Reads Prometheus' rules from what teams have: rule files, and resources that hold the same groups (PrometheusRule, Google's Rules, VMRule, a ConfigMap).</summary>
internal static class RuleFiles
{
    /// <param name="paths">Files, or folders of them.</param>
    /// <exception cref="Runs.ScenarioException">A file cannot be read, or none has a rule; it says why.</exception>
    public static IReadOnlyList<RuleGroup> Read(IReadOnlyList<string> paths)
    {
        var problems = new Problems();
        var groups = new List<RuleGroup>();
        foreach (var file in Sources.Read(paths, problems))
        {
            groups.AddRange(Of(file, problems));
        }

        if (!problems.HasErrors && groups.Count == 0)
        {
            problems.Error(Position.Whole(string.Join(", ", paths)), "", "no alert rules here; give a rule file of Prometheus (groups:), or a PrometheusRule or Rules resource");
        }

        return problems.HasErrors ? throw new Runs.ScenarioException(problems.InOrder()) : groups;
    }

    /// <summary>The rules of one file; where one is wrong, a problem says why.</summary>
    public static IReadOnlyList<RuleGroup> Of(SourceFile file, Problems problems) =>
        [.. ForeignYaml.Read(file, problems).SelectMany(document => GroupsOf(document, problems)).Select(group => Group(group, problems))];

    private static IEnumerable<YamlNode> GroupsOf(YamlNode document, Problems problems) => document.WithAllBelow().SelectMany(node =>
        node.TextAt("kind") == "ConfigMap" ? node.At("data").Entries().SelectMany(entry => Embedded(entry.Value, problems))
        : node.At("groups").Items().Where(group => group.At("rules") is YamlList));

    private static IEnumerable<YamlNode> Embedded(YamlNode text, Problems problems) =>
        text is YamlScalar scalar && scalar.Value.Contains("groups:", StringComparison.Ordinal) ? ForeignYaml.Read(new SourceFile(text.At.File, scalar.Value), problems).SelectMany(document => GroupsOf(document, problems)) : [];

    private static RuleGroup Group(YamlNode node, Problems problems) =>
        new(node.TextAt("name") ?? "rules", Duration(node.At("interval"), "interval", problems), [.. node.At("rules").Items().Select(rule => Rule(rule, problems)).OfType<AlertRule>()], node);

    private static AlertRule? Rule(YamlNode node, Problems problems)
    {
        if ((node.TextAt("alert") ?? node.TextAt("record")) is { } name && node.TextAt("expr") is { } expression)
        {
            return new(name, node.At("alert") is not null, expression, Duration(node.At("for"), "for", problems) ?? TimeSpan.Zero, node.At);
        }

        problems.Error(node.At, "", "a rule needs alert: or record:, and expr:");
        return null;
    }

    private static TimeSpan? Duration(YamlNode? node, string key, Problems problems)
    {
        if (node.Text() is not { } text)
        {
            return null;
        }

        if (PrometheusTime.Read(text) is { } time)
        {
            return time;
        }

        problems.Error(node!.At, key, "a time of Prometheus, such as 30s or 1m30s", text);
        return null;
    }
}

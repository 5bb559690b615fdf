using KafkaChaos.Importing;
using KafkaChaos.Scenarios;
using YamlDotNet.Serialization;

namespace KafkaChaos.Extensions.Monitoring;

/// <summary>Writes groups as one rule file that Prometheus loads, whatever they were read from.</summary>
internal static class RuleText
{
    // Prometheus refuses a file with a key that it does not know, such as those of Thanos.
    private static readonly string[] RuleKeys = ["alert", "record", "expr", "for", "keep_firing_for"];

    public static string Of(IReadOnlyList<RuleGroup> groups)
    {
        var names = new HashSet<string>();
        return new SerializerBuilder().WithQuotingNecessaryStrings(quoteYaml1_1Strings: true).Build()
            .Serialize(new Dictionary<string, object> { ["groups"] = groups.Select(group => Group(group, Unique(group.Name, names))).ToList() });
    }

    private static Dictionary<string, object> Group(RuleGroup group, string name)
    {
        var written = new Dictionary<string, object> { ["name"] = name };
        if (group.Source.TextAt("interval") is { } interval)
        {
            written["interval"] = interval;
        }

        if (group.Source.CountAt("limit") is { } limit)
        {
            written["limit"] = limit;
        }

        written["rules"] = group.Source.At("rules").Items().Select(rule => Rule(rule, group.Source.At("labels"))).ToList();
        return written;
    }

    private static Dictionary<string, object> Rule(YamlNode rule, YamlNode? shared)
    {
        var written = RuleKeys.Where(key => rule.TextAt(key) is not null).ToDictionary(key => key, object (key) => rule.TextAt(key)!);
        if (rule.TextAt("expr") is { } expression)
        {
            written["expr"] = PromQlDialect.ToVersion2(expression);
        }

        var labels = shared.Values();
        foreach (var (label, value) in rule.At("labels").Values())
        {
            labels[label] = value;
        }

        foreach (var (key, texts) in new[] { ("labels", labels), ("annotations", rule.At("annotations").Values()) }.Where(one => one.Item2.Count > 0))
        {
            written[key] = texts;
        }

        return written;
    }

    private static string Unique(string name, HashSet<string> taken)
    {
        var unique = name;
        for (var next = 2; !taken.Add(unique); next++)
        {
            unique = $"{name} ({next})";
        }

        return unique;
    }
}

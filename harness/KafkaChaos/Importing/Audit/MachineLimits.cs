using System.Text.RegularExpressions;
using KafkaChaos.Model;

namespace KafkaChaos.Importing;

/// <summary>Makes the zones unconfirmed if the machines that pods must run on may be in fewer than the topology has.</summary>
/// <remarks>A pool of machines or a namespace counts if it has a word by which the pods select theirs, or the word kafka.</remarks>
internal sealed partial class MachineLimits(TextAudit audit, Draft draft)
{
    private static readonly string[] CommonValues = ["linux", "amd64", "arm64", "on-demand", "false"];

    public void Report()
    {
        if (audit.Context.Machines.Count == 0)
        {
            return;
        }

        var namespaces = audit.OwnAssignments.Where(found => found.Name == "namespace").Select(found => found.Value);
        Check([.. namespaces, "kafka"], draft.Nodes);
        foreach (var selector in audit.OwnAssignments.Where(IsSelector))
        {
            var set = audit.Values.NamedBy(selector).Select(node => node.Name).ToList();
            Check(WordsOf(selector), draft.Nodes.FindAll(node => set.Count == 0 || set.Contains(node.Name)));
        }
    }

    private static bool IsSelector(Assignment found) => found.Parents is [.., "nodeSelector"]
        || (found.Name == "values" && found.Parents.Intersect(["nodeAffinity", "nodeAffinityPreset"]).Any());

    // A label with the value true tells by its name which machines have it.
    private static IEnumerable<string> WordsOf(Assignment selector) => selector.Value == "true"
        ? [selector.Name == "values" ? selector.Parents[^1] : selector.Name]
        : selector.Value.Split(',').Except(CommonValues);

    private void Check(IEnumerable<string> words, List<FoundNode> nodes)
    {
        var named = words.ToHashSet();
        var limits = (
            from pool in audit.Context.Machines
            where FileTriage.MentionsMachines(pool.Text) || pool.Kind is "ClusterConfig"
            where Word().Matches(pool.Text).Any(word => named.Contains(word.Value))
            from limit in Limit().Matches(pool.Text)
            select (Pool: pool, Zones: limit.Groups["zones"])).ToList();
        var zones = limits.SelectMany(limit => Item().Matches(limit.Zones.Value)).Select(item => item.Value).Distinct().ToList();
        var used = nodes.Where(node => !node.Limits.IsPinned).DistinctBy(node => node.Zone).Count();
        if (zones.Count == 0 || zones.Count >= used || zones.Exists(zone => Reference().IsMatch(zone)))
        {
            return;
        }

        var places = Assignment.Places(
            limits.Select(limit => $"{audit.Context.NameOf(limit.Pool.File)}:{limit.Pool.LineOf(limit.Zones)}"));
        var text = $"{places} may keep the machines of some nodes in {Plurals.Count(zones.Count, "zone")}. "
            + "Say where the nodes are with --zones NODE=ZONE.";
        draft.Cluster.Doubt(Part.Zones, text, Deciding.Zones, "--zones NODE=ZONE");
    }

    [GeneratedRegex(@"\w[\w./-]*")]
    private static partial Regex Word();

    [GeneratedRegex(
        """
        (/zone\W{1,40}operator\W+In\W+values|(\b|_|availability)(zones?|azs)|node_locations|subnet(s|_ids))["']?[ ]*[:=][ ]*
        (?<zones>\[([^\[\]]|\[[0-9]+\])*\]|(\n[ ]*-[ ]+["']?[\w.-]+["']?[ ]*$)+|["']?[\w.${(-]+)
        """,
        RegexOptions.IgnoreCase | RegexOptions.Multiline | RegexOptions.IgnorePatternWhitespace | RegexOptions.ExplicitCapture)]
    private static partial Regex Limit();

    [GeneratedRegex(@"[\w${]([\w.${}(-]|\[[0-9]+\])*")]
    private static partial Regex Item();

    // An expression may stand for any number of zones, unless it picks one item of a list.
    [GeneratedRegex(@"^(?!.*\]$)([${]|(var|local|module|data|each)\.|\w+\(|for$)")]
    private static partial Regex Reference();
}

using KafkaChaos.Model;

namespace KafkaChaos.Scenarios;

/// <summary>A scenario with something else in its place. It is read anew, so that what no longer fits is a problem.</summary>
internal static class ScenarioVariant
{
    /// <param name="read">A scenario whose topology has a Kafka.</param>
    /// <param name="version">What its nodes are launched with.</param>
    /// <param name="instead">For the question, which a result shows: what runs, and in place of what.</param>
    public static ReadResult WithKafka(ReadResult read, string version, string instead) =>
        Read(read, instead, root => Put(root, "topology", topology => Put(topology, "kafka", kafka => Put(kafka, "version", _ => YamlScalar.Of(version)))));

    /// <summary>On another layout the same steps ask whether it survives: nothing may be lost, and nothing may wait for the undo.</summary>
    /// <param name="read">A scenario.</param>
    /// <param name="layout">Takes the place of its topology.</param>
    /// <param name="outageLength">Gives the wait before an undo on that layout; null if all waits stay.</param>
    public static ReadResult On(ReadResult read, Layout layout, Func<TimeSpan, TimeSpan>? outageLength = null)
    {
        // A leader that only its clients can't reach stays the leader, so no layout recovers from that by itself.
        var canRecover = !read.Required.Steps.Any(step => step.Options is FaultOptions.Isolation { From: Peers.Clients });
        var records = ScenarioDraft.BrokersOf(layout.Topology) > 0 ? ", producer: { lost: 0 }" : "";
        var expect = $"expect: {{ recovers-by-itself: {(canRecover ? "true" : "false")}{records} }}";
        var swap = TopicSwap.Between(read.Required.Topology, layout.Read());
        return Read(read, $"on {layout.Name}", root =>
        {
            var moved = Put(swap?.In(root) ?? root, "topology", _ => layout.Topology);
            return With(outageLength is null ? moved : WithOutages(moved, outageLength), expect);
        });
    }

    // The node is the scenario, a list of steps, a repeat, or one step.
    internal static YamlNode WithOutages(YamlNode node, Func<TimeSpan, TimeSpan> outageLength)
    {
        return node switch
        {
            YamlList steps => steps with { Items = [.. steps.Items.Select(step => WithOutages(step, outageLength))] },
            YamlMap step when step.Entries.Any(IsUndo) => Put(step, "after", Lengthen),
            _ => Put(node, "steps", steps => WithOutages(steps, outageLength)),
        };

        static bool IsUndo(YamlEntry entry) => FaultKind.All.Any(kind => kind.IsUndo && kind.Key == entry.Key.Value);

        YamlNode Lengthen(YamlNode after)
        {
            var wait = Units.Duration.Read(after, "after", new Reading(""))!.Value;
            var longer = outageLength(wait);
            return longer == wait ? after : YamlScalar.Of($"{(long)Math.Ceiling(longer.TotalSeconds)}s");
        }
    }

    /// <summary>On a smaller copy of its layout, which every result of it says.</summary>
    /// <param name="read">A scenario.</param>
    /// <param name="copy">Has some of its topology's nodes and topics.</param>
    /// <param name="leftOut">What the copy lacks, in a sentence.</param>
    public static ReadResult OnCopy(ReadResult read, Topology copy, string leftOut)
    {
        var told = $"{RootReader.NotCheckedKey}: {YamlText.List([.. read.Required.NotChecked.Append(leftOut).Select(YamlText.Word)])}";
        return Read(read, "a smaller copy", root => With(Put(root, "topology", new TopologyCut(copy).Of), told));
    }

    /// <summary>Every word of its load and its steps: what it calls by name is among them.</summary>
    public static IReadOnlySet<string> WordsOf(ReadResult read)
    {
        var root = (YamlMap)YamlDocument.Parse(read.Text, $"{read.Required.Name}.yaml", new Problems())!;
        return root.Entries.Where(entry => entry.Key.Value is "load" or "steps").SelectMany(entry => Words(entry.Value)).ToHashSet(StringComparer.Ordinal);
    }

    private static IEnumerable<string> Words(YamlNode node) => node switch
    {
        YamlMap map => map.Entries.SelectMany(entry => Words(entry.Value)),
        YamlList list => list.Items.SelectMany(Words),
        _ => [((YamlScalar)node).Value],
    };

    private static ReadResult Read(ReadResult read, string instead, Func<YamlNode, YamlNode> change)
    {
        var scenario = read.Required;
        var root = YamlDocument.Parse(read.Text, $"{scenario.Name}.yaml", new Problems())!;

        // What a run keeps must say all of it.
        var own = read.TopologyFile is { } file ? YamlDocument.Parse(file.Text, file.Path, new Problems()) : null;
        var whole = Put(Put(root, "question", _ => YamlScalar.Of($"{scenario.Question} ({instead})")), "topology", given => own ?? given);
        return ScenarioReader.ReadParts((YamlMap)change(whole), $"{scenario.Name}.yaml");
    }

    // The line's key comes last, in place of the map's own.
    private static YamlMap With(YamlNode map, string line)
    {
        var (whole, added) = ((YamlMap)map, ((YamlMap)YamlDocument.Parse(line, line, new Problems())!).Entries[0]);
        return whole with { Entries = [.. whole.Entries.Where(entry => entry.Key.Value != added.Key.Value), added] };
    }

    private static YamlNode Put(YamlNode map, string key, Func<YamlNode, YamlNode> change) =>
        map is YamlMap whole ? whole with { Entries = [.. whole.Entries.Select(entry => entry.Key.Value == key ? entry with { Value = change(entry.Value) } : entry)] } : map;
}

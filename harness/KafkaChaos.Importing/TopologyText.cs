using System.Globalization;
using System.Text;
using KafkaChaos.Model;
using KafkaChaos.Scenarios;

namespace KafkaChaos.Importing;

/// <summary>Writes a topology's own file, with a comment for everything that its reader should know.</summary>
internal static class TopologyText
{
    private const int Widest = 110;
    private const int PartitionsInLine = 10;

    private static readonly (NodeRole Role, string Key)[] Counts =
        [(NodeRole.Voter, "zookeeper"), (NodeRole.Observer, "observers"), (NodeRole.Broker, "kafka"), (NodeRole.Controller, "controllers"), (NodeRole.Combined, "combined")];

    /// <param name="draft">With nothing open.</param>
    /// <param name="files">From which it was made.</param>
    /// <param name="sources">Where its values come from.</param>
    public static string Of(Draft draft, IReadOnlyList<string> files, ValueSources sources)
    {
        var cluster = draft.Cluster;
        var text = new StringBuilder();
        var names = new ShownNames(draft);

        // A cluster without a name of its own is known by that of a node.
        var name = draft.Nodes.Exists(node => node.Name == cluster.Name) ? $"with the node {cluster.Name}" : cluster.Name;
        Comment(text, $"The cluster {name}, from {string.Join(", ", files)}.");
        Remarks(text, cluster, Part.Whole);
        Domains(text.Append('\n'), draft);
        Remarks(text, cluster, Part.Zones);
        foreach (var (role, key) in Counts.Where(count => draft.Nodes.Exists(node => node.Role == count.Role)))
        {
            Comment(text, $"Source of the count \"{key}\": {sources.OfNodes(role)}.");
        }

        text.Append("zones:\n");
        foreach (var zone in draft.Zones)
        {
            var counts = Counts.Select(count => (count.Key, Nodes: draft.Nodes.Where(node => node.Zone == zone && node.Role == count.Role).ToList())).Where(count => count.Nodes.Count > 0);
            text.Append(CultureInfo.InvariantCulture, $"  {YamlText.Word(zone)}: {YamlText.Map(counts.Select(count => (count.Key, NumberOf(count.Nodes))))}\n");
        }

        text.Append(names.AreGiven ? $"{TeamNames.Key}:\n{YamlText.Indented(names.Write())}" : "");
        if (draft.Nodes.FindAll(node => node.IsDown) is { Count: > 0 } down)
        {
            text.Append(CultureInfo.InvariantCulture, $"down: {NumberOf(down)}\n");
        }

        Groups(text, "machines", "", SharedMachines.Of(draft, names));
        if (draft.ZooKeeperVersion is { } zooKeeper)
        {
            Remarks(text, cluster, Part.ZooKeeper);
            text.Append(
                CultureInfo.InvariantCulture, $"zookeeper:\n  version: {zooKeeper}{Note(sources.ZooKeeperRelease)}\n");
            Settings(text, cluster.ZooKeeperSettings, sources);
            Votes(text, draft, names);
        }

        if (draft.KafkaVersion is { } kafka)
        {
            Remarks(text, cluster, Part.Kafka);
            text.Append(CultureInfo.InvariantCulture, $"kafka:\n  version: {kafka}{Note(sources.Release)}\n  metadata: {(cluster.IsKRaft ? "kraft" : "zookeeper")}\n");
            text.Append(
                cluster.HasRacks ? $"{Note($"racks: {sources.Racks}")}\n" : $"  racks: false{Note(sources.Racks)}\n");
            if (cluster.HasRacks && draft.Brokers.Any(broker => broker.Rack is not null && broker.Rack != broker.Zone))
            {
                var racks = draft.Brokers.GroupBy(broker => broker.Rack ?? broker.Zone!, names.Of);
                Groups(text, "racks", "  ", racks.Select(rack => (rack.Key, (IReadOnlyList<string>)[.. rack])));
            }

            if (draft.ControllerMinimum is { } minimum)
            {
                text.Append(CultureInfo.InvariantCulture, $"  {KafkaReader.ControllerMinimumKey}: {minimum}")
                    .Append(Note("the controllers' files, which decide from Kafka 4.1 on")).Append('\n');
            }

            Settings(text, cluster.KafkaSettings, sources);
            if (sources.Defaults.Any())
            {
                Wrap(text, $"Kafka's defaults: {string.Join(", ", sources.Defaults)}", "  #", "  #");
            }
        }

        text.Append(DeploymentOf(draft, names));
        if (draft.Original is { } original)
        {
            Comment(text, "All of your settings, for plan --to and run upgrade. A value under settings takes precedence.");
            text.Append(OriginalSettingsReader.Write(original));
        }

        if (draft.Topics.Count > 0)
        {
            Remarks(text, cluster, Part.Topics);
            text.Append("topics:\n");
            draft.Topics.ForEach(topic => Topic(text, topic, Note(sources.OfTopic(topic.Name))));
        }

        return text.ToString();
    }

    // Files that give two nodes one id don't tell which of them has it.
    private static string DeploymentOf(Draft draft, ShownNames names)
    {
        var owners = draft.Nodes.ToLookup(node => (RoleWords.KindOf(node.Role), node.Deployed.Id));
        var nodes = from node in draft.Nodes
                    let deployed = node.Deployed with { Resources = node.Resources ?? new() }
                    where deployed != Deployments.Unknown
                    let isShared = owners[(RoleWords.KindOf(node.Role), node.Deployed.Id)].Count() > 1
                    select (Name: names.Of(node), isShared ? deployed with { Id = null } : deployed);
        var section = DeploymentReader.Write(draft.Cluster.Deployment, nodes);
        return section.Length == 0 ? "" : $"# For advice, and for runbooks. No run uses these addresses, commands or sizes.\n{section}";
    }

    private static void Domains(StringBuilder text, Draft draft)
    {
        var unknown = new[]
        {
            draft.Sites is null ? "sites" : null,
            draft.HasAssumedZones ? "zones" : null,
            draft.UnknownMachines is not null ? "machines" : null,
            draft.Cluster.HasUnknownVoters && !draft.Confirmed.ContainsKey(Deciding.Voters.Name()) ? "voters" : null,
            draft.HasStandInTopic ? "topics" : null,
        }.OfType<string>().ToList();
        Remarks(text, draft.Cluster, Part.Domains);
        if (unknown.Count > 0)
        {
            text.Append(CultureInfo.InvariantCulture, $"unknown: {YamlText.List(unknown)}\n");
        }

        if (draft.Cluster.Remarks.FindAll(remark => remark.IsUnconfirmed) is { Count: > 0 } unconfirmed)
        {
            Comment(text, "Each of these could change the answer. Correct this file where needed, and remove the entry, or the whole key.");
            text.Append("unconfirmed:\n");
            unconfirmed.ForEach(remark => Wrap(text, YamlText.Word(SafeText.Line(remark.Text)), "  -", "   "));
            var values = unconfirmed.Select(remark => remark.About).Union();
            text.Append(CultureInfo.InvariantCulture, $"unconfirmed-values: {YamlText.List(values.Names())}\n");
        }

        // A site with one zone has its name, as it has where sites are left out.
        if (draft.Sites is { } sites && sites.Zip(draft.SiteNames).Any(site => !site.First.SequenceEqual([site.Second])))
        {
            var named = draft.SiteNames.Zip(sites, (name, zones) => (name, YamlText.List(zones.Select(YamlText.Word))));
            text.Append(CultureInfo.InvariantCulture, $"sites: {YamlText.Map(named)}\n");
        }
    }

    private static void Groups(StringBuilder text, string key, string indent, IEnumerable<(string Name, IReadOnlyList<string> Nodes)> groups)
    {
        foreach (var (place, (name, nodes)) in groups.Index())
        {
            text.Append(place == 0 ? $"{indent}{key}:\n" : "")
                .Append(CultureInfo.InvariantCulture, $"{indent}  {YamlText.Word(name)}: {YamlText.List(nodes.Select(YamlText.Word))}\n");
        }
    }

    private static void Settings(StringBuilder text, Dictionary<string, string> settings, ValueSources sources)
    {
        text.Append(settings.Count > 0 ? "  settings:\n" : "");
        foreach (var (name, value) in settings)
        {
            text.Append(
                CultureInfo.InvariantCulture, $"    {name}: {YamlText.Word(value)}{Note(sources.OfSetting(name))}\n");
        }
    }

    private static void Votes(StringBuilder text, Draft draft, ShownNames shown)
    {
        var names = draft.Nodes.Where(node => node.Role is NodeRole.Voter or NodeRole.Observer)
            .DistinctBy(node => node.Name)
            .ToDictionary(node => node.Name, shown.Of);
        if (draft.Cluster.Groups.Count > 0)
        {
            text.Append("  groups:\n");
            foreach (var group in draft.Cluster.Groups)
            {
                var voters = YamlText.List(group.Voters.Select(voter => YamlText.Word(names[voter])));
                text.Append(CultureInfo.InvariantCulture, $"    {group.Name}: {voters}\n");
            }
        }

        if (draft.Cluster.Weights.Count > 0)
        {
            text.Append(CultureInfo.InvariantCulture, $"  weights: {YamlText.Map(draft.Cluster.Weights.Select(one => (names[one.Key], Number(one.Value))))}\n");
        }
    }

    // Brokers of a running cluster have ids, by which its placement names them.
    private static string NumberOf(List<FoundNode> nodes) =>
        nodes.Select(node => node.Id).OfType<int>().Order().Select(Number).ToList() is { Count: > 0 } ids && ids.Count == nodes.Count ? YamlText.List(ids) : Number(nodes.Count);

    private static void Topic(StringBuilder text, TopicLayout topic, string note)
    {
        text.Append(CultureInfo.InvariantCulture, $"  {YamlText.Word(topic.Name)}: ");
        List<(string Key, string Value)> entries = [("min.insync.replicas", Number(topic.MinInsyncReplicas))];
        if (topic.Settings.Count > 0)
        {
            entries.Add(("settings", YamlText.Map(topic.Settings.Select(setting => (setting.Key, YamlText.Word(setting.Value))))));
        }

        if (topic.Placement is not { } placement)
        {
            text.Append(YamlText.Map([("partitions", Number(topic.Partitions)),
                ("replication", Number(topic.Replication)), .. entries])).Append(note).Append('\n');
            return;
        }

        var rows = new[] { (Key: "placement", Lines: Lines(placement)), (Key: "observers", Lines: Lines(topic.Observers)) }.Where(list => list.Lines.Count > 0).ToList();
        if (rows.TrueForAll(list => list.Lines.Count == 1))
        {
            text.Append(YamlText.Map([.. entries, .. rows.Select(list => (list.Key, $"[{list.Lines[0]}]"))]))
                .Append(note).Append('\n');
            return;
        }

        entries.AddRange(rows.Select(list => (list.Key, $"[\n      {string.Join(",\n      ", list.Lines)}]")));
        text.Append(note).Append('\n').AppendJoin("", entries.Select(entry => $"    {entry.Key}: {entry.Value}\n"));
    }

    // Ten in a line, so that the number of a partition is easy to tell.
    private static List<string> Lines(IReadOnlyList<IReadOnlyList<string>> rows) => [.. rows.Select(row => string.Join(' ', row)).Chunk(PartitionsInLine).Select(some => string.Join(", ", some))];

    private static string Note(string? source) => source is null ? "" : $"  # {SafeText.Line(source)}";

    private static string Number(int number) => number.ToString(CultureInfo.InvariantCulture);

    private static void Remarks(StringBuilder text, FoundCluster cluster, Part part)
    {
        foreach (var remark in cluster.Remarks.Where(remark => remark.Part == part && !remark.IsUnconfirmed))
        {
            Comment(text, remark.Text);
        }
    }

    private static void Comment(StringBuilder text, string sentence) => Wrap(text, SafeText.Line(sentence), "#", "#");

    private static void Wrap(StringBuilder text, string sentence, string first, string further)
    {
        var lines = WordWrap.Lines(sentence, Widest - first.Length - 1);
        text.Append($"{first} {string.Join($"\n{further} ", lines)}".TrimEnd(' ')).Append('\n');
    }
}

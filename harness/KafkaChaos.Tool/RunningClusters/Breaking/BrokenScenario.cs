using System.Globalization;
using KafkaChaos.Importing;

namespace KafkaChaos.Tool;

/// <summary>Writes down a scenario that breaks a running cluster with what the cluster says of itself, and without how to log in.</summary>
internal static class BrokenScenario
{
    /// <param name="read">As the user wrote it.</param>
    /// <param name="told">What the cluster says.</param>
    /// <param name="ids">Of each broker that may be broken, its id.</param>
    /// <param name="topic">The name of the topic that is written to.</param>
    /// <exception cref="ScenarioException">The cluster can't have that topic, or a step doesn't fit it.</exception>
    public static ReadResult Of(ReadResult read, ClusterAnswers told, IReadOnlyDictionary<string, int> ids, string topic)
    {
        var scenario = read.Required;
        if (scenario.Expect.Alerts.Count > 0 || scenario.Load?.Programs.Any() == true)
        {
            var key = scenario.Expect.Alerts.Count > 0 ? "expect.alerts"
                : scenario.Load!.Programs.First().Program is var program && program.IsTuned ? "load.java"
                : program.Image is null ? "load.client"
                : "load.image";
            throw new ScenarioException([new Problem(scenario.Name, 0, 0, key, "only with a cluster that KafkaChaos launches", null, [])]);
        }

        var root = DemandRecovery((YamlMap)YamlDocument.Parse(read.Text, scenario.Name, new Problems())!, scenario);
        return WatchedScenario.Read(scenario.Name,
        [
            .. from entry in root.Entries
               where entry.Key.Value is not (RootReader.TopicKey or RootReader.NotCheckedKey)
               select entry.Key.Value == RootReader.ClusterKey
                   ? new YamlEntry(YamlScalar.Of("topology"), RunningTopology.Of(told, read.Running!, ids, read.RunningTopic, topic))
                   : entry with { Value = Renamed(entry.Value, topic) },
            WatchedScenario.NotChecked(told, scenario.NotChecked),
        ]);
    }

    /// <summary>Finds the broker that each node is.</summary>
    /// <exception cref="ScenarioException">Its address doesn't tell, or two are the same.</exception>
    public static IReadOnlyDictionary<string, int> IdsOf(ClusterPlace cluster, ClusterAnswers told, string file)
    {
        var brokers = cluster.Nodes.Where(node => cluster.ZooKeeperOf(node) is null).Select(node =>
            (node.Name, Ids: told.Brokers.Where(broker => node.Id is { } id ? broker.Id == id : node.IsAt(broker.Host)).Select(broker => broker.Id).ToList())).ToList();
        var known = string.Join(", ", told.Brokers.Select(broker => string.Create(CultureInfo.InvariantCulture, $"{broker.Id} at {broker.Host}:{broker.Port}")));
        var problems = brokers.Where(node => node.Ids.Count != 1).Select(node => (node.Name, Why: $"it isn't clear which broker this is; give its id: the cluster has {known}"))
            .Concat(brokers.Where(node => node.Ids.Count == 1).GroupBy(node => node.Ids[0]).Where(same => same.Count() > 1).Select(same => (same.First().Name, Why: $"{string.Join(" and ", same.Select(node => node.Name))} are the same broker, {same.Key}")))
            .Select(one => new Problem(file, 0, 0, $"cluster.nodes.{one.Name}", one.Why, null, [])).ToList();
        return problems.Count == 0 ? brokers.ToDictionary(node => node.Name, node => node.Ids[0]) : throw new ScenarioException(problems);
    }

    // As on a team's own topology, waiting for the undo is a failure, unless the scenario says otherwise or asks for an outage.
    private static YamlMap DemandRecovery(YamlMap root, Scenario scenario)
    {
        var stated = scenario.Expect;
        var asksForOutage = stated.QuorumSurvives == false || stated.UnavailableAtLeast > TimeSpan.Zero;
        return asksForOutage || !scenario.BreaksCluster ? root : YamlEdit.Set(root, "expect", expect =>
            YamlEdit.Set(YamlEdit.Map(expect), ExpectationReader.ByItselfKey, given => given ?? YamlScalar.Of("true")));
    }

    // The run's topic has a name that no other run's has.
    private static YamlNode Renamed(YamlNode node, string topic) => node switch
    {
        YamlMap map => map with { Entries = [.. map.Entries.Select(entry => entry with { Value = Renamed(entry.Value, topic) })] },
        YamlList list => list with { Items = [.. list.Items.Select(item => Renamed(item, topic))] },
        YamlScalar { Value: RunningClusterReader.OwnTopic } name => name with { Value = topic },
        YamlScalar scalar when scalar.Value.StartsWith($"{RunningClusterReader.OwnTopic}/", StringComparison.Ordinal) => scalar with { Value = topic + scalar.Value[RunningClusterReader.OwnTopic.Length..] },
        _ => node,
    };
}

namespace KafkaChaos.Tool;

/// <summary>What the plan of an upgrade has not seen of a cluster, or of the release that it goes to.</summary>
internal static class UpgradeDoubts
{
    public const string DescribeTopics = "Import what kafka-topics --describe prints, too, or use import --bootstrap.";

    private const string Import = "the import";

    public static IEnumerable<UpgradeObstacle> Of(Topology topology, OriginalSettings stated, string to)
    {
        // A scenario's cluster has no settings but those in its file.
        if (topology is { Original: null, Exists: true })
        {
            yield return Doubt(
                "This topology may be incomplete: it has no original-settings.",
                "Import the cluster again. If the file has every setting, add original-settings: {}.");
        }

        foreach (var unread in Unread(topology))
        {
            yield return unread;
        }

        if (topology.HasUnknownTopics)
        {
            yield return Doubt("No topic is described, and one setting of a topic can stop every broker.", DescribeTopics);
        }

        if (topology.UnconfirmedValues.HasAny(Deciding.Settings | Deciding.OfTopics | Deciding.Brokers | Deciding.Release))
        {
            foreach (var sentence in topology.Unconfirmed)
            {
                yield return Doubt(sentence, "Check that, and remove it from unconfirmed in the imported topology.");
            }
        }

        if (SupportedReleases.IsNewerKafka(to))
        {
            var what = $"KafkaChaos knows what changed up to Kafka {SupportedReleases.KafkaOnKRaft.NewestLine}.";
            yield return Doubt(what, "Read the upgrade notes of later releases, and try it with run upgrade.");
        }

        if (topology is { Original: not null, Security: null } && new BrokerListeners(stated).AreUnknown)
        {
            const string What = "The files don't state the brokers' listeners, so logins were not checked.";
            yield return new(UpgradeUrgency.Check, What, "Import rendered files, or use import --bootstrap.", Import);
        }

        if (topology is { Original: not null, Exists: true } && stated.FactsOf(FactNames.DynamicSettings).Count == 0)
        {
            yield return new(
                UpgradeUrgency.Check,
                "Brokers may have dynamic settings that were not seen.",
                "Import what kafka-configs --describe --all --entity-type brokers prints, too.",
                Import);
        }
    }

    /// <summary>What the import lacked or didn't understand. It may matter for Kafka and for ZooKeeper.</summary>
    public static IEnumerable<UpgradeObstacle> Unread(Topology topology)
    {
        var unseen = (topology.Original?.Unread ?? []).Select(unread =>
            Doubt($"The import did not see {unread}.", "Import again with all nodes' files and --version."));
        var unclear = Doubt(
            "This was not understood, so it was not judged.",
            "Save the output of Kafka's tools with > FILE, and render templates. Leave out what has no settings.");
        var mixes = (topology.Original?.FactsOf(FactNames.MixedReleases) ?? []).Select(mix => Doubt(
            $"The nodes run {mix.Value}, and this plan holds for only one release.",
            "Bring all to the newest of these first. To plan that, use files that name the oldest for every node."));
        var absent = Doubt(
            "A node may be unable to start or to be reached, so the restart of another could stop the cluster.",
            "Run plan without --to, which names that node.");
        return
        [
            .. mixes,
            .. unseen,
            .. unclear.IfAny(topology.Original?.FactsOf(FactNames.NotUnderstood) ?? []),
            .. absent.IfAny(topology.Original?.FactsOf(FactNames.NodeOutOfService) ?? []),
        ];
    }

    private static UpgradeObstacle Doubt(string what, string remedy) => new(UpgradeUrgency.Unknown, what, remedy, Import);
}

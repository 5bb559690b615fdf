namespace KafkaChaos.Importing;

/// <summary>What an image, a chart, an operator or a provider sets unless it is told otherwise.</summary>
/// <remarks>Only settings that predictions or time limits depend on are listed. docs/import-rules.md has the same table.</remarks>
/// <param name="Name">As the subject of a sentence.</param>
/// <param name="Source">Where the values were read.</param>
/// <param name="Part">Which software the settings are for.</param>
/// <param name="Defaults">Names and values.</param>
internal sealed record Vendor(string Name, string Source, Part Part, params (string Name, string Value)[] Defaults)
{
    private const string Offsets = "offsets.topic.replication.factor";
    private const string Transactions = "transaction.state.log.replication.factor";
    private const string TransactionMinimum = "transaction.state.log.min.isr";
    private const string MskGuide = "MSK Developer Guide, default configuration without tiered storage";

    // Kafka's own config/server.properties is made for one broker, and several images start from it.
    private static readonly (string, string)[] OfKafkasSample = [(Offsets, "1"), (Transactions, "1"), (TransactionMinimum, "1")];

    private static readonly (string, string)[] OfMsk = [("auto.create.topics.enable", "false"), ("unclean.leader.election.enable", "true")];

    public static Vendor BitnamiImage { get; } = new("Bitnami's image", "bitnami/containers, libkafka.sh and issue 45043", Part.Kafka, OfKafkasSample);

    public static Vendor WurstmeisterImage { get; } = new("wurstmeister's image", "wurstmeister/kafka-docker, issue 314", Part.Kafka, OfKafkasSample);

    public static Vendor OldBitnamiChart { get; } = new("Bitnami's chart up to version 23", "bitnami/charts, values.yaml of kafka", Part.Kafka, OfKafkasSample);

    public static Vendor ConfluentChart { get; } = new("Confluent's chart", "confluentinc/cp-helm-charts, values.yaml of cp-kafka", Part.Kafka, (Offsets, "3"));

    public static Vendor MskInThreeZones { get; } = new(
        "Amazon MSK in three zones", MskGuide, Part.Kafka, [("default.replication.factor", "3"), ("min.insync.replicas", "2"), .. OfMsk]);

    public static Vendor MskInTwoZones { get; } = new(
        "Amazon MSK in two zones", MskGuide, Part.Kafka, [("default.replication.factor", "2"), ("min.insync.replicas", "1"), .. OfMsk]);

    public static Vendor MskWithTwoBrokers { get; } = new(
        "Amazon MSK with two brokers", "a topic described in oniops/tfmodule-aws-msk, README.md", Part.Kafka, (Offsets, "2"));

    public static Vendor MskExpress { get; } = new(
        "Amazon MSK with Express brokers", "MSK Developer Guide, Express brokers read-only configurations", Part.Kafka,
        (Mention.DefaultReplication, "3"), (Mention.Minimum, "2"), (TransactionMinimum, "2"), (Mention.Unclean, "false"));

    // A run has the shorter tick of ZooKeeper's sample configuration unless its topology states one.
    public static Vendor ZooKeeper { get; } = new(
        "ZooKeeper", "apache/zookeeper, ZooKeeperServer.java", Part.ZooKeeper, ("tickTime", Model.Defaults.Theirs("tickTime")));

    public static Vendor ZooKeeperImage { get; } = new(
        "ZooKeeper's official image", "31z4/zookeeper-docker, README.md", Part.ZooKeeper, ("tickTime", "2000"), ("initLimit", "5"), ("syncLimit", "2"));

    public static Vendor Strimzi { get; } = new(
        "Strimzi", "Strimzi's manual, ZooKeeper configuration", Part.ZooKeeper, ("tickTime", "2000"), ("initLimit", "5"), ("syncLimit", "2"));

    public static Vendor ConfluentZooKeeperChart { get; } = new(
        "Confluent's chart", "confluentinc/cp-helm-charts, values.yaml of cp-zookeeper", Part.ZooKeeper, ("tickTime", "2000"), ("initLimit", "10"), ("syncLimit", "5"));

    public static Vendor ConfluentPlaybooks { get; } = new(
        "cp-ansible", "confluentinc/cp-ansible, roles/variables", Part.ZooKeeper, ("initLimit", "5"), ("syncLimit", "2"));

    /// <summary>cp-ansible derives these from the replicas that it gives to Kafka's own topics.</summary>
    public static Vendor ConfluentPlaybooksWith(int replicas) => ConfluentPlaybooks with
    {
        Part = Part.Kafka,
        Defaults = [(Offsets, $"{replicas}"), (Transactions, $"{replicas}"), (TransactionMinimum, $"{Math.Min(2, replicas)}")],
    };

    /// <summary>Says that somebody's defaults are not known, for the deciding settings that the files leave out.</summary>
    /// <param name="whose">Such as <c>the image team/kafka:7</c>.</param>
    /// <param name="settings">What the files set.</param>
    /// <param name="file">Where settings take effect; null if there are several such places.</param>
    public static IEnumerable<Remark> Unknown(string whose, IReadOnlyDictionary<string, string> settings, string? file = null)
    {
        string[] names = [.. new[] { Offsets, Mention.Minimum, Mention.Unclean }.Where(name => !settings.ContainsKey(name))];
        var place = file ?? "your files";
        var text = $"The settings that come with {whose} are not known, so Kafka's defaults are assumed. "
            + $"State these in {place}: {string.Join(", ", names)}.";
        return names.Length == 0
            ? []
            : [Remark.Unconfirmed(Part.Kafka, text) with { Names = names, Option = $"these settings in {place}" }];
    }

    /// <summary>Adds the defaults that the settings lack.</summary>
    /// <returns>A remark that names them and their source; none if nothing was added.</returns>
    public IEnumerable<Remark> Fill(Dictionary<string, string> settings)
    {
        var added = Defaults.Where(setting => settings.TryAdd(setting.Name, setting.Value)).ToList();
        var list = string.Join(", ", added.Select(setting => $"{setting.Name}={setting.Value}"));
        var remark = new Remark(Part, $"{Name} sets what the files leave out: {list} (source: {Source}).")
        {
            Names = added.ConvertAll(setting => setting.Name),
            Supplier = Name,
            IsDetail = !added.Exists(setting => SettingRules.Decides(setting.Name)),
        };
        return added.Count == 0 ? [] : [remark];
    }
}

using KafkaChaos.Model;

namespace KafkaChaos.Scenarios;

/// <summary>Reads one topic of a topology, after its zones; its name is the key above, and stays empty here.</summary>
internal sealed class TopicReader : SectionReader<TopicLayout>
{
    public const string IdleKey = "idle";
    public const string TwinKey = "twin-of";

    private const int MostPartitions = 100_000;
    private const int MostReplicas = 100;
    private const int MostPrefillMebibytes = 100 * 1024;

    private static readonly Field<int> Partitions = new("partitions", Units.Count(1, MostPartitions),
        "How many partitions it has. It is required unless there is a placement.");
    private static readonly Field<int> Replication = new("replication", Units.Count(1, MostReplicas),
        "The replicas of each partition, at most as many as there are brokers. It is required unless there is a "
        + "placement.");
    private static readonly Field<int> MinInsync = new("min.insync.replicas", Units.Count(1, MostReplicas),
        "The number of in-sync replicas below which acks=all is refused.", Required: true);

    private static readonly Field<IReadOnlyList<Placed<IReadOnlyList<Placed<string>>>>> Placement = new(
        "placement",
        Rows("rows, each the brokers of one partition, its preferred leader first"),
        "The brokers of each partition, with the preferred leader first, as in [kafka-a-1 kafka-c-1, kafka-c-1 "
        + "kafka-a-1]. Default: Kafka places the replicas.");

    private static readonly Field<IReadOnlyList<Placed<IReadOnlyList<Placed<string>>>>> Observers = new(
        "observers",
        Rows("rows, each the brokers with the observers of one partition"),
        "Confluent's observer replicas, in the same form as the placement beside them. They count for no "
        + "acknowledgement, and a run leaves them out.");

    private static readonly Field<IReadOnlyDictionary<string, string>> Settings = new(
        "settings",
        new SettingsReader("the topic", OwnedSettings.Topic, [], ["unclean.leader.election.enable"]),
        "The topic's own settings, such as flush.messages, except cleanup.policy and tiered storage.");

    private static readonly Field<bool> Idle = new(
        IdleKey, Words.YesNo, "With true, only clients that name this topic use it. Default: false.");

    private static readonly Field<long> PrefillField = new(
        "prefill",
        Units.Capacity(1, MostPrefillMebibytes),
        "The data that it has before the load begins, from 1MiB to 100GiB, over all partitions and without "
        + "replication.");

    private static readonly Field<IReadOnlyList<Placed<string>>> TwinOf = new(
        TwinKey,
        new NamesReader("a topic, or a list of topics", Words.TopicName),
        "The topics whose twin it is. It gets their brokers, and an outage that the plan predicts for it fails no "
        + "check. up and the library write this key.");

    internal override IReadOnlyList<Field> Fields { get; } =
        [Partitions, Replication, MinInsync, Placement, Observers, Settings, Idle, PrefillField, TwinOf];

    internal override IReadOnlyList<IReadOnlyList<Field>> Ways { get; } = [[Partitions, Replication], [Placement]];

    protected override TopicLayout? Build(Section section)
    {
        var partitions = section.Get(Partitions)?.Value;
        var replication = section.Get(Replication)?.Value;
        var minInsync = section.Get(MinInsync)?.Value;
        var placement = section.Get(Placement)?.Value;
        if (section.Has(Placement))
        {
            var right = placement is not null && RowsAgree(section, placement);
            partitions = Followed(section, Partitions, partitions, right ? placement!.Count : null, "rows");
            replication = Followed(section, Replication, replication, right ? placement![0].Value.Count : null, "brokers in a row");
        }
        else
        {
            // Nothing is assumed: these numbers decide what survives.
            Need(section, Partitions);
            Need(section, Replication);
        }

        var observers = section.Get(Observers)?.Value;
        var isIdle = section.Get(Idle)?.Value ?? false;
        var originals = section.Get(TwinOf)?.Value;
        var prefill = section.Get(PrefillField)?.Value ?? 0;
        CheckBrokers(section, replication, placement, observers);
        var names = section.Reading.Places?.BrokerWords;
        if (minInsync > replication)
        {
            CheckMinimum(section, section.Reading.KafkaVersion, replication.Value);
        }

        var settings = section.Get(Settings);
        if (settings is not null)
        {
            TopicSettings.Check(settings, section.KeyOf(Settings), section.Reading.KafkaVersion, section.Reading.Problems);
        }

        if (partitions is null || replication is null || minInsync is null)
        {
            return null;
        }

        var topic = new TopicLayout("", partitions.Value, replication.Value, minInsync.Value)
        {
            Placement = placement is null ? null : Names(placement, names),
            Observers = observers is null ? [] : Names(observers, names),
            IsIdle = isIdle,
            PrefillBytes = prefill,
            TwinOf = originals?.Select(original => original.Value).ToArray() ?? [],
        };
        return settings is null ? topic : topic with { Settings = settings.Value };
    }

    private static ListReader<IReadOnlyList<Placed<string>>> Rows(string expected) => new(expected, new ReplicasReader());

    private static IReadOnlyList<IReadOnlyList<string>> Names(IReadOnlyList<Placed<IReadOnlyList<Placed<string>>>> rows, IReadOnlyDictionary<string, string>? names) =>
        [.. rows.Select(row => (IReadOnlyList<string>)[.. row.Value.Select(broker => names?.GetValueOrDefault(broker.Value) ?? broker.Value)])];

    // Where the version is not known, the latest is meant.
    private static void CheckMinimum(Section section, string? version, int replication)
    {
        var kafka = version is null ? "Kafka" : ProjectVersion.Name(NodeKind.Kafka, version);
        if (version is null || VersionRule.MinimumWithinReplicas.Holds(version))
        {
            section.Warn(MinInsync, $"above replication, which is {replication}; {kafka} counts it as {replication}, so that the loss of any replica stops acks=all");
        }
        else
        {
            section.Error(MinInsync, $"above replication, which is {replication}; in {kafka} no acks=all record could ever be written");
        }
    }

    private static void Need(Section section, Field<int> field)
    {
        if (!section.Has(field))
        {
            section.Error(field, $"missing; expected {field.Reader.Expected}, or a placement that it follows from");
        }
    }

    // The number that a placement shows; one that is given beside it must be the same.
    private static int? Followed(Section section, Field<int> field, int? given, int? shown, string what)
    {
        if (given is not null && shown is not null && given != shown)
        {
            section.Error(field, $"the placement has {shown} {what}; leave this out, or make them agree");
        }

        return shown ?? given;
    }

    private static bool RowsAgree(Section section, IReadOnlyList<Placed<IReadOnlyList<Placed<string>>>> rows)
    {
        // A row with a repeated name is reported already, and shorter only for that.
        var lengths = rows.Select(row => row.Node is YamlList list ? list.Items.Count : 1).ToList();
        for (var place = 1; place < rows.Count; place++)
        {
            if (lengths[place] != lengths[0])
            {
                section.Reading.Problems.Error(
                    rows[place].At,
                    string.Create(null, $"{section.KeyOf(Placement)}[{place}]"),
                    $"has {lengths[place]} brokers, and the first row has {lengths[0]}; every partition of a topic has as many replicas");
            }
        }

        return rows.Count > 0 && lengths.TrueForAll(length => length == lengths[0]);
    }

    private static void CheckBrokers(Section section, int? replication, IReadOnlyList<Placed<IReadOnlyList<Placed<string>>>>? placement, IReadOnlyList<Placed<IReadOnlyList<Placed<string>>>>? observers)
    {
        if (observers is not null && observers.Count != placement?.Count)
        {
            section.Error(Observers, $"has {observers.Count} rows, and the placement {placement?.Count ?? 0}; give one for each partition");
        }

        if (section.Reading.Places is not { Complete: true } places || (section.Reading.OnlyPlanned && places.Nodes.Count == 0))
        {
            return;
        }

        var brokers = places.Brokers.Select(broker => broker.Name).ToList();
        if (replication > brokers.Count && section.Has(Replication))
        {
            section.Error(Replication, $"more replicas than brokers; the zones hold {brokers.Count}");
        }

        foreach (var (field, rows) in new[] { (Placement, placement), (Observers, observers) })
        {
            foreach (var (broker, place) in (rows ?? []).SelectMany((row, place) => row.Value.Select(broker => (broker, place))).Where(one => !places.BrokerWords.ContainsKey(one.broker.Value)))
            {
                section.Reading.Problems.Error(broker.At, string.Create(null, $"{section.KeyOf(field)}[{place}]"), "unknown broker", broker.Value, brokers);
            }
        }
    }
}

using KafkaChaos.Model;
using KafkaChaos.Scenarios;

namespace KafkaChaos.Importing;

/// <summary>Reads Strimzi's <c>Kafka</c>, <c>KafkaNodePool</c> and <c>KafkaTopic</c>.</summary>
internal static class StrimziReader
{
    private const string ClusterLabel = "strimzi.io/cluster";

    public static IEnumerable<FoundCluster> Read(IReadOnlyList<Resource> resources, PodZones zones, HashSet<Resource> used)
    {
        foreach (var kafka in resources.Where(resource => resource.Kind == "Kafka"))
        {
            var own = resources.Where(resource => resource.Label(ClusterLabel) == kafka.Name && resource.IsNear(kafka)).ToList();
            var (pools, topics) = (own.FindAll(resource => resource.Kind == "KafkaNodePool"), own.FindAll(resource => resource.Kind == "KafkaTopic"));
            used.UnionWith([kafka, .. pools, .. topics]);
            yield return Describe(kafka, pools, topics, zones);
        }
    }

    private static FoundCluster Describe(Resource resource, List<Resource> pools, IReadOnlyList<Resource> topics, PodZones zones)
    {
        var (kafka, zooKeeper) = (resource.Spec.At("kafka"), resource.Spec.At("zookeeper"));
        var image = kafka.TextAt("image");
        var cluster = new FoundCluster(resource.Name)
        {
            Deployment = new() { Operator = Deployment.Strimzi },
            Facts = [.. FactsOf(resource, pools, topics)],
            KafkaSettings = kafka.At("config").Values(),
            ZooKeeperSettings = zooKeeper.At("config").Values(),
            Kafka = ReleaseNames.Kafka(kafka.TextAt("version") ?? (image?.Contains("kafka-", StringComparison.Ordinal) == true ? image[image.LastIndexOf("kafka-", StringComparison.Ordinal)..] : null)),
            HasRacks = kafka.At("rack") is not null,
        };
        if (kafka.At("config") is YamlScalar)
        {
            cluster.Doubt(Part.Kafka, $"The config of {resource.Name} is an expression, so Kafka's defaults are assumed.");
        }

        var hasZooKeeper = zooKeeper is not null && resource.Annotation("strimzi.io/kraft") != "enabled";
        cluster.IsKRaft = !hasZooKeeper;
        cluster.Implied = StrimziSecurity.Of(kafka, cluster.IsKRaft);
        var pods = new StrimziPods(resource, zones);
        foreach (var pool in pools)
        {
            var roles = string.Join(',', pool.Spec.At("roles").Items().Select(role => role.Text()));
            if (hasZooKeeper && PropertiesReader.RoleOf(roles) == NodeRole.Controller)
            {
                cluster.Doubt(Part.Zones, $"The controllers of {pool.Name} are left out: the cluster is migrating, and is read as it was on ZooKeeper.");
                AddVolumes(cluster, pool.Name, NodeRole.Controller, pool.Spec.CountAt("replicas") == 0 ? 0 : 1, pool.Spec);
                continue;
            }

            var role = hasZooKeeper ? NodeRole.Broker : PropertiesReader.RoleOf(roles);
            Add(cluster, $"{resource.Name}-{pool.Name}", role, pool.Spec, pods.OfPool(pool));
            NamePods(cluster, $"{resource.Name}-{pool.Name}", pool, pools);
            cluster.Add(pods.Doubts(pool));
        }

        // With pools or KRaft, old operators still demand these numbers, and ignore them.
        cluster.Ineffective.Add(mention =>
            mention.At is { Name: "replicas", Parents: ["Kafka", var name, "spec", var part] }
            && name == resource.Name && (part == "kafka" ? pools.Count > 0 : !hasZooKeeper));
        if (pools.Count == 0)
        {
            Add(cluster, $"{resource.Name}-kafka", hasZooKeeper ? NodeRole.Broker : NodeRole.Combined, kafka, pods.OfPart("kafka"));
        }

        if (hasZooKeeper)
        {
            Add(cluster, $"{resource.Name}-zookeeper", NodeRole.Voter, zooKeeper, pods.OfPart("zookeeper"));
            cluster.EquipZooKeepers(ZooKeeperResources.OfStrimzi(zooKeeper));
            cluster.Add(Vendor.Strimzi.Fill(cluster.ZooKeeperSettings));
            ZooKeeperStart.OfValues(zooKeeper).AddTo(cluster);
        }

        cluster.Topics.AddRange(topics.Select(topic => FoundTopic.Of(
            topic.Spec.TextAt("topicName") ?? topic.Name, topic.Spec.TextAt("partitions"), topic.Spec.TextAt("replicas"), topic.Spec.At("config").Values())));
        cluster.Add(new ImageName(image ?? "").Offer(Part.Kafka));
        SayWhatRacksAre(cluster, kafka);
        return cluster;
    }

    // A pod's name ends with its node id, which is unique over all pools. A new cluster counts them by the pools' names.
    private static void NamePods(FoundCluster cluster, string name, Resource pool, IEnumerable<Resource> pools)
    {
        var ids = pool.Node.At("status", "nodeIds").Items().Select(id => id.Text()).ToList();
        var asked = Numbers.Count(pool.Annotation("strimzi.io/next-node-ids")?.Split(',', '-', ']')[0].Trim('[', ' '));
        var first = asked ?? pools
            .Where(other => other.Annotation("strimzi.io/next-node-ids") is null && string.CompareOrdinal(other.Name, pool.Name) < 0)
            .Sum(other => other.Spec.CountAt("replicas") ?? 0);
        var start = cluster.Nodes.FindLastIndex(node => node.Name == $"{name}-0");
        for (var index = 0; start >= 0 && start + index < cluster.Nodes.Count; index++)
        {
            var id = ids.ElementAtOrDefault(index) ?? $"{first + index}";
            cluster.Nodes[start + index] = cluster.Nodes[start + index] with { KnownAs = $"{name}-{id}" };
        }
    }

    private static void Add(FoundCluster cluster, string name, NodeRole role, YamlNode? spec, PodPlacement placement)
    {
        if (role != NodeRole.Voter && spec.At("replicas") is null)
        {
            cluster.DoubtCount(role, $"The number of nodes of {name} is not in the files. Node pools are resources of their own (KafkaNodePool); give them, too.");
        }

        var count = KubernetesReader.CountOf(cluster, name, role, spec.At("replicas"));
        KubernetesReader.Add(cluster, name, role, count, placement);
        AddVolumes(cluster, name, role, count, spec);
    }

    private static IEnumerable<StatedSetting> FactsOf(
        Resource kafka, List<Resource> pools, IReadOnlyList<Resource> topics)
    {
        var spec = kafka.Spec.At("kafka");
        var hasPools = kafka.Annotation("strimzi.io/node-pools") == "enabled";
        var versions = pools.Concat(topics).Prepend(kafka).Select(resource => resource.Node.At("apiVersion"));
        var volumes = pools.Select(pool => pool.Spec).Append(spec)
            .SelectMany(owner => owner.At("storage", "volumes").Items().Append(owner.At("storage")));

        // The annotation says enabled as soon as somebody asks for the end of a migration, or by mistake.
        var wish = kafka.Annotation("strimzi.io/kraft");
        var mayHaveZooKeeper =
            kafka.Spec.At("zookeeper") is not null && kafka.Node.TextAt("status", "kafkaMetadataState") != "KRaft";
        var isMigrating = wish is "migration" or "rollback" || (wish == "enabled" && mayHaveZooKeeper);
        (string Name, string? Value, YamlNode? Node)[] facts =
        [
            (FactNames.Migrating, wish, isMigrating ? kafka.Node.At("metadata") : null),
            (FactNames.NodePools, hasPools ? "enabled" : "disabled", kafka.Node.At("metadata")),
            (FactNames.MetadataVersion, spec.TextAt("metadataVersion"), spec.At("metadataVersion")),
            (FactNames.Image, null, spec.At("image")),
            .. versions.Select(version => (FactNames.ApiVersion, version.Text()?.Split('/')[^1], version)),
            .. volumes.Select(volume => (FactNames.StorageOverrides, (string?)null, volume.At("overrides"))),
        ];
        return from fact in facts
               where fact.Node is not null && StatedSettingReader.IsValue(fact.Value ?? "")
               group PlaceOf(fact.Node!) by (fact.Name, fact.Value) into same
               select new StatedSetting(same.Key.Name, same.Key.Value, Assignment.Places(same));
    }

    private static string PlaceOf(YamlNode node) => $"{Path.GetFileName(node.At.File)}:{node.At.Line}";

    private static void AddVolumes(FoundCluster cluster, string name, NodeRole role, int count, YamlNode? spec)
    {
        var types = spec.At("storage", "volumes").Items().Append(spec.At("storage")).Select(volume => volume.At("type"));
        foreach (var type in types.OfType<YamlNode>())
        {
            var mount = new Mount("/data", type.Text() == "ephemeral" ? Medium.Ephemeral : Medium.Lasting, type.At);
            cluster.AddPods(new(name, role) { Copies = count }, new([mount], type.At), mount.Target);
        }
    }

    private static void SayWhatRacksAre(FoundCluster cluster, YamlNode? kafka)
    {
        if (kafka.TextAt("rack", "topologyKey") is { } key)
        {
            cluster.HasRacks = PodZones.IsZone(key);
            var text = cluster.HasRacks
                ? "Each broker has the zone of its machine as its rack."
                : $"Racks are not zones here but {key}. Replicas are spread over these, and may still be in one zone.";
            cluster.Add(new Remark(Part.Kafka, text) { IsDetail = cluster.HasRacks });
        }
    }
}

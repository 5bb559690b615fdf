using Confluent.Kafka;
using Confluent.Kafka.Admin;
using KafkaChaos.Clusters;
using KafkaChaos.Model;

namespace KafkaChaos.Workloads;

/// <summary>The rights that the clients of a load need, and no others: one that is missing shows as it would in a real cluster.</summary>
internal static class LoadRights
{
    // Kafka's own number, for which the client has no name.
    private const ResourceType TransactionalId = (ResourceType)5;

    /// <param name="cluster">Does nothing where its clients need none.</param>
    /// <param name="load">Null where a test has its own clients.</param>
    /// <exception cref="EnvironmentException">The cluster refused them.</exception>
    public static async Task GrantAsync(ICluster cluster, Load? load)
    {
        if (load is null || cluster is not { Topology.Security.Acls: true, Access.Load: { } login })
        {
            return;
        }

        try
        {
            // To give a right twice is no mistake.
            await SetupRequest.AskAsync(cluster.Access, (admin, _) => admin.CreateAclsAsync(Of(load, cluster.Topology, login.Principal), new CreateAclsOptions { RequestTimeout = SetupRequest.Patience }));
        }
        catch (KafkaException refused)
        {
            throw new EnvironmentException("The brokers refused to create the ACLs of the clients.", cluster.Bootstrap, refused.Error.Reason, "an answer from the controller", "see the brokers' logs in the run folder", refused);
        }
    }

    /// <param name="load">Of all clients.</param>
    /// <param name="topology">Has the topics.</param>
    /// <param name="principal">Who they are.</param>
    internal static IReadOnlyList<AclBinding> Of(Load load, Topology topology, string principal)
    {
        var topics = topology.Topics.Select(topic => topic.Name).ToList();
        return
        [
            .. topics.Where(topic => load.Producers.Any(producer => producer.Writes(topic))).Select(topic => Right(ResourceType.Topic, topic, AclOperation.Write)),
            .. topics.Where(topic => load.Consumers.Any(consumer => consumer.Reads(topic))).Select(topic => Right(ResourceType.Topic, topic, AclOperation.Read)),
            .. load.Producers.Where(producer => producer.TransactionRecords > 0).Select(producer => Right(TransactionalId, producer.Name, AclOperation.Write)),
            .. load.Consumers.Select(consumer => consumer.Group).OfType<string>().Distinct().Select(group => Right(ResourceType.Group, group, AclOperation.Read)),
            // In no group, the client looks for the coordinator of one with its own name all the same.
            .. load.Consumers.Where(consumer => consumer.Group is null).SelectMany(ConsumerWorkload.Members).Select(member => Right(ResourceType.Group, member, AclOperation.Describe)),
        ];

        AclBinding Right(ResourceType type, string name, AclOperation operation) => new()
        {
            Pattern = new ResourcePattern { Type = type, Name = name, ResourcePatternType = ResourcePatternType.Literal },
            Entry = new AccessControlEntry { Principal = principal, Host = "*", Operation = operation, PermissionType = AclPermissionType.Allow },
        };
    }
}

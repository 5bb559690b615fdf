using Confluent.Kafka;
using Confluent.Kafka.Admin;
using KafkaChaos.Clusters;
using KafkaChaos.Histories;
using KafkaChaos.Model;
using KafkaChaos.Workloads;

namespace KafkaChaos.Extensions.Survey;

/// <summary>Does a round of everyday work on Kafka, with librdkafka and with the first release's Java client at once.</summary>
internal sealed class KafkaWork(ICluster cluster, Func<ClientLaunch, JavaWork> createJava) : IAsyncDisposable
{
    private const string Groups = "groups";
    private const string Transactions = "transactions";

    private readonly Release _first = cluster.Topology.Releases.First(release => release.Kind == NodeKind.Kafka);
    private readonly BrokerAbilities _abilities = new(cluster);
    private readonly LastingGroups _lasting = new();
    private JavaWork? _java;
    private bool _hasLastingTopic;

    private static string Librdkafka => $"librdkafka {Library.VersionString}";

    /// <param name="all">Gets the answers.</param>
    /// <param name="number">Of the round.</param>
    /// <param name="running">The brokers that run, by the time of their start.</param>
    public async Task WorkAsync(WorkPart all, int number, IReadOnlyList<INode> running)
    {
        var own = all with { Client = Librdkafka };
        var java = all with { Client = $"Kafka's Java client {_first.QualifiedVersion}" };
        var access = cluster.Access with { Bootstrap = string.Join(',', running.Select(broker => broker.Endpoint)) };
        await StartJavaAsync(java);

        // Two brokers from before and the newest make every pair of old and new.
        List<INode> brokers = [.. running.SkipLast(1).Take(2), running[^1]];
        using var admin = new AdminClientBuilder(new AdminClientConfig().To(access)).SetLogHandler((_, _) => { }).Build();
        var round = new KafkaRound(number, access, brokers, admin, all.Timeout) { Codecs = await _abilities.CodecsAsync(running, own, java) };
        if (await OwnThread.GetAsync(() => Prepare(round, own with { Name = "topics" }, running.Count)) is not var (offsets, transactions))
        {
            java.Skip("all requests", "the round could not begin");
            return;
        }

        await (number > 1 ? CheckLastingAsync() : Task.CompletedTask);
        var (ofOwn, ofJava) = (new WorkIds("librdkafka", offsets, transactions), new WorkIds("java", offsets, transactions));
        foreach (var client in new[] { own, java })
        {
            SkipIfNone(client with { Name = Groups }, ofOwn.Groups.Count);
            SkipIfNone(client with { Name = Transactions }, ofOwn.Transactions.Count);
        }

        await Task.WhenAll(WorkWithLibrdkafkaAsync(round, own, ofOwn), _java?.WorkAsync(java, number, OrderOf(round, ofJava)) ?? Task.CompletedTask);
        var hasSucceeded = all.Answers.All(answer => answer.Part is not (Groups or null) || answer.Outcome is WorkOutcome.Answered or WorkOutcome.Skipped);
        var used = ofOwn.Groups.Concat(_java is null ? [] : ofJava.Groups).Select(group => group.Id);
        _lasting.Add(_abilities.KeepsOffsets ? used : [], number, hasSucceeded);
        await (number == 1 ? CheckLastingAsync() : Task.CompletedTask);

        Task CheckLastingAsync() => OwnThread.RunAsync(() => _lasting.Check(round, own with { Name = "lasting groups" }, offsets));
    }

    public ValueTask DisposeAsync() => _java?.DisposeAsync() ?? ValueTask.CompletedTask;

    private static void SkipIfNone(WorkPart part, int coordinators)
    {
        if (coordinators == 0)
        {
            part.Skip(part.Name!, "no coordinator has enough replicas");
        }
    }

    private static Task WorkWithLibrdkafkaAsync(KafkaRound round, WorkPart own, WorkIds ids) => Task.WhenAll(
    [
        .. ids.Groups.Select(group =>
            OwnThread.RunAsync(() => new CoordinatedWork(round, own with { Name = Groups, Via = group.Coordinator.Name }).Rebalance(group.Id))),
        OwnThread.RunAsync(() => UseNewTopic(round, own with { Name = "topics" }, ids)),
    ]);

    private static void UseNewTopic(KafkaRound round, WorkPart part, WorkIds ids)
    {
        var brokers = round.Brokers.Select(broker => broker.Node.Id).ToList();
        var replicas = brokers.Index().ToDictionary(leader => leader.Index, leader => brokers[leader.Index..].Concat(brokers[..leader.Index]).ToList());
        var topic = new TopicSpecification { Name = round.Topic, NumPartitions = brokers.Count, ReplicasAssignments = replicas };
        if (!part.Order("the creation of a topic", () => round.Create(part, topic)))
        {
            return;
        }

        new RecordWork(round, part with { Name = "offsets by time" }).FindOffsets();
        Task.WhenAll(
        [
            .. ids.Transactions.Select(writer => OwnThread.RunAsync(() =>
                new CoordinatedWork(round, part with { Name = Transactions, Via = writer.Coordinator.Name }).Transact(writer.Id, writer.Group))),
            OwnThread.RunAsync(new RecordWork(round, part with { Name = "records" }).WriteAndRead),
        ]).GetAwaiter().GetResult();
        var options = new DeleteTopicsOptions { RequestTimeout = round.Timeout, OperationTimeout = round.Timeout };
        part.Order("the deletion of a topic", () => round.Admin.DeleteTopicsAsync([round.Topic], options).GetAwaiter().GetResult());
    }

    private async Task StartJavaAsync(WorkPart java)
    {
        if (cluster.Topology.Security is { Encrypts: true } && !VersionRule.PemCertificates.Holds(_first.QualifiedVersion))
        {
            java.Skip("all requests", "it can't read the run's certificates");
            return;
        }

        var files = new Dictionary<string, string> { [ClientLaunches.PropertiesFile] = JavaLogin.Text(cluster.Access.Security) };
        _java ??= createJava(JavaWork.LaunchOf("KafkaWork", _first, files));
        await _java.StartAsync(java.Token);
    }

    /// <returns>Null if the cluster is in no state for a round.</returns>
    private (Coordinators Offsets, Coordinators Transactions)? Prepare(KafkaRound round, WorkPart part, int running)
    {
        var (offsets, transactions) = (Coordinators.None, Coordinators.None);
        var isReady = part.Await("the list of brokers", "those that run", () =>
                round.Admin.GetMetadata(round.Timeout).Brokers.Count is var listed && listed == running ? "those that run" : $"{listed}")
            && (_hasLastingTopic || (_hasLastingTopic = part.Order("the creation of a topic", () => CreateLasting(round, part))))
            && part.Order("a preferred election of coordinators", () =>
            {
                offsets = Coordinators.Find(round, part, InternalTopics.Offsets);
                transactions = _abilities.HasTransactions ? Coordinators.Find(round, part, InternalTopics.Transactions) : Coordinators.None;
            });
        if (isReady && round.Number == 1)
        {
            // No later round asks this, so a refusal only means that no compaction will be seen.
            (part with { Answers = [] }).Order("compaction", () => LastingGroups.HastenCompaction(round));
        }

        return isReady ? (offsets, transactions) : null;
    }

    // Kafka creates its own topics when a client first looks for a coordinator.
    private void CreateLasting(KafkaRound round, WorkPart part)
    {
        using var producer = _abilities.HasTransactions ? round.Producer(new() { TransactionalId = KafkaRound.LastingTopic }) : null;
        using var consumer = round.Consumer(KafkaRound.LastingTopic);
        round.Create(part, new() { Name = KafkaRound.LastingTopic, NumPartitions = KafkaRound.LastingPartitions, ReplicationFactor = (short)round.Brokers.Count });
        consumer.Committed([new(KafkaRound.LastingTopic, 0)], round.Timeout);
        producer?.InitTransactions(round.Timeout);
    }

    private Dictionary<string, IEnumerable<string>> OrderOf(KafkaRound round, WorkIds ids)
    {
        // The round removes its setting again, which must not be one of the team's.
        var topics = cluster.Topology.Topics.Concat(cluster.Topology.Rehearsal?.SampleTopics ?? [])
            .Where(topic => !topic.Settings.ContainsKey("file.delete.delay.ms"));
        var hasConsumerProtocol = cluster.Topology.IsKRaft && VersionRule.ConsumerProtocol.Holds(_first.QualifiedVersion);
        return new()
        {
            ["bootstrap"] = [round.Access.Bootstrap],
            ["brokers"] = round.Brokers.Select(broker => $"{broker.Node.Id}"),
            ["codecs"] = round.Codecs,
            ["lasting"] = [KafkaRound.LastingTopic],
            ["topics"] = [KafkaRound.LastingTopic, .. topics.Select(topic => topic.Name)],
            ["settings"] = KafkaRound.TopicSettings.Select(setting => $"{setting.Key}={setting.Value}"),
            ["groups"] = ids.Groups.Select(group => $"{group.Id} {group.Coordinator.Name}"),
            ["transactions"] = ids.Transactions.Select(writer => $"{writer.Id} {writer.Group} {writer.Coordinator.Name}"),
            ["consumerProtocol"] = [$"{hasConsumerProtocol}"],
        };
    }

    /// <summary>A client's groups and transactional ids, one for each coordinator.</summary>
    private sealed class WorkIds(string client, Coordinators offsets, Coordinators transactions)
    {
        public List<(string Id, INode Coordinator)> Groups { get; } = offsets.Choose($"{KafkaRound.LastingTopic}-{client}-group");

        /// <summary>The offsets of a transaction go to another broker than its own coordinator, if there is one.</summary>
        public List<(string Id, string Group, INode Coordinator)> Transactions { get; } =
        [
            .. from writer in transactions.Choose($"{KafkaRound.LastingTopic}-{client}-writer")
               let groups = offsets.Choose($"{writer.Id}-input").OrderBy(input => input.Coordinator.Node.Id).ToList()
               where groups.Count > 0
               let next = groups.FirstOrDefault(input => input.Coordinator.Node.Id > writer.Coordinator.Node.Id, groups[0])
               select (writer.Id, next.Id, writer.Coordinator),
        ];
    }
}

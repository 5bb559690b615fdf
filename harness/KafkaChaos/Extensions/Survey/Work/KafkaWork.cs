using Confluent.Kafka;
using KafkaChaos.Clusters;
using KafkaChaos.Histories;
using KafkaChaos.Model;
using KafkaChaos.Workloads;

namespace KafkaChaos.Extensions.Survey;

/// <summary>Does a round of everyday work on Kafka, with librdkafka and the first release's Java client at once.</summary>
internal sealed class KafkaWork(ICluster cluster, Func<ClientLaunch, JavaWork> createJava) : IAsyncDisposable
{
    private readonly Release _first = cluster.Topology.Releases.First(release => release.Kind == NodeKind.Kafka);
    private readonly BrokerAbilities _abilities = new(cluster);
    private readonly LastingGroups _lasting = new();
    private JavaWork? _java;
    private bool _hasLastingTopic;
    private bool _hasAllTopics;

    private bool HasTransactions => _abilities.WhyNoTransactions is null;

    /// <param name="all">Gets the answers.</param>
    /// <param name="number">Of the round.</param>
    /// <param name="running">The brokers that run, by the time of their start.</param>
    /// <param name="migration">How far one has come.</param>
    public async Task WorkAsync(WorkPart all, int number, IReadOnlyList<INode> running, WorkMigration migration)
    {
        var own = all with { Client = $"librdkafka {Library.VersionString}" };
        var java = all with { Client = $"Kafka's Java client {_first.QualifiedVersion}" };
        await StartJavaAsync(java);

        var access = cluster.Access with { Bootstrap = string.Join(',', running.Select(broker => broker.Endpoint)) };
        using var admin = new AdminClientBuilder(new AdminClientConfig().To(access)).SetLogHandler((_, _) => { }).Build();
        using var committed = new GroupOffsets(access);
        var round = new KafkaRound(number, access, running, admin, all.Timeout)
        {
            KindsOfRecords = await _abilities.KindsOfRecordsAsync(running, own, java),
            SessionMilliseconds = _abilities.SessionMilliseconds,
            Migration = migration,
            Offsets = committed,
        };
        var setup = own with { Name = LibrdkafkaWork.Topics };
        if (await OwnThread.GetAsync(() => Prepare(round, setup)) is var (offsets, transactions))
        {
            await WorkAsync(round, own, java, offsets, transactions);
        }
        else
        {
            java.SkipAll("the round could not begin");
        }
    }

    public ValueTask DisposeAsync() => _java?.DisposeAsync() ?? ValueTask.CompletedTask;

    private static void SkipIfNone(int coordinators, string part, string? why, params IEnumerable<WorkPart> clients)
    {
        foreach (var client in clients.Where(_ => coordinators == 0))
        {
            (client with { Name = part }).Skip(part, why ?? "no coordinator has enough replicas");
        }
    }

    private async Task WorkAsync(KafkaRound round, WorkPart own, WorkPart java, CoordinatorMap offsets, CoordinatorMap transactions)
    {
        var (ofOwn, ofJava) = (new WorkIds("librdkafka", offsets, transactions), new WorkIds("java", offsets, transactions));
        SkipIfNone(ofOwn.Groups.Count, LibrdkafkaWork.Groups, why: null, own, java);
        SkipIfNone(ofOwn.Writers.Count, LibrdkafkaWork.Transactions, _abilities.WhyNoTransactions, own, java);

        // The first round has no earlier groups, so its own give the answer that later rounds must get.
        await (round.Number > 1 ? CheckLastingAsync() : Task.CompletedTask);
        await Task.WhenAll(
            new LibrdkafkaWork(round, own, ofOwn).RunAsync(),
            _java?.WorkAsync(java, round.Number, OrderOf(round, ofJava)) ?? Task.CompletedTask);
        var hasSucceeded = own.Answers.Where(answer => answer.Part is LibrdkafkaWork.Groups or null)
            .All(answer => answer.Outcome is WorkOutcome.Answered or WorkOutcome.Skipped);
        var used = ofOwn.Groups.Concat(_java is null ? [] : ofJava.Groups).Select(group => group.Id);
        _lasting.Add(_abilities.KeepsOffsets ? used : [], round.Number, hasSucceeded);
        await (round.Number == 1 ? CheckLastingAsync() : Task.CompletedTask);

        Task CheckLastingAsync() => OwnThread.RunAsync(() => _lasting.Check(round, own with { Name = "lasting groups" }, offsets));
    }

    private async Task StartJavaAsync(WorkPart java)
    {
        if (cluster.Topology.Security is { Encrypts: true } && !VersionRule.PemCertificates.Holds(_first.QualifiedVersion))
        {
            java.SkipAll("it can't read the run's certificates");
            return;
        }

        const string File = ClientLaunches.PropertiesFile;
        _java ??= createJava(JavaWork.LaunchOf(_first, ["KafkaWork", File], File, JavaLogin.Text(cluster.Access.Security)));
        await _java.StartAsync(java.Token);
    }

    /// <returns>Null if the cluster is in no state for a round.</returns>
    private (CoordinatorMap Offsets, CoordinatorMap Transactions)? Prepare(KafkaRound round, WorkPart part)
    {
        (CoordinatorMap, CoordinatorMap)? found = null;
        part.Order("the setup of the round's topic and coordinators", () =>
        {
            // A broker that has died stays in the list until its session ends.
            part.Until($"{round.Running.Count} brokers", () => $"{round.Admin.GetMetadata(round.Timeout).Brokers.Count} brokers");
            if (!_hasAllTopics)
            {
                CreateTopics(round, part);
                _hasAllTopics = true;
            }

            found = (
                CoordinatorMap.Find(round, part, InternalTopics.Offsets),
                HasTransactions ? CoordinatorMap.Find(round, part, InternalTopics.Transactions) : CoordinatorMap.None);
        });
        return found;
    }

    // Kafka creates its own topics when a client first looks for a coordinator. If that one is still loading, all of
    // this is repeated.
    private void CreateTopics(KafkaRound round, WorkPart part)
    {
        const string Name = KafkaRound.LastingTopic;
        using var producer = HasTransactions ? round.Producer(new() { TransactionalId = Name }) : null;
        using var consumer = round.Consumer(Name);
        if (!_hasLastingTopic)
        {
            var replicas = (short)round.Brokers.Count;
            round.Create(part, new() { Name = Name, NumPartitions = KafkaRound.LastingPartitions, ReplicationFactor = replicas });
            _hasLastingTopic = true;
        }

        consumer.Committed([new(Name, 0)], round.Timeout);
        producer?.InitTransactions(round.Timeout);

        // After a refusal, the result says that no compaction was seen.
        (part with { Answers = [] }).Order("compaction", () => LastingGroups.HastenCompaction(round));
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
            ["leaders"] = round.Leaders.Select(broker => $"{broker.Node.Id}"),
            ["records"] = round.KindsOfRecords,
            ["session"] = [$"{round.SessionMilliseconds}"],
            ["transactionTimeout"] = [$"{(int)KafkaRound.TransactionTimeout.TotalMilliseconds}"],
            ["lasting"] = [KafkaRound.LastingTopic],
            ["topics"] = [KafkaRound.LastingTopic, .. topics.Select(topic => topic.Name)],
            ["settings"] = KafkaRound.TopicSettings.Select(setting => $"{setting.Key}={setting.Value}"),
            ["groups"] = ids.Groups.Select(group => $"{group.Id} {group.Coordinator.Name}"),
            ["transactions"] = ids.Writers.Select(writer => $"{writer.Id} {writer.Group} {writer.Coordinator.Name}"),
            ["migration"] = [$"{round.Migration}"],
            ["consumerProtocol"] = [$"{hasConsumerProtocol}"],
        };
    }
}

using KafkaChaos.Checking;
using KafkaChaos.Model;
using KafkaChaos.Scenarios;
using KafkaChaos.Tests.Outages;
using NUnit.Framework;

namespace KafkaChaos.Tests.Testing;

internal sealed class TwinTests
{
    /// <summary>The run of the cluster test of twins: site east loses power, and later the witness is killed.</summary>
    public static Task<RecordedRun> ReadSessionAsync() => StoredOutages.ReadFileAsync(
        Path.Combine(Repository.Root, "tests", "KafkaChaos.Tests", "Testing", "session-with-twins", "history.jsonl.gz"));

    [Test]
    public void Of_TopicsOfOneKind_ShareATwinThatKeepsItsRecords()
    {
        var brief = new Dictionary<string, string> { ["retention.ms"] = "1", ["flush.messages"] = "1" };
        TopicLayout[] topics = [new("a", 50, 3, 2), new("b", 1, 3, 2), new("c", 2, 3, 3) { Settings = brief }];

        var twins = TwinTopics.Of(topics, brokers: 5);

        Assert.That(twins.Select(twin => (twin.Name, twin.Partitions, twin.MinInsyncReplicas)), Is.EqualTo(
            [("kafkachaos-twin-of-c", 2, 3), ("kafkachaos-twin-of-a-etc", 10, 2)]));
        Assert.That(twins[0].Settings.Keys, Is.EqualTo(["flush.messages"]));
    }

    // Kafka takes a period and an underscore for the same letter.
    [TestCase("a.b", "a_b", 1)]
    [TestCase("a.b", "a_b-etc", 2)]
    [TestCase("a", "a-etc", 2)]
    public void Of_NamesThatKafkaTakesForTheSame_GetTwinsThatDiffer(string first, string second, int ofFirstKind)
    {
        TopicLayout[] firstKind = [new(first, 1, 3, 2), new("other", 1, 3, 2)];

        var twins = TwinTopics.Of([.. firstKind.Take(ofFirstKind), new(second, 1, 2, 1)], brokers: 3);

        Assert.That(twins.ConvertAll(twin => twin.Name.Replace('.', '_')), Has.Count.EqualTo(2).And.Unique);
    }

    [Test]
    public void Of_TooManyKinds_KeepsTheWeakest()
    {
        var topics = Enumerable.Range(3, 10).Select(replicas => new TopicLayout($"t{replicas}", 1, replicas, 2));

        var twins = TwinTopics.Of([.. topics, new("single", 1, 1, 1)], brokers: 12);

        Assert.That(twins, Has.Count.EqualTo(TwinTopics.MaxTwins));
        Assert.That(twins[0].TwinOf, Is.EqualTo(["single"]));
    }

    [Test]
    public void ChooseReplicas_FewerPartitions_CoversEachSetOfBrokersFirst() => Assert.That(
        TwinTopics.ChooseReplicas<int>([[1, 2], [1, 2], [2, 1], [1, 3]], partitions: 3),
        Is.EqualTo((int[][])[[1, 2], [1, 3], [2, 1]]));

    [TestCase("two-sites-and-a-witness", 4, 2)]
    [TestCase("three-zones", 3, 2)]
    public void LoadTopic_OfATestLayout_SurvivesWhatItsTopicsDo(string layout, int replicas, int minimum)
    {
        var draft = ScenarioDraft.Read(TestLayout.Named(layout).File, LoadTopic.NoWeakerThanTheLayouts);

        var own = draft.With([]).Required.Topology.Topics.Single(topic => topic.Name == SessionLoad.Topic);

        Assert.That((own.Replication, own.MinInsyncReplicas), Is.EqualTo((replicas, minimum)));
    }

    [Test]
    public async Task PredictedDamage_NamesTheUsersTopics_AndFailsOnlyByItsLostRecords()
    {
        var run = (await ReadSessionAsync()).Judge();

        Assert.That(run.Verdict, Is.EqualTo(Verdict.Failed), $"{run}");
        Assert.That(Judge.Of(run.Trial!.AllowingLosses()).Verdict, Is.EqualTo(Verdict.Passed));
        Assert.That(run.Outage, Does.Contain("The same holds for scratch and orders. scratch would have lost"));
        Assert.That(run, !Proves.ProducersContinued & !Proves.NoRecordLost & !Proves.NoDamage & Proves.QuorumSurvived);
    }
}

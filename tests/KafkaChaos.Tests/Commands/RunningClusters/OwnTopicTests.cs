using System.Text;
using KafkaChaos.Clusters;
using KafkaChaos.Histories;
using KafkaChaos.Importing;
using KafkaChaos.Tool;
using NUnit.Framework;

namespace KafkaChaos.Tests.Commands;

/// <summary>A topic is removed only if the cluster shows that a run made it.</summary>
public sealed class OwnTopicTests : HealingFixture
{
    private const string Claim = """
        {"run":"0badcafe","machine":"ci","folder":"/runs/1","since":"2027-01-05T14:00:00+00:00","nodes":{"k1":1}}
        """;

    [Test]
    public async Task LeftTopics_AmongThoseOfATeam_AreOnlyThoseThatARunMade()
    {
        var load = Encoding.ASCII.GetString(RecordValue.Write("producer-1", 0, 100));
        Add(ClusterClaim.Topic, Claim);
        Add(Topic);
        Add("kafkachaos-0123abcd", load);
        Add("kafkachaos-results", load);
        Add("kafkachaos-20270105", "passed 12 of 13");
        Add("kafkachaos-20270106");

        var left = await LeftTopics.FindAsync(Admin, Admin.Topics.Keys);

        Assert.That(left.Removable, Is.EquivalentTo((string[])[ClusterClaim.Topic, Topic, "kafkachaos-0123abcd"]));
        Assert.That(left.Unproved, Is.EqualTo((string[])["kafkachaos-20270105", "kafkachaos-20270106"]));
    }

    [TestCase("claim 4711")]
    [TestCase("""{"run":"0badcafe"}""")]
    [TestCase("null")]
    public async Task Claim_HasARecordOfTheTeam_IsNeitherTakenNorRemoved(string record)
    {
        Add(ClusterClaim.Topic, record);

        Assert.That(() => OpenAsync(), Throws.TypeOf<EnvironmentException>().With.Message.Contains("no run of KafkaChaos made"));
        await new ClusterClaim(Admin).ReleaseAsync(Run);
        await new ClusterClaim(Admin).ReleaseAsync("unknown");

        Assert.That((await LeftTopics.FindAsync(Admin, Admin.Topics.Keys)).Removable, Is.Empty);
        Assert.That(Admin.Topics[ClusterClaim.Topic], Is.EqualTo((string[])[record]));
    }

    [TestCase(1, "-1", true)]
    [TestCase(1, "604800000", false)]
    [TestCase(3, "-1", false)]
    public void Claim_IsEmpty_IsTakenOverOnlyIfItIsAsARunCreatesIt(int partitions, string retention, bool isOurs)
    {
        Add(ClusterClaim.Topic);
        var settings = new Dictionary<string, string> { ["retention.ms"] = retention };
        var claim = new TopicAnswer(ClusterClaim.Topic, [.. Enumerable.Repeat<int[]>([1], partitions)], settings);

        Assert.That(() => AskAloneAsync(claim), isOurs ? Throws.Nothing : Throws.Exception.With.Message.Contains("needs the name"));
    }

    [Test]
    public async Task Run_TeamHasATopicWithOurPrefix_WatchesItAndIsNotHeldUp()
    {
        Add("kafkachaos-results", "passed");

        var answers = await AskAloneAsync(new("kafkachaos-results", [[1]], new Dictionary<string, string>()));

        Assert.That(TestTopic.TeamTopics(answers).Select(topic => topic.Name), Is.EqualTo((string[])["kafkachaos-results"]));
    }

    private Task<ClusterAnswers> AskAloneAsync(TopicAnswer topic) =>
        new OtherRuns(Admin, "staging-1:9092", "test.yaml") { Timeout = TimeSpan.Zero }
            .AskAloneAsync(() => Task.FromResult(new ClusterAnswers("staging", [], [topic])), CancellationToken.None);

    private void Add(string topic, params string[] records) => Admin.Topics[topic] = new(records);
}

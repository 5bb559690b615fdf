using KafkaChaos.Model;
using KafkaChaos.Planning;
using NUnit.Framework;

namespace KafkaChaos.Tests.Planning;

/// <summary>Each topic is planned for the producers that write it.</summary>
internal sealed class TopicAcksTests
{
    private static readonly TopicAcks Mixed = TopicAcks.Of(new Load(
        [
            new ProducerLoad(1, Acks.All, true, 100) { Name = "booth", Topics = ["strict", "shared"] },
            new ProducerLoad(1, Acks.Leader, false, 100) { Name = "web", Topics = ["lax", "shared"] },
        ],
        []));

    [TestCase("strict", Answer.No, Answer.No)]
    [TestCase("lax", Answer.Yes, Answer.Yes)]
    [TestCase("shared", Answer.No, Answer.Yes)]
    public void Plan_OneOfTwoReplicasIsLost_AnswersForTheProducerThatFaresWorst(string topic, Answer writable, Answer lost)
    {
        var cells = PlanOf(replicas: 2).Row("k-a-1").Topics.Single(alike => alike.Topics.Contains(topic));
        var predicted = Planner.Predict(Layout(replicas: 2), Mixed, ["k-a-1"], []).Topics.Single(one => one.Topic == topic);

        Assert.That((cells.Writable.Answer, cells.LostByKill.Answer), Is.EqualTo((writable, lost)));
        Assert.That(predicted.Writable, Is.EqualTo(writable == Answer.Yes));
    }

    [TestCase(2, "give strict, lax and shared replication 3; use acks=all in the producer web")]
    [TestCase(3, "use acks=all in the producer web")]
    public void Plan_DifferentAcks_AdvisesReplicasOnlyIfTheyAreMissing(int replicas, string advice) =>
        Assert.That(PlanOf(replicas).Advice, Is.EqualTo($"To survive more, {advice}."));

    private static Plan PlanOf(int replicas) => Plans.Of("mixed", Layout(replicas), Mixed, new PlanScope(false, false));

    private static Topology Layout(int replicas) => Sketch.Of(
        "a=a:1/1 b=b:1/1 c=c:1/1",
        Sketch.Topic(replicas, 2, "strict"),
        Sketch.Topic(replicas, 2, "lax"),
        Sketch.Topic(replicas, 2, "shared"));
}

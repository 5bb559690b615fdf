using System.Text;
using KafkaChaos.Clusters;
using KafkaChaos.Model;
using KafkaChaos.Runs;
using KafkaChaos.Scenarios;
using KafkaChaos.Tool;
using NUnit.Framework;

namespace KafkaChaos.Tests.Runs.Serving;

public sealed class UserLeadersTests
{
    private static readonly ScenarioDraft Draft = UpScenario.Draft(UpScenario.DefaultLayout([]), []);
    private static readonly Topology Topology = Draft.With([]).Required.Topology;

    // The group "a" hashes to partition 1 of 3.
    private static readonly ClusterSnapshot Known = new(
        [Node("x", "up"), Node("y", "up"), Node("z", "down")],
        null,
        null,
        [Led("mine", 0, "x"), Led("mine", 1, "z"), Led("solo", 0, null), Led(InternalTopics.Offsets, 1, "y")],
        []);

    [TestCase("{'kill': {'zone-of': {'leader-of': 'mine/0'}}}", "kill: { zone-of: { node: x } }")]
    [TestCase("{'slow': {'zone': 'a', 'toward': {'group-coordinator': 'a'}}}", "slow: { zone: a, toward: { node: y } }")]
    [TestCase("{'pause': {'followers-of': 'mine/0'}}", "pause: { node: [y, z] }")]
    [TestCase("{'pause': {'followers-of': {'group-coordinator': 'a'}}}", "pause: { node: [x, z] }")]
    [TestCase("{'start': {'leader-of': 'mine/1'}}", "start: { node: z }")]
    [TestCase("{'kill': {'leader-of': 'kafkachaos-load/0'}}", "kill: { leader-of: kafkachaos-load/0 }")]
    public async Task Name_TopicThatBrokersHearOfLate_BecomesItsNode(string json, string expected)
    {
        var polls = 0;
        var leaders = new UserLeaders(
            Topology, () => Task.FromResult(polls++ == 0 ? Known with { Partitions = [] } : Known), TimeSpan.FromMinutes(1));

        var named = await leaders.NameAsync(StepLogTests.Parse(json), CancellationToken.None);

        Assert.That(YamlText.Of(named).Trim(), Is.EqualTo(expected));
    }

    [TestCase("'leader-of': 'mine/7'", typeof(ScenarioException), "mine has partitions 0 to 1")]
    [TestCase("'leader-of': 'other/0'", typeof(ScenarioException), "unknown topic; given other; allowed: mine, solo")]
    [TestCase("'leader-of': 'solo/0'", typeof(WaitException), "a leader of solo/0")]
    [TestCase("'leader-of': 'mine/1'", typeof(WaitException), "a leader of mine/1")]
    [TestCase("'transaction-coordinator': 'a'", typeof(WaitException), "the transaction-coordinator")]
    [Slow]
    public async Task Name_NobodyHasTheRole_IsRefused(string target, Type type, string message)
    {
        var leaders = new UserLeaders(Topology, () => Task.FromResult(Known), TimeSpan.Zero) { Propagation = TimeSpan.FromSeconds(1) };

        var refusal = await Assert.ThrowsAsync(
            type, () => leaders.NameAsync(StepLogTests.Parse($"{{'kill': {{{target}}}}}"), CancellationToken.None));

        Assert.That(refusal!.Message, Does.Contain(message));
    }

    [TestCase("""{"isr-shrunk": "mine/0"}""", true)]
    [TestCase("""{"isr-shrunk": "mine/0", "to": 1}""", false)]
    [TestCase("""{"isr-shrunk": "other/0"}""", false)]
    [TestCase("""{"isr-shrunk": {"group-coordinator": "a"}}""", true)]
    [TestCase("""{"isr-shrunk": "kafkachaos-load/0"}""", null)]
    public async Task Wait_ForTheIsrOfATestsPartition_AsksTheBrokers(string when, bool? holds)
    {
        var leaders = new UserLeaders(Topology, () => Task.FromResult(Known), TimeSpan.Zero);
        var request = StepJson.ParseWait(Encoding.UTF8.GetBytes($$"""{"when": {{when}} }"""));

        var wait = leaders.ReadWait(request, new StepLog(Draft).ReadWait);

        Assert.That((await leaders.LookAsync(wait.Condition))?.Holds, Is.EqualTo(holds));
    }

    private static NodeSnapshot Node(string name, string state) => new(name, 0, "", "", [], state, []);

    private static PartitionSnapshot Led(string topic, int partition, string? leader) =>
        new(topic, partition, leader, ["x", "y", "z"], ["x", "y"]);
}

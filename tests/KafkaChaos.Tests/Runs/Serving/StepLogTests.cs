using System.Text;
using KafkaChaos.Histories;
using KafkaChaos.Model;
using KafkaChaos.Runs;
using KafkaChaos.Scenarios;
using KafkaChaos.Tool;
using NUnit.Framework;

namespace KafkaChaos.Tests.Runs.Serving;

[FixtureLifeCycle(LifeCycle.InstancePerTestCase)]
public sealed class StepLogTests
{
    private const string A = "combined-a-1";
    private const string B = "combined-b-1";

    private readonly StepLog _log = new(UpScenario.Draft(UpScenario.DefaultLayout([]), []));
    private string _saved = "";

    [TestCase("{'kill': {'zone': 'x'}}", "step: kill.zone: unknown zone; given x; allowed: a, b, c")]
    [TestCase("{'start': {'zone': 'a'}}", "step: start: no earlier step killed or stopped combined-a-1")]
    [TestCase("{'kill': {'zone': 'a }, after: 1s, x: { y'}}", "step: kill.zone: ")]
    public void Read_WrongStep_HasTheMessageOfValidate(string json, string message) =>
        Assert.That(() => Take(json), Throws.TypeOf<ScenarioException>().With.Message.StartWith(message));

    [TestCase("{'slow': {'zone': 'a', 'toward': {'site': 'b'}, 'delay': '20ms', 'jitter': '5ms', 'loss': '1%', 'rate': '1Mbit/s'}}")]
    [TestCase("{'isolate': {'node': ['combined-a-1'], 'from': ['clients'], 'direction': 'in'}}")]
    [TestCase("{'pause': {'transaction-coordinator': 'two\\nlines\\u001b[31m\\u2028\\uffff'}}")]
    [TestCase("{'slow-disk': {'random': 'node', 'iops': 5}}")]
    [TestCase("{'stall-disk': {'group-coordinator': 'shop', 'blocks': 'syncs'}}")]
    [TestCase("{'restart': {'zone': 'a', 'only': 'kafka', 'rolling': 'no', 'wait': 'nothing', 'grace': '5s'}}")]
    public void Add_StepWithOptions_IsSavedAsARunnableScenario(string json)
    {
        Take(json, A);

        Assert.That(SavedSteps(), Has.Count.EqualTo(1));
    }

    [Test]
    public void Add_RoleIsUndoneByItsNode_TheReplayFollowsTheRole()
    {
        Take("{'kill': {'role': 'controller'}}", A);
        Take($"{{'start': {{'node': '{A}'}}}}", A);

        Assert.That(SavedSteps(), Is.EqualTo((string[])
        [
            "{ after: 1000ms, as: step-1, kill: { role: controller } }",
            "{ after: 17000ms, start: { same-as: step-1 } }",
        ]));
    }

    [Test]
    public void Add_KilledRoleIsWiped_TheReplayTakesThatAsItsUndo()
    {
        Take("{'kill': {'role': 'controller'}}", A);
        Take($"{{'wipe': {{'node': '{A}'}}}}", A);

        Assert.That(SavedSteps()[1], Is.EqualTo("{ after: 17000ms, wipe: { same-as: step-1 } }"));
    }

    [Test]
    public void Add_RoleIsUndoneWithOtherNodes_TheReplayNamesItsNode()
    {
        Take("{'kill': {'role': 'controller'}}", A);
        Take("{'kill': {'zone': 'b'}}", B);
        Add(_log.Read(Fault.Start, [A, B]), A, B);

        Assert.That(SavedSteps()[0], Is.EqualTo($"{{ after: 1000ms, as: step-1, kill: {{ node: [{A}] }} }}"));
        Assert.That(_log.Open, Is.Empty);
    }

    [Test]
    public void Read_NameOfAnEarlierStep_IsFreeOnlyAfterItsUndo()
    {
        Take("{'as': 'dark', 'kill': {'zone': 'a'}}", A);
        Assert.That(() => Take("{'as': 'dark', 'kill': {'zone': 'b'}}", B), Throws.Exception.Message.Contain("an earlier step has"));

        Take("{'start': {'same-as': 'dark'}}", A);
        _log.NoteAwaited(new Condition.FullInSync());
        Take("{'as': 'dark', 'kill': {'zone': 'b'}}", B);
        Take("{'start': {'same-as': 'dark'}}", B);

        Assert.That(SavedSteps().Skip(2), Is.EqualTo((string[])
        [
            "{ when: full-in-sync, within: 300000ms, as: dark-2, kill: { zone: [b] } }",
            "{ after: 17000ms, start: { same-as: dark-2 } }",
        ]));
    }

    [Test]
    public void Read_LongestNameAgain_IsTaken()
    {
        for (var test = 0; test < 2; test++)
        {
            Take("{'as': 'leader-of-order-down', 'slow': {'zone': 'a', 'delay': '5ms'}}", A);
            Take("{'heal': {'same-as': 'leader-of-order-down'}}", A);
        }

        Assert.That(SavedSteps()[^1], Does.Contain("same-as: leader-of-order-do-2"));
    }

    [Test]
    public void Read_NameIsNull_HasNone() => Assert.That(_log.Read(Parse("{'as': null, 'kill': {'zone': 'a'}}")).Name, Is.Null);

    [Test]
    public void Add_ShortOutages_AreSavedLongEnoughToJudge()
    {
        Take("{'pause': {'zone': 'a'}}", A);
        Add(_log.Read(Fault.Resume, [A]), A);
        Take("{'power-off': {'zone': 'b'}}", B);
        _log.NoteAwaited(new Condition.WritesSucceed());
        Take("{'power-on': {'zone': 'b'}}", B);

        Assert.That(Tool.Foresight.Of(ScenarioReader.ReadText(_saved, "scenario.yaml").Required), Is.Empty);
        Assert.That(SavedSteps()[1..3], Is.EqualTo((string[])
        [
            "{ after: 17000ms, resume: { zone: [a] } }",
            "{ when: full-in-sync, within: 300000ms, power-off: { zone: [b] } }",
        ]));
    }

    [Test]
    public void Validate_CoordinatorOfALoadWithoutGroups_Warns()
    {
        Take("{'pause': {'group-coordinator': 'shop'}}", A);

        var problems = ScenarioReader.ReadText(_saved, "scenario.yaml").Problems;

        Assert.That(problems.Select(problem => problem.Message), Has.One.Contain("add a consumer with a group"));
    }

    internal static YamlMap Parse(string json) => StepJson.Parse(Encoding.UTF8.GetBytes(json.Replace('\'', '"')));

    private void Take(string json, params string[] nodes) => Add(_log.Read(Parse(json)), nodes);

    private void Add(ValidStep next, params string[] nodes)
    {
        _saved = _log.Add(next, nodes, TimeSpan.FromSeconds(1)).Text;
        var (step, fault, at) = (_log.Count - 1, next.Step.Fault, TimeSpan.Zero);
        _log.Follow(new FaultRequested(step, fault, nodes, "", "") { At = at });
        Array.ForEach(nodes, node => _log.Follow(new FaultApplied(step, fault, node, at, at, at, "") { At = at }));
    }

    private List<string> SavedSteps() =>
        [.. Runnable.RequireWithSteps(ScenarioReader.ReadText(_saved, "scenario.yaml")).Steps.Select(StepText.Of)];
}

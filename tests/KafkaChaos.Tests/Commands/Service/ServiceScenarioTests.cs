using System.Text;
using KafkaChaos.Extensions.Services;
using KafkaChaos.Model;
using KafkaChaos.Runs;
using KafkaChaos.Scenarios;
using KafkaChaos.Tool;
using NUnit.Framework;

namespace KafkaChaos.Tests.Commands;

internal sealed class ServiceScenarioTests
{
    private const string Usual = "input: { topic: in }, output: out";

    private static IEnumerable<string> Layouts =>
        Directory.GetFiles(Path.Combine(Repository.Root, "scenarios", "topologies"), "*.yaml")
            .Where(file => Layout.Read(file, out _)!.Read() is var topology && topology.Brokers.Any())
            .Select(file => Path.GetFileName(file));

    [TestCaseSource(nameof(Layouts))]
    [Slow]
    public void FiveFailures_OnABuiltInLayout_AreValidScenarios(string file)
    {
        var layout = Layout.Read(Path.Combine(Repository.Root, "scenarios", "topologies", file), out _)!;

        var written = new ServiceScenarios(
            layout, ServiceScenarios.Section("/a b/#.yml", "null", "orders", ["true", "dead.letters"])).Write();

        var services = written.Select(scenario => ScenarioReader.ReadText(scenario.Text, scenario.File).Required.Service!);
        Assert.That(services.Select(service => service.Steps.Count), Is.EqualTo([0, 0, 2, 2, 1]));
        Assert.That(services.Select(service => service.MayExit), Is.EqualTo([false, false, false, false, true]));
    }

    [TestCase("input: { topic: in }, output: out", "leader")]
    [TestCase("input: { topic: in }, output-command: ids, output-container: db", "database")]
    [TestCase("input: { topic: in }, output: out, output-command: ids, output-container: db", "leader database")]
    [TestCase("input: { url: 'http://app/' }, output-command: ids", "database brokers")]
    [TestCase("input: { url: 'http://app/' }, output: out", "leader brokers")]
    public void KilledInOutage_OfEachKindOfService_BlocksEachThingThatItWritesTo(string keys, string outages)
    {
        var (file, text) = Write(keys)[2];

        var scenario = ScenarioReader.ReadText(text, file).Required;
        var steps = scenario.Service!.Steps;
        var blocked = steps.Index().Where(step => step.Item.Fault == Fault.Kill).Select(kill => BlockedAt(kill.Index));
        Assert.That(string.Join(' ', blocked), Is.EqualTo(outages));
        Assert.That(
            steps.Where(step => step.Fault == Fault.Start).SkipLast(1).Select(step => step.Wait),
            Has.All.EqualTo(ServiceStartWait.Outputs));

        Step? ClusterStepBefore(int kill) => scenario.Steps.ElementAtOrDefault(steps[kill].Before - 1);

        string BlockedAt(int kill) => (steps.ElementAtOrDefault(kill - 1), ClusterStepBefore(kill)) switch
        {
            ({ Fault: Fault.Isolate }, _) when steps[kill].IsAfterCommit => "database",
            (_, { Target: Target.OutputLeader }) when steps[kill].IsAfterCommit => "leader",
            (_, { Target: Target.Nodes { Names.Count: 3 } }) => "brokers",
            _ => "nothing",
        };
    }

    [TestCase(Usual, 1, 0)]
    [TestCase("input: { url: 'http://app/' }, output: out", 1, 0)]
    [TestCase("input: { topic: in }, output-command: ids, output-container: db", 0, 1)]
    [TestCase("input: { url: 'http://app/' }, output-command: ids", 1, 1)]
    public void LongOutage_OfEachKindOfService_BlocksKafkaAndItsDatabaseOnce(string keys, int ofKafka, int ofDatabase)
    {
        var (file, text) = Write(keys)[4];

        var read = ScenarioReader.ReadText(text, file);
        Assert.That(read.Required.Steps.Count(OutputCuts.IsCut), Is.EqualTo(ofKafka));
        Assert.That(read.Required.Service!.Steps.Count(step => step.Fault == Fault.Isolate), Is.EqualTo(ofDatabase));
        Assert.That(read.Required.Service.Steps.Count(step => step.ResetsConnections), Is.EqualTo(ofDatabase));
        Assert.That(OutputCuts.Outlived(read.Required), Is.EqualTo(TimeSpan.FromSeconds(360)));
        Assert.That(BatchInput.Choose([new("app-long-outage", read)], ["long-outage"], []), Has.Count.EqualTo(1));
    }

    [TestCase(0, "true")]
    [TestCase(4, "false")]
    public void Rebalance_OfLeaders_IsOffOnlyWhereItWouldEndAnOutage(int failure, string expected)
    {
        var (file, text) = Write(Usual)[failure];
        var scenario = ScenarioReader.ReadText(text, file).Required;

        var launched = OutputAim.KeepingLeaders(scenario, scenario.Topology);

        Assert.That(Defaults.Effective(launched, NodeKind.Kafka)[Defaults.AutoRebalance], Is.EqualTo(expected));
    }

    [Test]
    public void ServiceStep_BetweenFaultAndUndo_CountsInTheOutage()
    {
        var steps = "{ after: 1s, kill: { zone: a } }, { after: 5s, pause: { service: app, instance: 2 } }, "
            + "{ after: 2s, start: { zone: a } }";

        var scenario = Read($"{Usual}, instances: 2", steps).Required;

        Assert.That(scenario.Steps[1].After, Is.EqualTo(TimeSpan.FromSeconds(7)));
        Assert.That(
            scenario.Service!.Steps.Select(step => (step.Before, step.Instances.Single())),
            Is.EqualTo([(1, "app.2")]));
    }

    [TestCase($"{Usual}, host-command: [run]", "", "not with host-command")]
    [TestCase($"{Usual}, host-command: [/usr/bin/docker, run, app]", "", "no step could end the container")]
    [TestCase("input: { topic: in }, output: 'log:db'", "", "the only log is log:app")]
    [TestCase("input: { topic: in }, output-command: ids, output-container: db", "", "unless it is localhost")]
    [TestCase($"{Usual}, set-up: seed, folder: nowhere", "", "there is no folder")]
    [TestCase("input: { topic: in }, output: in", "", "can't be an output")]
    [TestCase("input: { topic: in }, output: other", "", "no topic other")]
    [TestCase("input: { topic: in, key: k, value: v }, output: out", "", "could not be found again")]
    [TestCase($"{Usual}, zone: x", "", "unknown zone")]
    [TestCase(Usual, "{ after: 1s, kill: { service: api } }", "no such service")]
    [TestCase(Usual, "{ after: 1s, kill: { service: app, instance: 2 } }", "has only 1")]
    [TestCase(Usual, "{ after: 1s, start: { service: app } }", "nothing to undo")]
    [TestCase(Usual, "{ repeat: 2, steps: [{ after: 1s, kill: { service: app } }] }", "start it first")]
    [TestCase(Usual, "{ after: 1s, kill: { output-leader: api } }", "no such service")]
    [TestCase(Usual, "{ after: 1s, heal: { service: app } }", "nothing to undo")]
    [TestCase(Usual, "{ after: 1s, isolate: { service: app, from: clients } }", "database")]
    [TestCase(Usual, "{ repeat: 2, steps: [{ after: 1s, isolate: { service: app, from: database } }] }", "heal it first")]
    [TestCase(Usual, "{ after: 1s, stop: { service: app, after: commit } }", "unknown key")]
    [TestCase("input: { topic: in, ready-after: 5s }, output: out", "", "only with url")]
    [TestCase("input: { topic: in, rate: 0.05/s }, output: out", "", "from 0.1/s")]
    [TestCase("input: { topic: in, sample: short }, output: out", "", "at least 12")]
    [TestCase("input: { topic: in, sample: KAFKACHAOS-ID, value: '{id}' }, output: out", "", "the sample is the template")]
    [TestCase("input: { url: 'http://app/', sample: KAFKACHAOS-ID }, output: out", "", "only with topic")]
    public void Scenario_WithAnError_IsRefused(string keys, string steps, string message) =>
        Assert.That(Read(keys, steps).Problems.Select(problem => problem.ToString()), Has.One.Contains(message));

    [TestCase("{\"id\":{id}}", 1)]
    [TestCase("order-{uuid}", 1)]
    [TestCase("7351{id}9 and {id}", 1)]
    [TestCase("73519000004", 0)]
    [TestCase("735180000042", 0)]
    public void Id_InAnyText_IsFoundOnce(string template, int times)
    {
        var (ids, found) = (new InputIds(73519), new HashSet<int>());

        ids.Find(Encoding.UTF8.GetBytes(ids.Fill(template, 42)), found);

        Assert.That(found, Is.EqualTo(Enumerable.Repeat(42, times)));
    }

    [TestCase("{id32}", 1)]
    [TestCase("{id32}0 {uuid}", 1)]
    [TestCase("1798{id32} {id32}7", 0)]
    public void ShortId_OutsideOfALongerNumber_IsFoundAndFits32Bits(string template, int times)
    {
        var (ids, found) = (InputIds.For(new("in", null) { Value = template }), new List<int>());

        ids.Find(Encoding.UTF8.GetBytes(ids.Fill(template, 42)), found);

        Assert.That(found, Is.EqualTo(Enumerable.Repeat(42, times)));
        Assert.That(int.TryParse(ids.Of(ids.Count - 1), out _));
    }

    [Test]
    public void Sample_WithBytesThatAreNoText_ChangesOnlyTheEndOfEachMarker()
    {
        var sample = new RecordSample(
            new() { Value = Framed("order-XXXXXXXXXXXX"), Headers = new() { { "empty", null }, { "id", Framed("order-XXXXXXXXXXXX") } } },
            "order-XXXXXXXXXXXX");

        _ = sample.With("735190000041");
        var input = sample.With("735190000042");

        var filled = Framed("order-735190000042");
        Assert.That(OutputSearch.PartsOf(input), Is.EqualTo(new[] { null, null, filled, filled }));
        Assert.That((sample.HasMarker, sample.IsKeyMarked), Is.EqualTo((true, false)));

        static byte[] Framed(string id) => Encoding.Latin1.GetBytes($"\0\0\0\0\u00c8${id}\u00ff${id}");
    }

    private static IReadOnlyList<(string File, string Text)> Write(string keys)
    {
        var layout = Layout.Read(Path.Combine(Repository.Root, "scenarios", "topologies", "three-zones.yaml"), out _)!;
        var section = (YamlMap)YamlDocument.Parse($"{{ name: app, compose: /app.yml, {keys} }}", "app.yaml", new Problems())!;
        return new ServiceScenarios(layout, section).Write();
    }

    private static ReadResult Read(string keys, string steps) => ScenarioReader.ReadText(
        $$"""
        question: Does it?
        service: { name: app, image: app, {{keys}} }
        steps: [{{steps}}]
        topology:
          zones: { a: { zookeeper: 1, kafka: 1 } }
          zookeeper: { version: 3.9.4 }
          kafka: { version: 3.9.2, metadata: zookeeper }
          topics: { in: &topic { partitions: 1, replication: 1, min.insync.replicas: 1 }, out: *topic }
        """,
        "app.yaml");
}

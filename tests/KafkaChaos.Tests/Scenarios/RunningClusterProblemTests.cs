using KafkaChaos.Runs;
using KafkaChaos.Scenarios;
using KafkaChaos.Tests.Commands;
using NUnit.Framework;

namespace KafkaChaos.Tests.Scenarios;

/// <summary>Mistakes in a scenario that breaks a running cluster: none may reach it.</summary>
public sealed class RunningClusterProblemTests
{
    [TestCase("host: staging-1.example.com", "host: \"-oProxyCommand=reboot\"", "cluster.nodes.staging-1.host", "letters, digits, ., _ and - only")]
    [TestCase("host: staging-1.example.com", "host: \"a; reboot\"", "cluster.nodes.staging-1.host", "letters, digits, ., _ and - only")]
    [TestCase("staging-1: { zone", "\"staging 1\": { zone", "cluster.nodes.staging 1", "a node name")]
    [TestCase("{ zone: a, host: staging-1.example.com }", "{ host: staging-1.example.com }", "cluster.nodes.staging-1.zone", "missing")]
    [TestCase("    stop: ssh {host} sudo systemctl stop {service}\n    start: ssh {host} sudo systemctl start {service}", "", "cluster.faults.start", "missing; without it nothing ends a kill")]
    [TestCase("stop: ssh {host}", "stop: ssh here", "cluster.faults.stop", "whatever node is meant")]
    [TestCase("kill: { zone: a }", "kill: { zone: c }", "steps[0].kill.zone", "unknown zone")]
    [TestCase("kill: { zone: a }", "kill: { node: staging-3 }", "steps[0].kill.node", "unknown node")]
    [TestCase("  faults:\n", "  compose: shop\n  faults:\n", "cluster.compose", "faults says already how nodes are broken")]
    [TestCase("question: Does", "topology: other.yaml\nquestion: Does", "cluster", "only one of topology, cluster may stand here")]
    public void ItIsTold(string part, string wrong, string key, string told)
    {
        var text = BrokenScenarioTests.Text.Replace(part, wrong, StringComparison.Ordinal);
        Assert.That(text, Is.Not.EqualTo(BrokenScenarioTests.Text));
        Assert.That(BrokenScenarioTests.Read(text).Problems.Select(problem => $"{problem.Key}: {problem.Message}"), Has.Some.StartsWith($"{key}: ").And.Some.Contains(told));
    }

    [TestCase("nodes", "KafkaChaos breaks only the nodes that are listed there")]
    [TestCase("faults", "nothing says how nodes are broken; give faults, compose, containers or kubernetes")]
    public void WhatAnExperimentNeedsIsAskedFor(string key, string told)
    {
        var root = (YamlMap)YamlDocument.Parse(BrokenScenarioTests.Text, "staging.yaml", new Problems())!;
        var less = root with { Entries = [.. root.Entries.Select(entry => entry.Value is YamlMap cluster && entry.Key.Value == "cluster" ? entry with { Value = cluster with { Entries = [.. cluster.Entries.Where(one => one.Key.Value != key)] } } : entry)] };
        Assert.That(BrokenScenarioTests.Read(YamlText.Of(less)).Problems.Select(problem => problem.Message), Has.Some.Contains(told));
    }

    [TestCase("client: { sasl.password=hunter2 }")]
    [TestCase("client: { sasl.password:hunter2 }")]
    [TestCase("client: { sasl.password hunter2 }")]
    [TestCase("client: { sasl.password: a,hunter2 }")]
    [TestCase("client: { sasl.password=hunter2: x }")]
    [TestCase("client: { sasl.password=hunter2, sasl.password=hunter2 }")]
    [TestCase("client: sasl.password=hunter2")]
    [TestCase("client: [sasl.password=hunter2]")]
    [TestCase("client: { sasl.pasword: hunter2 }")]
    [TestCase("sasl.password=hunter2")]
    public void Problem_PasswordIsMistyped_DoesNotShowIt(string entry)
    {
        var text = $"cluster: {{ bootstrap: [kafka:9092], {entry} }}";
        Assert.That(
            () => ClusterSection.Read(new SourceFile("staging.yaml", text)),
            Throws.TypeOf<ScenarioException>().With.Message.Contains("staging.yaml:1:").And.Message.Not.Contains("hunter2"));
    }

    [Test]
    public void TheSameFileCanBeWatched()
    {
        var path = Path.GetTempFileName();
        File.WriteAllText(path, BrokenScenarioTests.Text);
        var file = WatchFile.Read(path);
        File.Delete(path);
        Assert.That((file.Place.Bootstrap.Count, file.Topic.Replication, file.Expect), Is.EqualTo((2, 2, (YamlNode?)null)));
    }

    [Test]
    public void ATopicOfItsOwnNeedsARunningCluster() =>
        Assert.That(Sample.Read(Sample.Text + "\ntopic: { replication: 2 }\n").Problems.Select(problem => problem.Message), Has.Some.Contains("only with cluster"));

    [Test]
    public void APlanOfItIsRefused() =>
        Assert.That(ScenarioReader.ReadTopologyText(BrokenScenarioTests.Text, "staging.yaml").Problems.Single().Message, Does.Contain("import --bootstrap"));
}

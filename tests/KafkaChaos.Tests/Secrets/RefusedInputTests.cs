using KafkaChaos.Scenarios;
using NUnit.Framework;
using static KafkaChaos.Tests.Secrets.MarkedScenarios;

namespace KafkaChaos.Tests.Secrets;

/// <summary>An error names the place of a value that may be a secret, and doesn't quote it.</summary>
internal sealed class RefusedInputTests
{
    private static readonly string[] Spoiled =
        ["zebra\u00e4", "zebra {nothing} x", "'zebra", "*zebra", "!zebra x", "[[zebra]]", "{ x: zebra }", "zebra: x", "\"zebra\\0\""];

    [Test]
    public void Problems_WithEachMarkedValueSpoiled_LackTheWord([Range(0, 3)] int scenario)
    {
        var pieces = All[scenario].Split(Marker);

        var problems = (
            from place in Enumerable.Range(1, pieces.Length - 1)
            from spoiled in Spoiled
            let text = string.Join(Marker, pieces[..place]) + spoiled + string.Join(Marker, pieces[place..])
            from problem in ScenarioReader.ReadText(text, "marked.yaml").Problems
            select problem).ToList();

        Assert.That(problems.Count(problem => problem.Severity == Severity.Error), Is.GreaterThan(pieces.Length));
        Assert.That(problems.Select(problem => $"{problem}"), Has.None.Contains(Marker));
    }

    [TestCase("env: { MODE: zebra }", "env: MODE=zebra", "service.env")]
    [TestCase("env: { MODE: zebra }", "env: { MODE=zebra }", "service.env.MODE=...")]
    [TestCase("env: { MODE: zebra }", "env: { 'MODE zebra': x }", "service.env.MODE ...")]
    [TestCase("env: { MODE: zebra }", "env: { MODE: a,zebra }", "service.env...")]
    [TestCase("[serve, zebra]", "serve zebra", "service.command")]
    [TestCase("topic: in, key: \"zebra-{id}\"", "url: 'localhost:80/zebra'", "service.input.url")]
    [TestCase("metadata: kraft", "metadata: kraft, settings: { mode=zebra }", "topology.kafka.settings.mode=...")]
    [TestCase("metadata: kraft", "metadata: kraft, settings: mode=zebra", "topology.kafka.settings")]
    public void Problem_OfAValueInAnotherShape_HasOnlyItsKey(string right, string wrong, string key)
    {
        var problems = ScenarioReader.ReadText(OfContainerService.Replace(right, wrong, StringComparison.Ordinal), "a.yaml").Problems;

        Assert.That(problems.Select(problem => (problem.Key, problem.Given)).Distinct(), Is.EqualTo([(key, (string?)null)]));
    }

    [Test]
    public void Problem_OfAKnownSetting_HasItsValue()
    {
        var text = OfClients.Replace("num.io.threads: 4", "num.io.threads: four", StringComparison.Ordinal);

        var errors = ScenarioReader.ReadText(text, "a.yaml").Problems.Where(problem => problem.Severity == Severity.Error);

        Assert.That(errors.Select(error => error.Given), Is.EqualTo(["four"]));
    }

    [TestCase("http://localhost:8080/zebra?mode=zebra", "localhost:8080/hooks/¤")]
    [TestCase("http://localhost:8080/zebra?mode=zebra", "¤")]
    [TestCase("metadata: kraft", "metadata: kraft, settings: { num.io.threads: '¤' }")]
    public void Problem_OfAValueFromAVariable_LacksThatValue(string right, string wrong)
    {
        var name = $"KAFKACHAOS_SECRET_{Guid.NewGuid():N}";
        Environment.SetEnvironmentVariable(name, "giraffe");
        var text = OfHostService.Replace(right, wrong.Replace("¤", $"${{{name}}}", StringComparison.Ordinal), StringComparison.Ordinal);

        var read = ScenarioReader.ReadText(text, "a.yaml");

        Assert.That(read.Scenario, Is.Null);
        Assert.That(read.Problems.Select(problem => $"{problem}"), Has.None.Contains("giraffe"));
    }

    [TestCase("sshpass -p zebra ssh {host} start")]
    [TestCase("ssh {host} 'echo zebra | sudo -S start'")]
    [TestCase("control --token zebra {host}")]
    public void RunningCluster_WithAPasswordInACommand_IsRefusedButCanBeHealed(string command)
    {
        var text = OfRunningCluster.Replace("ssh {host} start zebra", command, StringComparison.Ordinal);

        var problems = ScenarioReader.ReadText(text, "staging.yaml").Problems;

        Assert.That(problems.Select(problem => (problem.Key, problem.Given)), Is.EqualTo([("cluster.faults.start", (string?)null)]));
        Assert.That(ClusterSection.Read(new("staging.yaml", text)).Commands![KafkaChaos.Model.Fault.Start].Text, Is.EqualTo(command));
    }
}

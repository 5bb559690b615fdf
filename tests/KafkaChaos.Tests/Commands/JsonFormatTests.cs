using System.Text.Json.Nodes;
using NUnit.Framework;

namespace KafkaChaos.Tests.Commands;

/// <summary>What scripts read from <c>runs</c>, <c>list</c> and <c>validate</c>.</summary>
[SecondTier]
public sealed class JsonFormatTests
{
    private readonly ReadersFolder _folder = new(Repository.Root);

    [OneTimeTearDown]
    public void RemoveFolder() => _folder.Dispose();

    [Test]
    public async Task Runs_AsJson_HasEachRunWithItsVerdict()
    {
        var run = (await JsonOfAsync(": runs/one; ./kafkachaos runs")).AsArray().Single()!;

        Assert.That(Texts(run, "name", "id", "verdict", "running"), Is.EqualTo((string[])["one", "39da7a13", "passed", "false"]));
        Assert.That(Texts(run, "started").Single(), Does.StartWith("2026-12-21T06:28"));
        Assert.That(Texts(run, "folder").Single(), Does.EndWith("runs/one"));
    }

    [Test]
    public async Task Runs_AsJsonWithoutAnyRun_IsAnEmptyList() =>
        Assert.That((await JsonOfAsync("./kafkachaos runs --runs none")).AsArray(), Is.Empty);

    [Test]
    public async Task List_AsJson_HasScenariosKnownBugsAndTopologies()
    {
        var list = await JsonOfAsync("./kafkachaos list");

        var scenario = list["scenarios"]!.AsArray().Single(entry => $"{entry!["name"]}" == "lose-one-zone-of-three")!;
        Assert.That(Texts(scenario, "question").Single(), Does.EndWith("?"));
        Assert.That(scenario["tags"]!.AsArray(), Is.Not.Empty);
        Assert.That(list["knownBugs"]!.AsArray().Select(bug => $"{bug!["name"]}"), Has.Member("kafka-15489-isolated-leader"));
        Assert.That(list["topologies"]!.AsArray().Select(name => $"{name}"), Has.Member("three-zones"));
    }

    [Test]
    public async Task Validate_AsJsonWithAWrongFile_HasThePlaceOfTheError()
    {
        const string WriteFile = "sed 's/acks: all/acks: al/' my-scenario.yaml > wrong.yaml";

        var result = await JsonOfAsync($"{WriteFile}; ./kafkachaos validate my-scenario.yaml wrong.yaml", exitCode: 64);

        var files = result["files"]!.AsArray().Select(file => string.Join(' ', Texts(file!, "path", "valid")));
        Assert.That(files, Is.EqualTo((string[])["my-scenario.yaml true", "wrong.yaml false"]));
        Assert.That(Texts(result, "valid").Single(), Is.EqualTo("false"));
        Assert.That(
            Texts(result["problems"]![0]!, "file", "line", "severity", "didYouMean"),
            Is.EqualTo((string[])["wrong.yaml", "15", "error", "all"]));
    }

    [Test]
    public async Task Validate_AsJsonOnAnotherLayout_SaysWhatWillBeSkipped()
    {
        var result = await JsonOfAsync("./kafkachaos validate lose-one-zone-of-three migrate-to-kraft --topology three-zones-kraft");

        Assert.That(result["scenarios"]!.AsArray().Select(entry => entry!["skipped"] is null), Is.EqualTo((bool[])[true, false]));
        Assert.That(Texts(result, "valid").Single(), Is.EqualTo("true"));
    }

    private static IEnumerable<string> Texts(JsonNode node, params string[] keys) => keys.Select(key => $"{node[key]}");

    private async Task<JsonNode> JsonOfAsync(string line, int exitCode = 0)
    {
        var (code, output) = await _folder.TypeAsync($"{line} --format json 2>/dev/null");
        Assert.That(code, Is.EqualTo(exitCode), output);
        return JsonNode.Parse(output)!;
    }
}

using KafkaChaos.Checking;
using KafkaChaos.Clusters;
using KafkaChaos.Histories;
using KafkaChaos.Model;
using KafkaChaos.Planning;
using KafkaChaos.Runs;
using KafkaChaos.Scenarios;
using KafkaChaos.Tests.Outages;
using NUnit.Framework;
using static KafkaChaos.Tests.Secrets.MarkedScenarios;

namespace KafkaChaos.Tests.Secrets;

internal sealed class StoredScenarioTests
{
    private string _folder = "";

    [SetUp]
    public void MakeFolder() => _folder = Directory.CreateTempSubdirectory("kafkachaos-secrets-").FullName;

    [TearDown]
    public void RemoveFolder() => Directory.Delete(_folder, recursive: true);

    [Test]
    public void RunFolder_OfAMarkedScenario_HasNoMarkerAndOpens([Range(0, 2)] int scenario)
    {
        var read = ScenarioReader.ReadText(All[scenario], "marked.yaml");

        var files = Store(read);

        Assert.That(Directory.GetFiles(files.Folder).Select(File.ReadAllText), Has.None.Contains(Marker));
        Assert.That(files.ReadScenario("marked").Required.Topology.Topics, Has.Count.EqualTo(read.Required.Topology.Topics.Count));
    }

    [Test]
    public void StoredScenario_OfAService_HasItsProgramsAndItsHost()
    {
        var service = Store(ScenarioReader.ReadText(OfHostService, "marked.yaml")).ReadScenario("marked").Required.Service!;

        PrivateText[] texts = [.. service.HostCommand, service.SetUp!, service.Input.Url!, service.Input.Headers["Mode"]];
        Assert.That(texts.Select(text => text.Reveal()), Is.EqualTo(
        [
            "./serve", "${KAFKACHAOS_SECRET_HOST_COMMAND}", "./migrate ${KAFKACHAOS_SECRET_SET_UP}",
            "http://localhost:8080/${KAFKACHAOS_SECRET_URL}", "${KAFKACHAOS_SECRET_MODE}",
        ]));
        Assert.That(texts.Select(text => $"{text}"), Has.All.EqualTo("***"));
    }

    [Test]
    public void NodeFiles_OfAMarkedScenario_HaveOnlyKnownValues()
    {
        var read = ScenarioReader.ReadText(OfClients, "marked.yaml");
        var topology = read.Required.Topology;

        foreach (var node in topology.Nodes)
        {
            var image = NodeImage.Official(node.Kind, node.Kind == NodeKind.Kafka ? "3.9.2" : "3.9.4");
            NodeConfiguration.Of(node, topology, image, "10.0.0.1").WriteTo(Path.Combine(_folder, node.Name), read.Secrets);
        }

        var lines = Directory.GetFiles(_folder, "*", SearchOption.AllDirectories).SelectMany(File.ReadAllLines).ToList();
        string[] hidden =
        [
            "ssl.vendorMode", "ssl.trustStore.password", "authProvider.1", "delegation.token.master.key", "plugin.mode",
            "listener.name.internal.plugin.mode", "sasl.oauthbearer.jwks.endpoint.url",
        ];
        Assert.That(lines, Has.None.Contains(Marker).And.Member("num.io.threads=4").And.Member("tickTime=500"));
        Assert.That(
            lines.Where(line => line.EndsWith("=***", StringComparison.Ordinal)).Select(line => line[..^4]).Distinct(),
            Is.EquivalentTo(hidden));
    }

    // Checks read the scenario and the settings in the history, so the rule must leave them all that they need.
    [TestCaseSource(typeof(EveryStoredRunTests), nameof(EveryStoredRunTests.SampledHistories)), BothTiers]
    public async Task StoredRun_WithOnlyWhatIsHarmless_IsJudgedAlike(string history)
    {
        var path = Path.Combine(Repository.Root, "tests", "KafkaChaos.Tests", history);
        var (run, original) = (await StoredOutages.ReadFileAsync(path), RunFiles.Of(path));
        var (files, stored) = (RunFiles.In(_folder), new StoredScenario(new()));
        foreach (var file in new[] { original.Scenario, original.Topology }.Where(File.Exists))
        {
            await File.WriteAllTextAsync(Path.Combine(_folder, Path.GetFileName(file)), stored.Of(await File.ReadAllTextAsync(file)));
        }

        var scenario = files.ReadScenario(run.Scenario.Name, run.History.IsWatched).Required;

        var again = stored.Needed.Count == 0 ? run : run with { Scenario = scenario };
        Assert.That(Verdicts(again), Is.EqualTo(Verdicts(run)));
        var settings = run.History.Of<ClientStarted>().Select(client => client.Settings)
            .Concat(run.History.Of<ClusterDescribed>().SelectMany(cluster => new[] { cluster.Kafka, cluster.ZooKeeper, cluster.Producer }));
        Assert.That(settings.SelectMany(all => all).Where(setting => !Harmless.IsSetting(setting.Key, setting.Value)), Is.Empty);
        Assert.That(run.History.Of<LogLine>().Where(line => KnownSecrets.HideOwn(line.Text) != line.Text), Is.Empty);

        static IEnumerable<(string, Verdict)> Verdicts(RecordedRun judged) =>
            judged.Judge().Findings.Select(finding => (finding.Property, finding.Verdict));
    }

    [Test]
    public void StoredScenario_WhoseTopologyWasAFile_IsReadFromItsFolderWithTheVariablesOfThat()
    {
        const string Topology = "zones: { a: { zookeeper: 1 } }\nzookeeper: { version: 3.9.4, settings: { ssl.keyStore.password: x } }";
        const string Scenario = "{ question: Does it, topology: ours.yaml, steps: [{ after: 1s, restart: { zone: a } }] }";
        var files = Store(ScenarioReader.ReadText(Scenario, "marked.yaml", new("ours.yaml", Topology)));
        File.WriteAllText(files.Environment, "{}");

        var stored = ScenarioReader.Read(files.Scenario);

        Assert.That(stored.Scenario, Is.Not.Null);
        Assert.That(stored.MissingVariables, Is.EqualTo(["KAFKACHAOS_SECRET_SSL_KEYSTORE_PASSWORD"]));
    }

    [Test]
    public void StoredScenario_WithItsVariables_HasEveryTextOfTheOriginal([Range(0, 2)] int scenario)
    {
        var stored = new StoredScenario(new());

        var restored = TextsOf(stored.Of(All[scenario])).Select(text => VariableReferences.Replace(text, name => stored.Needed[name]));

        Assert.That(restored, Is.EqualTo(TextsOf(All[scenario])));
    }

    [Test]
    public void StoredScenario_WithoutItsVariables_IsRefusedByTheirNames()
    {
        var read = ScenarioReader.ReadText(new StoredScenario(new()).Of(OfHostService), "stored.yaml");

        Assert.That(
            () => Runnable.RequireWithSteps(read),
            Throws.TypeOf<EnvironmentException>()
                .With.Message.Contains("no variable KAFKACHAOS_SECRET_HOST_COMMAND, KAFKACHAOS_SECRET_SET_UP"));
    }

    [Test]
    public void Variable_InAPasswordOrAnImagesEnvironment_IsFilledInButNotStored()
    {
        var name = $"VALUE_OF_TEST_{Guid.NewGuid():N}";
        Environment.SetEnvironmentVariable(name, "giraffe-7");
        var text = OfClients.Replace("VENDOR: zebra", $"VENDOR: \"${{{name}}}\"", StringComparison.Ordinal)
            .Replace("password: zebra", $"password: \"${{{name}}}\"", StringComparison.Ordinal);

        var read = ScenarioReader.ReadText(text, "marked.yaml");

        var zooKeeper = read.Required.Topology.ZooKeeper!;
        Assert.That(zooKeeper.Settings["ssl.trustStore.password"], Is.EqualTo("giraffe-7"));
        Assert.That(zooKeeper.TeamImage!.Environment["VENDOR"].Reveal(), Is.EqualTo("giraffe-7"));
        Assert.That(read.Secrets.Hide("logged giraffe-7"), Is.EqualTo("logged ***"));
        Assert.That(new StoredScenario(read.Secrets).Of(text), Does.Contain(name).And.Not.Contain("giraffe"));
    }

    [Test]
    public void Variable_ThatHasAFolder_LeavesThePathsInMessages()
    {
        var name = $"FOLDER_OF_TEST_{Guid.NewGuid():N}";
        Environment.SetEnvironmentVariable(name, "/home/ann");
        var text = OfContainerService.Replace("MODE: zebra", $"DATA: '${{{name}}}/data'", StringComparison.Ordinal);

        Assert.That(ScenarioReader.ReadText(text, "marked.yaml").Secrets.Hide("/home/ann/runs"), Is.EqualTo("/home/ann/runs"));
    }

    [Test]
    public void FactsOfANight_WithANumberInAnUnknownSetting_LackIt()
    {
        var text = OfClients.Replace("plugin.mode: zebra", "plugin.mode: 4711", StringComparison.Ordinal);

        var facts = LayoutFacts.Of(ScenarioReader.ReadText(text, "marked.yaml").Required.Topology);

        Assert.That(facts, Does.ContainKey("num.io.threads").And.Not.ContainValue("4711"));
    }

    [Test]
    public void RunbookCommand_WithAVariable_StaysWholeAndUnexpanded()
    {
        var name = $"KAFKACHAOS_SECRET_{Guid.NewGuid():N}";
        Environment.SetEnvironmentVariable(name, "giraffe");
        var text = OfClients.Replace("zk stop zebra", $"'zk stop zebra ${{{name}}}'", StringComparison.Ordinal);

        var topology = ScenarioReader.ReadText(text, "marked.yaml").Required.Topology;

        Assert.That(topology.NodeNamed("zk-c").Address.Service.Stop, Is.EqualTo($"zk stop zebra ${{{name}}}"));
    }

    [TestCase("num.io.threads: 4 } # ./login.sh zebra")]
    [TestCase("<<: { plugin.mode: zebra }, plugin.mode: '${HOME}' }")]
    public void Word_ThatIsInNoValue_IsNotStored(string settings)
    {
        var text = $"question: Why?\ntopology:\n  kafka:\n    settings: {{ {settings}\n";

        Assert.That(new StoredScenario(new()).Of(text), Does.Contain("Why?").And.Not.Contain(Marker));
    }

    [TestCase("\n")]
    [TestCase("\r\n")]
    public void Comments_OfAStoredScenario_GoAndLeaveEachLineInItsPlace(string end)
    {
        string[] written = ["# 😀 One", "question: '😀 # Two' # Three", "tags: [a, # Four", "  b]", "# Five"];
        string[] stored = ["", "question: '😀 # Two'", "tags: [a,", "  b]", ""];

        Assert.That(new StoredScenario(new()).Of(string.Join(end, written)), Is.EqualTo(string.Join(end, stored)));
    }

    [Test]
    public void BuiltInScenarios_WhenStored_KeepAllTheirValues()
    {
        var files = Directory.GetFiles(Path.Combine(Repository.Root, "scenarios"), "*.yaml", SearchOption.AllDirectories);

        var changed = files.Where(file => File.ReadAllText(file) is var text
            && !TextsOf(new StoredScenario(new()).Of(text)).SequenceEqual(TextsOf(text)));

        Assert.That(changed, Is.Empty);
    }

    private static List<string> TextsOf(string yaml)
    {
        var texts = new List<string>();
        SecretKeys.Change(YamlDocument.Parse(yaml, "", new Problems())!, text =>
        {
            texts.Add(text.Value);
            return text.Value;
        });
        return texts;
    }

    private RunFiles Store(ReadResult read) =>
        RunFiles.Of(RunFolder.Create(_folder, read with { Scenario = read.Required }, TimeProvider.System, new()).Path);
}

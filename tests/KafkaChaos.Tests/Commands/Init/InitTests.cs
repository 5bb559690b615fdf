using KafkaChaos.Importing;
using KafkaChaos.Model;
using KafkaChaos.Runs;
using KafkaChaos.Scenarios;
using KafkaChaos.Tool;
using NUnit.Framework;
using YamlStream = YamlDotNet.RepresentationModel.YamlStream;

namespace KafkaChaos.Tests.Commands;

/// <summary><c>init</c> in a team's repository, without a terminal.</summary>
[FixtureLifeCycle(LifeCycle.InstancePerTestCase)]
[SecondTier]
public sealed class InitTests
{
    private const string Compose = """
        services:
          broker: { image: "apache/kafka:3.9.2" }
          billing: { build: ., environment: { SERVERS: "broker:19000", INPUT_TOPIC: orders } }
          mailer: { image: example/mailer, depends_on: [broker] }
          ui: { image: provectuslabs/kafka-ui, depends_on: [broker] }
          db: { image: postgres }
        """;

    private readonly string _folder = Directory.CreateTempSubdirectory("kafkachaos-init-").FullName;

    [TearDown]
    public void RemoveFolder() => Directory.Delete(_folder, recursive: true);

    [TestCase("compose-anchors")]
    [TestCase("strimzi-kraft-rack")]
    [TestCase("properties-kraft")]
    public async Task Init_OnASample_WritesASuiteThatValidates(string sample)
    {
        var output = await TypeAsync($"cp -r \"$samples/{sample}\" deploy; kafkachaos init");

        Assert.That(output, Does.Contain("Next, run the suite once:\n  kafkachaos run resilience/nightly.yaml"));
        Assert.That(await TypeAsync("kafkachaos validate resilience"), Does.Contain("10 of 10 scenarios will run"));
        Assert.That(TextOf(".github/workflows/kafkachaos.yml"), Does.Contain("resilience/nightly.yaml"));
    }

    [Test]
    public async Task Init_WithZonesThatTheFilesSettle_DoesNotQuoteThemFromTheSuite()
    {
        var output = await TypeAsync("""
            for zone in 1:a 2:b 3:c; do
              printf '%s\n' "node.id=${zone%:*}" "broker.rack=${zone#*:}" process.roles=broker,controller \
                controller.quorum.voters=1@k1:9093,2@k2:9093,3@k3:9093 > "server-${zone%:*}.properties"
            done
            kafkachaos init --zones a,b,c 2>&1
            """);

        Assert.That(output, Does.Contain("the list of zones a,b,c has no effect").And.Not.Contain("zones: [a,b,c]"));
    }

    [TestCase("compose-anchors", "", 0)]
    [TestCase("helm-bitnami-zookeeper", "echo 'zookeeper: { replicaCount: 1 }' > deploy/values-prod.yaml", 1)]
    [TestCase("strimzi-dual-role", "echo 'kafka-configs.sh --add-config min.insync.replicas=3' > tune.sh", 2)]
    [TestCase("compose-anchors", "echo 'services: [' > deploy/compose.x.yml", 2)]
    public async Task Init_ThenPlan_AgreesWithPlanOnTheFiles(string sample, string more, int code)
    {
        var output = await TypeAsync($"""
            cp -r "$samples/{sample}" deploy
            {more}
            answers='--zones a,b,c --same-site none --topics orders:6:3:2'
            kafkachaos init $answers > /dev/null
            kafkachaos plan resilience/my-cluster.yaml --must-survive zone > /dev/null && echo 0 || echo $?
            kafkachaos plan resilience/nightly.yaml --must-survive zone > /dev/null && echo 0 || echo $?
            kafkachaos plan . $answers --must-survive zone > /dev/null && echo 0 || echo $?
            """);

        Assert.That(output, Is.EqualTo($"{code}\n{code}\n{code}"));
    }

    [TestCase("github", ".github/workflows/kafkachaos-gate.yml")]
    [TestCase("gitlab", ".gitlab/kafkachaos-gate.yml")]
    public async Task GateAndSnapshot_AfterTheFilesGotWeaker_FailAndWarn(string system, string gate)
    {
        const string Gate = "kafkachaos plan resilience/nightly.yaml --must-survive site";
        var before = await TypeAsync($"""
            cp -r "$samples/compose-anchors" deploy
            kafkachaos init --zones x,y,z --same-site none --topics parcels:6:3:2 --ci {system} > /dev/null
            sed -i '1i # A comment moves every line.' deploy/*.y*ml
            sed -i 's/partitions: 6/partitions: 7/' resilience/my-cluster.yaml
            kafkachaos validate resilience
            {Gate}
            """);
        var after = await TypeAsync($"""
            sed -i -E 's/(OFFSETS_TOPIC_REPLICATION_FACTOR[^0-9]*)3/\11/' deploy/*.y*ml
            cp resilience/my-cluster.yaml copy.yaml
            for command in 'plan resilience/my-cluster.yaml' 'validate resilience' init 'plan copy.yaml'; do
              kafkachaos $command | grep -c 'offsets.topic.replication.factor went from 3 to 1 (deploy/' || true
            done
            {Gate} > /dev/null || echo "exit $?"
            """);

        Assert.That(TextOf(gate), Does.Contain(Gate));
        Assert.That(() => new YamlStream().Load(new StringReader(TextOf(gate))), Throws.Nothing);
        Assert.That(before, Does.Not.Contain("outdated"));
        Assert.That(after, Is.EqualTo("1\n1\n1\n0\nexit 1"));
    }

    [Test]
    public async Task Init_OnAPartOfTheRepository_SaysThatItMissesTheRest() => Assert.That(
        await TypeAsync("cp -r \"$samples/compose-anchors\" deploy; kafkachaos init deploy"),
        Does.Contain("read only deploy, so they miss a new topic").And.Contain("set import to .. in"));

    [Test]
    public async Task Init_AfterTheSnapshotWasDeleted_HasTheSuitesAnswers()
    {
        await TypeAsync("""
            cp -r "$samples/compose-anchors" deploy
            kafkachaos init --zones x,y,z --same-site x,y
            mv resilience/my-cluster.yaml first.yaml
            kafkachaos init
            """);

        Assert.That(TextOf("resilience/my-cluster.yaml"), Is.EqualTo(TextOf("first.yaml")));
    }

    [TestCase("https://github.com/example/kafkachaos")]
    [TestCase("https://example.com/tools/chaos.git")]
    public void GitHubWorkflow_WithOrWithoutTheAction_IsYaml(string repository)
    {
        var workflow = new WorkflowText("nightly.yaml", new Uri(repository), "v1").ForGitHub();

        Assert.That(() => new YamlStream().Load(new StringReader(workflow)), Throws.Nothing);
    }

    [Test]
    public async Task Init_FilesExist_KeepsThemAndSaysWhatToAdd()
    {
        var output = await TypeAsync("""
            mkdir -p .git team/resilience
            echo ours | tee .gitlab-ci.yml > team/resilience/nightly.yaml
            cd team
            kafkachaos init six-servers-in-a-and-b --tool-repository git@example.com:tools/chaos.git --tool-ref 1.10
            """);

        Assert.That(TextOf(".gitlab-ci.yml") + TextOf("team/resilience/nightly.yaml"), Is.EqualTo("ours\nours\n"));
        Assert.That(output, Does.Contain("- local: .gitlab/kafkachaos.yml").And.Contain("The suite may fail"));
        var variables =
            YamlDocument.ParseForeign(TextOf(".gitlab/kafkachaos.yml"), "", new Problems())[0].At("variables").Values();
        Assert.That(variables["KAFKACHAOS_REPOSITORY"], Is.EqualTo("https://example.com/tools/chaos.git"));
        Assert.That(variables["KAFKACHAOS_REF"], Is.EqualTo("1.10"));
        Assert.That(variables["KAFKACHAOS_SCENARIOS"], Is.EqualTo("team/resilience/nightly.yaml"));
    }

    [TestCase("kafkachaos init", "found no Kafka cluster")]
    [TestCase("for to in a b; do cp -r \"$samples/compose-anchors\" $to; done; kafkachaos init", "--cluster b")]
    [TestCase("kafkachaos init three-zones --tool-ref '${{ x }}'", "expected a tag")]
    [TestCase("echo \"$compose\" > compose.yml; kafkachaos init --service biling", "did you mean billing?")]
    [TestCase("echo \"$compose\" > compose.yml; kafkachaos init --service billing", "--input: missing")]
    public async Task Init_AnswerMissingOrWrong_WritesNothing(string script, string error)
    {
        var output = await TypeAsync($"{script} || echo \"exit $?\"");

        Assert.That(output, Does.Contain(error).And.EndWith("exit 64"));
        Assert.That(Path.Combine(_folder, "resilience"), Does.Not.Exist);
    }

    [TestCase("cp -r \"$samples/strimzi-kraft-rack\" deploy", "15 of 15")]
    [TestCase("true", "5 of 5")]
    public async Task Init_WithAService_PutsItsScenariosIntoTheSuite(string setup, string count)
    {
        var output = await TypeAsync($"""
            {setup}
            echo "$compose" > compose.yml
            kafkachaos init --service billing --input orders --output invoices,dead-letters
            touch Dockerfile
            kafkachaos validate resilience
            """);

        Assert.That(output, Does.Contain("will run: billing-").And.Contain($"{count} scenarios will run"));
    }

    [TestCase("two-sites-and-a-witness-kraft", 4, 0)]
    [TestCase("three-zones-with-logins", 3, 1)]
    public async Task ServiceScenarios_TopologyChangedLater_FollowIt(string name, int brokers, int notChecked)
    {
        await TypeAsync("echo \"$compose\" > compose.yml; kafkachaos init --service billing --input in --output out");
        var written = BatchInput.Read([Path.Combine(_folder, "resilience", "billing")]).Items;

        var moved = BatchVariants.On(written, [Layout.Read(BuiltIns.Named(name)!, out _)!]);

        Assert.That(moved.Select(item => item.Skipped), Has.All.Null);
        var outage = moved.Single(item => item.Name == $"billing-starts-in-outage on {name}").Read.Required;
        Assert.That(((Target.Nodes)outage.Steps[0].Target).Names, Has.Exactly(brokers).Items);
        Assert.That(outage.NotChecked, Has.Exactly(notChecked).Items);
        Assert.That(moved.Max(item => OutputCuts.Outlived(item.Read.Required).TotalSeconds), Is.AtLeast(130));
        Assert.That(outage.Service!.ComposeFiles.Single(), Is.EqualTo(Path.Combine(_folder, "compose.yml")));
    }

    [Test]
    public async Task Search_TwoEnvironments_GivesEachItsOwnTopics()
    {
        await TypeAsync("""
            for to in prod staging node_modules; do
              mkdir -p $to/kafka $to/topics
              cp "$samples/strimzi-kraft-rack/cluster.yaml" $to/kafka
              cp "$samples/strimzi-kraft-rack/topic.yaml" $to/topics
            done
            echo 'kafka: [' > prod/broken.yaml
            """);

        var search = new ClusterSearch(RepositoryFiles.In(_folder), _ => null);

        var found = search.Found.Select(files => string.Join(' ', files.Set.Sources.Select(file => Relative(file.Path))));
        string[] expected =
            ["prod/kafka/cluster.yaml prod/topics/topic.yaml", "staging/kafka/cluster.yaml staging/topics/topic.yaml"];
        Assert.That(found, Is.EqualTo(expected));
        Assert.That(Relative(search.Loose.Single().Path), Is.EqualTo("prod/broken.yaml"));
    }

    [Test]
    public void Search_ComposeFile_FindsOnlyTheTeamsClients()
    {
        File.WriteAllText(Path.Combine(_folder, "compose.yml"), Compose);

        var clients = ComposeApplication.In(RepositoryFiles.In(_folder)).Where(application => application.UsesKafka);

        (string, string?)[] expected = [("billing", "orders"), ("mailer", null)];
        Assert.That(clients.Select(client => (client.Name, client.LikelyInput)), Is.EqualTo(expected));
    }

    [TestCase("https://user:secret@example.com:8443/a/b.git?token=secret", "https://example.com:8443/a/b.git")]
    [TestCase("ssh://git@example.com:2222/a/b", "https://example.com/a/b")]
    [TestCase("/srv/git/kafkachaos", null)]
    [TestCase("", null)]
    public void Remote_AnyAddress_HasNoCredentials(string address, string? expected) =>
        Assert.That(GitRemote.Parse(address)?.AbsoluteUri, Is.EqualTo(expected));

    [TestCase("git@github.com:example/kafkachaos.git", "- uses: example/kafkachaos@v1\n")]
    [TestCase("https://example.com/kafkachaos", "KAFKACHAOS_REPOSITORY: \"https://example.com/kafkachaos\"")]
    [TestCase("", "KAFKACHAOS_REPOSITORY: \"${{ vars.KAFKACHAOS_REPOSITORY }}\"")]
    public void GitHubWorkflow_AnyOrigin_GetsTheToolFromThere(string origin, string line) =>
        Assert.That(new WorkflowText("nightly.yaml", GitRemote.Parse(origin), "v1").ForGitHub(), Does.Contain(line));

    private string Relative(string path) => Path.GetRelativePath(_folder, path);

    private string TextOf(string file) => File.ReadAllText(Path.Combine(_folder, file));

    private Task<string> TypeAsync(string script) => WarmTool.RunAsync(
        _folder,
        script,
        ("tool", typeof(CommandTree).Assembly.Location),
        ("samples", TeamRepository.Samples),
        ("compose", Compose),
        ("KAFKACHAOS_HOME", ""));
}

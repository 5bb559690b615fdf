using System.Text.RegularExpressions;
using KafkaChaos.Tests.Importing;
using NUnit.Framework;
using static KafkaChaos.Tests.Commands.TeamRepository;

namespace KafkaChaos.Tests.Commands;

/// <summary>What the gate says of a pull request that comes long after <c>init</c>.</summary>
[SecondTier, FixtureLifeCycle(LifeCycle.InstancePerTestCase)]
internal sealed class LaterEditTests : IDisposable
{
    private const string Described = "Topic: parcels\tPartitionCount: 1\tReplicationFactor: 3\tConfigs: min.insync.replicas=2\n"
        + "\tTopic: parcels\tPartition: 0\tLeader: 1\tReplicas: 1,2,3\tIsr: 1,2,3\n";

    private readonly TeamRepository _team = new();

    public void Dispose() => _team.Dispose();

    [TestCase("--topics parcels:6:3:2", "s/INSYNC_REPLICAS: 2/INSYNC_REPLICAS: 1/", "min.insync.replicas went from 2 to 1 (compose.yml:9")]
    [TestCase("--topics parcels:6:3:2", "/INSYNC_REPLICAS/d", "min.insync.replicas went from 2 to 1")]
    [TestCase("--topics parcels:6:3", "s/FACTOR: 3/FACTOR: 1/", "default.replication.factor went from 3 to 1")]
    [TestCase("", "s/INSYNC_REPLICAS: 2/INSYNC_REPLICAS: 1/", "min.insync.replicas went from 2 to 1")]
    public async Task Default_ThatTheTopicsOnlyRepeat_GetsWeaker_CannotBeToldUntilItIsConfirmed(
        string topics, string edit, string line)
    {
        _team.With(("compose.yml", Combined()), ("topics.txt", topics == "" ? Described : ""));
        await _team.TypeAsync($"kafkachaos init {Places} {topics}; {Gate}");

        var (code, output) = await _team.TryAsync($"sed -i '{edit}' compose.yml; {Gate}");

        Assert.That((code, output.Contains(line, StringComparison.Ordinal)), Is.EqualTo((2, true)), output);
        Assert.That((await _team.TryAsync($"kafkachaos init --accept; {Gate}")).Code, Is.EqualTo(2));
        await _team.TypeAsync($"{AcceptingCommandIn(output)}; {Gate}");
    }

    [TestCase("s/INSYNC_REPLICAS: 2/&\\n      KAFKA_NUM_IO_THREADS: 12/")]
    [TestCase("s/3.9.2/3.9.1/")]
    public async Task Edit_ThatCannotDecideTheVerdict_KeepsTheGateOpen(string edit)
    {
        _team.With(("compose.yml", Combined()));

        await _team.TypeAsync($"kafkachaos init {Places} --topics parcels:6:3:2; sed -i '{edit}' compose.yml; {Gate}");
    }

    [TestCase("none", false)]
    [TestCase("x --same-site y --same-site z", true)]
    public async Task SpreadRule_GetsWeaker_IsNotHiddenByTheOptionZones(string sites, bool needsNames)
    {
        _team.With(("kafka.yaml", TeamFiles.SpreadStrimzi()), ("carts.yaml", TeamFiles.StrimziTopic("replicas: 3")));
        await _team.TypeAsync($"kafkachaos init --zones x,y,z --same-site {sites}; {Gate}");

        var (code, output) = await _team.TryAsync($"sed -i s/DoNotSchedule/ScheduleAnyway/ kafka.yaml; {Gate}");

        Assert.That(code, Is.EqualTo(2), output);
        Assert.That(output, Does.Contain("(whenUnsatisfiable) changed"));
        Assert.That(_team.TextOf("resilience/nightly.yaml").Contains("zones:", StringComparison.Ordinal), Is.EqualTo(needsNames));
    }

    [Test]
    public async Task SpreadRule_ThatNeededTheOptionZones_GetsWeaker_CannotBeToldUntilItIsAccepted()
    {
        var withoutMinimum = TeamFiles.SpreadStrimzi().Replace("minDomains: 3, ", "", StringComparison.Ordinal);
        await _team.With(("kafka.yaml", withoutMinimum)).TypeAsync($"kafkachaos init {Places} --topics parcels:6:3; {Gate}");

        var (code, output) = await _team.TryAsync($"sed -i s/DoNotSchedule/ScheduleAnyway/ kafka.yaml; {Gate}");

        Assert.That(code, Is.EqualTo(2), output);
        await _team.TypeAsync($"{AcceptingCommandIn(output)}; {Gate}");
    }

    [Test]
    public async Task FirstHost_IsReplaced_StaysTheClusterOfTheGate()
    {
        _team.With([.. Enumerable.Range(1, 3).Select(id => ($"hosts/node{id}/server.properties", TeamFiles.CombinedProperties(id)))]);
        await _team.TypeAsync($"kafkachaos init {Places} --topics parcels:6:3:2; {Gate}");

        await _team.TypeAsync($"mv hosts/node1 hosts/node4; sed -i s/node1/node4/ hosts/*/*; kafkachaos init --accept; {Gate}");
    }

    [TestCase("kafkachaos init --same-site none --topics parcels:6:3")]
    [TestCase("kafkachaos init --topics parcels:6:3; sed -i '3s/ }$/, same-site: [none] }/' resilience/nightly.yaml")]
    public async Task Zone_ThatTheAnswerAboutSitesNeverSaw_CannotBeTold(string setUp)
    {
        var racks = Regex.Replace(Combined(), @"KAFKA_NODE_ID: (\d)", "$0\n      KAFKA_BROKER_RACK: hall-$1");
        await _team.With(("compose.yml", racks)).TypeAsync($"{setUp}; {Gate}");

        var (code, output) = await _team.TryAsync($"sed -i s/hall-3/hall-2b/ compose.yml; {Gate}");

        Assert.That((code, output.Contains("hall-2b", StringComparison.Ordinal)), Is.EqualTo((2, true)), output);
    }

    [Test]
    public async Task Release_ThatTheFilesNameLater_TakesThePlaceOfTheStoredOne()
    {
        _team.With(("compose.yml", Combined("${TAG}")));
        await _team.TypeAsync($"kafkachaos init {Places} --topics parcels:6:3 --version 3.7.0");

        var output = await _team.TypeAsync($"sed -i 's/${{TAG}}/3.9.1/' compose.yml; kafkachaos init --accept; {Gate} -v");

        Assert.That(output, Does.Match(@"version +3\.9\.1"));
    }

    [TestCase("mkdir -p tools/dev; echo 'services: { kafka: { image: \"apache/kafka:3.9.0\" } }' >tools/dev/compose.yml", 0)]
    [TestCase("mkdir staging; cp \"$samples\"/strimzi-kraft-rack/*.yaml staging; rm staging/expected.yaml", 0)]
    [TestCase("mv deploy/compose.yml deploy/docker-compose.yaml", 0)]
    [TestCase("cp -r deploy staging; echo 'services: [' >deploy/compose.yml", 64)]
    [TestCase("echo 'services: { keeper3: { deploy: { replicas: 0 } } }' >deploy/compose.prod.yml", 2)]
    public async Task Cluster_ThatInitChose_StaysThatOfTheGate(string edit, int expected)
    {
        await _team.With(("deploy/compose.yml", Ensemble(1, 2, 3))).TypeAsync($"kafkachaos init {Places}");

        var (code, output) = await _team.TryAsync($"{edit}; {Gate}{(expected == 0 ? " --verbose" : "")}");

        Assert.That(code, Is.EqualTo(expected), output);
        Assert.That(output, expected == 0 ? Does.Contain("3 ZooKeepers") : Does.Not.Contain("survives the loss"));
    }

    [TestCase("chart/values.yaml", "voters: 1", 2)]
    [TestCase("chart/templates/kafka.yaml", "replicas: {{ 1 }}", 2)]
    [TestCase("chart/values.yaml", "# Only a comment is new.\nvoters: 3", 0)]
    [TestCase("chart/README.md", "voters: 1", 0)]
    [TestCase("chart/values-prod.yaml", "voters: 1", 2)]
    [TestCase("envs/prod.yaml", "voters: 1", 2)]
    [TestCase("envs/other.yaml", "colors: 1", 0)]
    [TestCase("Makefile", "deploy:\n\thelm upgrade events chart \\\n\t  --set voters=1", 2)]
    [TestCase("Makefile", "lint:\n\tyamllint .\ndeploy:\n\thelm upgrade events chart", 0)]
    public async Task RenderedChart_OlderThanWhatItIsMadeOf_CannotBeTold(string file, string text, int expected)
    {
        _team.With(
            ("chart/Chart.yaml", "name: events"),
            ("chart/values.yaml", "voters: 3"),
            ("Makefile", "deploy:\n\thelm upgrade events chart"),
            ("chart/templates/kafka.yaml", "replicas: {{ .Values.voters }}"),
            ("rendered.yaml", $"# Source: events/templates/kafka.yaml\n{TeamFiles.SpreadStrimzi()}"));
        await _team.TypeAsync($"kafkachaos init rendered.yaml --same-site none --topics parcels:6:3; {Gate}");

        var (code, output) = await _team.With((file, text)).TryAsync(Gate);

        Assert.That(code, Is.EqualTo(expected), output);
        if (expected != 0)
        {
            Assert.That(await _team.TypeAsync($"{AcceptingCommandIn(output)}; {Gate}"), Does.Contain("rendered it again"));
        }
    }

    [TestCase("s/INSYNC_REPLICAS: 2/INSYNC_REPLICAS: 1/", 2)]
    [TestCase("s/3.9.2/3.9.1/", 0)]
    public async Task Snapshot_ThatTheGateReadsInPlaceOfTheFiles_MustNotHideAHarmfulEdit(string edit, int expected)
    {
        await _team.With(("compose.yml", Combined())).TypeAsync($"kafkachaos init {Places} --topics parcels:6:3");

        var (code, output) = await _team.TryAsync(
            $"sed -i '{edit}' compose.yml; kafkachaos plan resilience/my-cluster.yaml --must-survive site");

        Assert.That(code, Is.EqualTo(expected), output);
    }

    [Test]
    public async Task Hint_OfASuite_NamesItsKeyAndLine_AndASecondInitDoesNotDropTheOption()
    {
        await _team.With(("compose.yml", Combined())).TypeAsync($"kafkachaos init {Places}; kafkachaos init {Places}");

        var (_, hint) = await _team.TryAsync(Gate);
        var (code, refusal) = await _team.TryAsync($"kafkachaos init {Places} --topics parcels:6:3");

        Assert.That(hint, Does.Contain("topics: [NAME:PARTITIONS:REPLICAS:MIN_INSYNC] in resilience/nightly.yaml:3"));
        Assert.That(code, Is.EqualTo(64), refusal);
        Assert.That(refusal, Does.Contain("resilience/nightly.yaml:3").And.Contain("topics: [").And.Contain("parcels:6:3"));
        await _team.TypeAsync($"sed -i '3s/ }}$/, topics: [parcels:6:3] }}/' resilience/nightly.yaml; {Gate}");
    }

    [Test]
    public async Task Hint_ForNodesWithoutARack_NamesTheZonesOfTheOthers()
    {
        var services = ((int[])[1, 2, 3, 7, 8, 9]).Select(id => $"\n  c{id}: {{ image: 'apache/kafka:3.9.2', environment: {{ "
            + $"KAFKA_NODE_ID: {id}, KAFKA_CONTROLLER_QUORUM_VOTERS: '7@c7:9093,8@c8:9093,9@c9:9093', KAFKA_PROCESS_ROLES: "
            + (id < 7 ? $"broker, KAFKA_BROKER_RACK: hall-{id} }} }}" : "controller } }"));
        _team.With(("compose.yml", $"services:{string.Concat(services)}"));

        var (_, hint) = await _team.TryAsync("kafkachaos plan . --topics parcels:6:3:2 --must-survive zone");

        Assert.That(hint, Does.Contain("with --zones hall-1,hall-2,hall-3"));
    }

    [Test]
    public async Task Hints_ForOneOfTwoClusters_KeepTheOptionsAndQuoteTheName()
    {
        _team.With(("eu west/compose.yml", Combined()), ("us $(old);/compose.yml", Combined()));

        var (_, offer) = await _team.TryAsync($"kafkachaos init {Places} --topics parcels:6:3");
        var (_, hint) = await _team.TryAsync($"kafkachaos plan . {Places} --topics parcels:6:3 --must-survive site");

        Assert.That(hint, Does.Contain("--cluster 'eu west'"));
        await _team.TypeAsync($"{offer[offer.LastIndexOf("kafkachaos init", StringComparison.Ordinal)..]}\n{Gate}");
    }

    [Test]
    public async Task Ensemble_GetsALimitForEachPause_AndOnlyTakesTheNameThatResultsShow()
    {
        await _team.With(("compose.yml", Ensemble(1, 2, 3))).TypeAsync($"kafkachaos init {Places}");

        var output = await _team.TypeAsync("kafkachaos validate resilience/nightly.yaml --only isolate-the-leader-zookeeper-only");

        Assert.That(_team.TextOf("resilience/nightly.yaml"), Does.Contain("isolate-the-controllers-zone: 12s"));
        Assert.That(output, Does.Contain("will run: isolate-the-leader-zookeeper-only").And.Not.Contain("restart-one"));
    }

    internal static string AcceptingCommandIn(string output) =>
        Regex.Match(output, "kafkachaos init --accept.*").Value is [_, ..] command
        ? command
        : throw new AssertionException($"No command accepts the change:\n{output}");
}

using NUnit.Framework;

namespace KafkaChaos.Tests.Commands;

/// <summary>On a team's own files, commands say what is true and needs an action.</summary>
[FixtureLifeCycle(LifeCycle.InstancePerTestCase)]
[SecondTier]
public sealed class NeedlessWarningTests : IDisposable
{
    private const string Answers = "--zones keep1=north,keep2=south,keep3=west --same-site north,south --topics orders:6:3:2";
    private const string Releases = "--version 3.6.0 --zookeeper-version 3.8.6";
    private const string OwnSettings = "because runs have their own";
    private const string Unit = "[Service]\nExecStart=/opt/kafka_2.13-3.6.0/bin/kafka-server-start.sh server.properties\n";

    private static readonly string[] Racks = ["north", "south", "west"];

    private readonly TeamRepository _repository = new TeamRepository().With([.. Enumerable.Range(1, 3).SelectMany(FilesOf)]);

    public void Dispose() => _repository.Dispose();

    [Test]
    public async Task Plan_WithOpenValues_NamesTheNodesAndWarnsOfNoGuessedRelease()
    {
        var guessed = await _repository.TypeAsync("kafkachaos plan");
        var stated = await _repository.TypeAsync($"kafkachaos plan {Answers} --zookeeper-version 3.8.4");

        Assert.Multiple(() =>
        {
            Assert.That(guessed, Does.StartWith("Can't tell what the loss of a zone does: nothing says where keep1, keep2 and keep3 are."));
            Assert.That(guessed, Does.Contain("unknown for keep1, keep2, keep3").And.Not.Contain("ZOOKEEPER-"));
            Assert.That(guessed, Does.Contain("assumed; inter.broker.protocol.version suggests 3.6"));
            Assert.That(stated, Does.Contain("ZOOKEEPER-4643").And.Contain("You can't lose site north-south: "));
        });
    }

    [Test]
    public async Task Release_InTheFolderOfAUnit_IsToldAndOfferedButNotTakenUnseen()
    {
        _repository.With(
            ("units/kafka.service", $"# Was /opt/kafka_2.12-2.8.1\n{Unit}"),
            ("units/zookeeper.service", "ExecStart=/opt/apache-zookeeper-3.8.6-bin/bin/zkServer.sh start-foreground zoo.cfg"));

        var unseen = await _repository.TypeAsync($"kafkachaos import . {Answers}");
        var (_, seen) = await _repository.AnswerAsync(
            $"kafkachaos import . {Answers} --zookeeper-version 3.8.6", ("Which release of Kafka", ""));

        Assert.That(unseen, Does.Contain("Kafka 3.9.2 is assumed; units/kafka.service:3 suggests 3.6.0. Give"));
        Assert.That(unseen, Does.Contain("ZooKeeper 3.8.4 is assumed; units/zookeeper.service:1 suggests 3.8.6. Give"));
        Assert.That(seen, Does.Contain("version: 3.6.0  # --version"));
    }

    [Test]
    public async Task Warnings_ThatNeedNoAction_AreOnlyShownWithVerbose()
    {
        string[] commands =
        [
            $"init {Answers} {Releases} --ci none --folder ${{verbose:+other-}}resilience",
            $"import . {Answers} {Releases}",
            $"plan {Answers} {Releases} --format json",
            "validate resilience/nightly.yaml",
            "needs-docker run resilience/nightly.yaml",
        ];
        foreach (var command in commands)
        {
            var script = $"dotnet \"$tool\" {command} $verbose 2>&1 > /dev/null || test $? = 3";
            var (usual, verbose) = (await _repository.TypeAsync(script), await _repository.TypeAsync($"verbose=-v; {script}"));

            Assert.Multiple(() =>
            {
                Assert.That(usual, Does.Not.Contain(OwnSettings).And.Not.Contain("log.retention"), command);
                Assert.That(usual, Does.Contain("has no such setting: replica.lag.time.max."), command);
                Assert.That(verbose, Does.Contain(OwnSettings).And.Not.Contain("Logins"), command);
            });
        }

        Assert.That(await _repository.TypeAsync("kafkachaos validate resilience/nightly.yaml"), Does.EndWith("warnings: 1"));
        Assert.That(await _repository.TypeAsync("kafkachaos validate resilience --format json"), Does.Contain(OwnSettings));
    }

    [Test]
    public async Task File_WithAMistypedName_IsAnsweredWithItsNeighbor([Values("run", "validate", "plan")] string verb)
    {
        _repository.With(("resilience/nightly.yaml", "scenarios: [lose-the-controller]"));

        var (code, output) = await _repository.TryAsync($"kafkachaos {verb} resilience/nightly.yml");

        Assert.That((code, output), Is.EqualTo((64, output)));
        Assert.That(output, Does.Contain("did you mean resilience/nightly.yaml?"));
    }

    private static (string, string)[] FilesOf(int id) =>
    [
        ($"hosts/feed{id}/server.properties", $"""
            broker.id={id}
            broker.rack={Racks[id - 1]}
            listeners=PLAINTEXT://feed{id}.example:9092
            log.dirs=/data
            log.retention.hours=72
            default.replication.factor=3
            min.insync.replicas=2
            replica.lag.time.max=9
            inter.broker.protocol.version=3.6
            zookeeper.connect=keep1.example:2181,keep2.example:2181,keep3.example:2181
            """),
        ($"hosts/keep{id}/myid", $"{id}"),
        ($"hosts/keep{id}/zoo.cfg", """
            dataDir=/data
            clientPort=2181
            server.1=keep1.example:2888:3888
            server.2=keep2.example:2888:3888
            server.3=keep3.example:2888:3888
            """),
    ];
}

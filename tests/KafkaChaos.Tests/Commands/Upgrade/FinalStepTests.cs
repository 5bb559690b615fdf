using KafkaChaos.Model;
using KafkaChaos.Tool;
using NUnit.Framework;

namespace KafkaChaos.Tests.Commands;

/// <summary>What a runbook has before a step without a rollback, and what its checks print.</summary>
internal sealed class FinalStepTests
{
    private static readonly string[] Brokers = ["east-broker", "west-broker", "north-broker"];
    private static readonly string[] AllNodes = [.. Brokers, "controller-1", "controller-2", "controller-3"];

    private string _folder = "";

    [SetUp]
    public void MakeFolder() => _folder = Directory.CreateTempSubdirectory("final-step-").FullName;

    [TearDown]
    public void RemoveFolder() => Directory.Delete(_folder, recursive: true);

    [TestCase("Protocol", "3.9.2", false)]
    [TestCase("End", "3.9.2", true)]
    [TestCase("Finalize", "4.3.1", true)]
    public void FinalStage_BeforeItChangesAnything_AsksEveryNodeForItsRelease(string work, string release, bool hasControllers)
    {
        var before = Before(work);

        var check = before.OfType<Instruction.Shell>().Single(shell => shell.Prints?.Contains(release) == true);

        Assert.That(check.Nodes, Is.EquivalentTo(hasControllers ? AllNodes : Brokers));
        Assert.That(before[0].Text, Does.Contain("production run"));
    }

    // The files on disk are new in each case, as after a package was upgraded.
    [TestCase("kafka_2.13-3.9.2.jar", "3.9.2")]
    [TestCase("kafka_2.12-3.6.0.jar", "3.6.0")]
    [TestCase("kafka_2.13-7.9.0-ccs.jar", "7.9.0")]
    [Slow]
    public async Task CheckOfTheRelease_PrintsWhatTheNodesOwnProcessHasOpen(string jar, string printed)
    {
        var check = Before("Protocol").OfType<Instruction.Shell>().Single(shell => shell.Nodes.Count > 0);
        var script = $$"""
            touch {{jar}} kafka_2.13-4.3.1.jar
            # The pipe stays open, or the second read could meet the end of the first node's line.
            mkfifo started; exec 4<>started
            node() {
              bash -c 'echo >&4; read -r' "$1" 3<"$2" < <(tail --pid=$$ -f /dev/null) >/dev/null 2>&1 &
              read -r <&4
            }
            node "$PWD/broker.properties" {{jar}}
            node "$PWD/broker.properties.of-a-neighbor" kafka_2.13-4.3.1.jar
            rm {{jar}}; touch kafka_2.13-3.9.2.jar
            CONFIG=$PWD/broker.properties
            {{string.Join('\n', check.Lines)}}
            """;

        Assert.That((await Bash.TryAsync(_folder, script)).Output.Trim(), Is.EqualTo(printed));
    }

    [TestCase("broker", true)]
    [TestCase("", false)]
    public async Task CheckOfTheMode_HoldsOnlyIfEveryBrokerHasARole(string roleOfLast, bool holds)
    {
        var check = Before("End").OfType<Instruction.Shell>()
            .Single(shell => shell.Lines.Any(line => line.Contains("kafka-configs.sh", StringComparison.Ordinal)));
        var described = string.Concat(((string[])["broker", "broker", roleOfLast]).Select((role, index) =>
            $"All configs for broker {index + 1} are:\n  log.dirs=/data sensitive=false synonyms={{}}\n"
            + $"  process.roles={role} sensitive=false synonyms={{DEFAULT_CONFIG:process.roles=}}\n"));

        var output = await Bash.RunAsync(
            _folder, $"kafka-configs.sh() {{ printf %s \"$TEXT\"; }}\n{string.Join('\n', check.Lines)}", ("TEXT", described));

        Assert.That(output.Split('\n').ToHashSet().SetEquals(check.Prints!), Is.EqualTo(holds), output);
        Assert.That(check.Text, Does.Contain("3 is north-broker (north)"));
    }

    [TestCase("zookeeper:3.9.4")]
    [TestCase("4.3.1")]
    public async Task ZooKeepersData_BeforeAnyChange_IsCopiedWithItsTransactionLogs(string to)
    {
        var actions = new TeamCluster { ZooKeeperVersion = "3.8.4" }.Plan(to).Stages[0].Actions;
        var backup = actions.TakeWhile(action => action is Instruction.Shell or Instruction.Note)
            .Single(action => action.Lines.Any(line => line.Contains("BACKUP_DIR", StringComparison.Ordinal)));
        var script = $"""
            mkdir -p 'snap shots/version-2' logs elsewhere kept; ln -s ../elsewhere logs/version-2
            touch 'snap shots/version-2/snapshot.1' logs/version-2/log.1
            printf 'dataDir = %s/snap shots\r\n#dataLogDir=/old\ndataLogDir\t: %s/logs \n' "$PWD" "$PWD" >zoo.cfg
            CONFIG=zoo.cfg BACKUP_DIR=kept
            {string.Join('\n', backup.Lines)}
            """;

        await Bash.RunAsync(_folder, $"{script}\nrm -r elsewhere");

        var kept = Directory.GetFiles(Path.Combine(_folder, "kept"), "*", SearchOption.AllDirectories);
        Assert.That(kept.Select(Path.GetFileName), Is.EquivalentTo(["snapshot.1", "log.1"]));
        Assert.That(backup.Nodes, Has.Count.EqualTo(3));
    }

    [TestCase("3.4.14", true)]
    [TestCase("3.5.10", false)]
    public void Rollback_ToZooKeeper34_NamesItsCondition(string from, bool hasCondition)
    {
        var topology = new TeamEnsemble { Version = from }.Topology();

        var plan = UpgradePlan.Of("zoo", topology, "zookeeper:3.9.4", UpgradePlatform.Kafka);

        Assert.That(plan.Answer[1].Contains("container", StringComparison.Ordinal), Is.EqualTo(hasCondition));
        Assert.That(plan.Stages[0].Back!.Contains("container", StringComparison.Ordinal), Is.EqualTo(hasCondition));
    }

    [Test]
    public void Controllers_WithTheBrokersJaasFile_AreToldOfJavasOption() => Assert.That(
        new TeamCluster("zookeeper.set.acl=true").Plan().Stages[0].Actions.OfType<Instruction.Copy>().Single().Text,
        Does.Contain("-Djava.security.auth.login.config"));

    [TestCase("4.3.1", true)]
    [TestCase("4.0.0", false)]
    public void Voters_OnceTheQuorumIsDynamic_AreReplacedByBootstrapServers(string to, bool isDynamic)
    {
        var cluster = new TeamCluster { IsKRaft = true };
        var team = new PrintedEdits(cluster.Plan(to), cluster.Files(cluster.Topology()));

        team.Follow(2, isRollback: false);

        Assert.That(team.Starts, Has.Count.EqualTo(isDynamic ? 3 : 0));
        Assert.That(team.Starts.Select(start => start.Lines), Has.All.Not.ContainKey("controller.quorum.voters"));
        Assert.That(
            team.Starts.Select(start => start.Lines["controller.quorum.bootstrap.servers"]),
            Has.All.EqualTo("east:9093,north:9093,west:9093"));
    }

    [Test]
    public void CheckOfTheControllersLag_WaitsUntilAStoppedOneWouldShowIt()
    {
        var restart = new TeamCluster { IsKRaft = true }.Plan().Stages[0].Actions.OfType<Instruction.Restart>().Single();

        Assert.That(restart.Waits[^1].Lines.Single(), Does.Match(@"^sleep [2-9]\b.*kafka-metadata-quorum"));
    }

    private static List<Instruction> Before(string work) =>
    [
        .. new TeamCluster { Version = "3.6.0" }.Plan().Stages.Single(stage => $"{stage.Work}" == work).Actions
            .TakeWhile(action => action is Instruction.Note or Instruction.Shell { Prints: not null }),
    ];
}

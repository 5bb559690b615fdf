using KafkaChaos.Model;
using KafkaChaos.Reports;
using KafkaChaos.Scenarios;
using KafkaChaos.Tests.Importing;
using KafkaChaos.Tool;
using NUnit.Framework;

namespace KafkaChaos.Tests.Commands;

/// <summary>Upgrades that failed for real teams, from their files through the import to the plan.</summary>
internal sealed class UpgradeCaseTests
{
    private const string FirstLines = "east.properties:1, north.properties:1, west.properties:1";

    [Test]
    public void HealthyClusterOnZooKeeper_IsReady_InAShortPlanThatNamesTheMetrics()
    {
        var printed = Print(new TeamCluster().Plan());

        Assert.That(printed, Does.StartWith("Ready: Kafka 3.9.2 can go to 4.3.1 in 5 stages, through KRaft.\n"));
        Assert.That(printed.Split('\n', StringSplitOptions.RemoveEmptyEntries), Has.Length.AtMost(25));
        Assert.That(printed, Does.Contain("kafka.controller").And.Contain("SessionExpireListener"));
    }

    [TestCase("segment.bytes=524288", "at least 1048576")]
    [TestCase("message.format.version=2.8-IV1", "--delete-config")]
    [TestCase("message.timestamp.difference.max.ms=86400000", "message.timestamp.after.max.ms")]
    public void TopicSetting_ThatKafka4RefusesOrDrops_IsInTheWay(string setting, string remedy)
    {
        var found = InTheWay(new TeamCluster { Topics = ["", $"cleanup.policy=compact,delete,{setting}"] }.Plan());

        Assert.That(found.What, Does.Contain($"{setting} of the topic flags-1"));
        Assert.That(found.Place, Is.EqualTo("topics.txt:5"));
        Assert.That(found.Do, Does.Contain(remedy));
    }

    [TestCase("4.0.0", true)]
    [TestCase("4.3.1", false)]
    public void ReleaseWithoutItsOwnJars_IsCalledInferred_AndHasItsOwnBugs(string to, bool isBetween)
    {
        var plan = new TeamCluster { Topics = ["message.format.version=2.8-IV1"] }.Plan(to);

        Assert.That(
            plan.Answer.Contains($"What {to} accepts is inferred from the jars of Kafka 4.3.1."), Is.EqualTo(isBetween));
        Assert.That(plan.Obstacles.Any(obstacle => obstacle.Source == "KAFKA-19851"), Is.EqualTo(isBetween));
    }

    [Test]
    public void RefusedValue_OnOneBrokerOfThree_IsInTheWay() => Assert.That(
        InTheWay(new TeamCluster("log.segment.bytes=1048576") { OnlyOnLast = "log.segment.bytes=65536" }.Plan()).Place,
        Is.EqualTo("north.properties:8"));

    [TestCase("2.8.2", "authorizer.class.name=kafka.security.auth.SimpleAclAuthorizer", "authorizer.AclAuthorizer")]
    [TestCase("2.8.2", "advertised.host.name=kafka.example.com", "advertised.listeners")]
    [TestCase("3.9.2", "delegation.token.master.key=hunter2", "delegation.token.secret.key")]
    [TestCase(
        "3.9.2",
        "listener.name.out.oauthbearer.sasl.server.callback.handler.class="
        + "org.apache.kafka.common.security.oauthbearer.secured.OAuthBearerValidatorCallbackHandler",
        "oauthbearer.OAuthBearerValidatorCallbackHandler")]
    public void NameOrClass_ThatAReleaseOnTheWayLacks_IsInTheWay(string version, string line, string successor)
    {
        var found = InTheWay(new TeamCluster(line) { Version = version }.Plan());

        Assert.That(found.Do, Does.Contain(successor));
        Assert.That(found.Place, Is.EqualTo(FirstLines));
    }

    [TestCase("log.message.format.version=2.8")]
    [TestCase("zookeeper.set.acl=true")]
    [TestCase("sasl.jaas.config=org.apache.kafka.common.security.scram.ScramLoginModule required;")]
    [TestCase("auto.include.jmx.reporter=false")]
    [TestCase("replica.selector.class=org.apache.kafka.common.replica.RackAwareReplicaSelector")]
    [TestCase("ssl.keystore.location=${file:/run/secrets:path}")]
    public void Setting_ThatDoesNoHarm_LeavesTheClusterReady(string line) =>
        Assert.That(new TeamCluster(line).Plan().Readiness, Is.EqualTo(UpgradeReadiness.Ready));

    [TestCase("metric.reporters=org.apache.kafka.common.metrics.JmxReporter,com.example.Reporter", "com.example.Reporter")]
    [TestCase("principal.builder.class=${BUILDER}", "principal.builder.class")]
    [TestCase("listener.name.out.plain.sasl.jaas.config=com.example.Ldap required pw=\"x\";", "com.example.Ldap in")]
    [TestCase("log.segment.bytes=${SEGMENT}", "log.segment.bytes")]
    public void PlugInOrExpression_MakesThePlanUnableToTell(string line, string named)
    {
        var plan = new TeamCluster(line).Plan();

        Assert.That(plan.Answer[0], Does.StartWith("Can't tell"));
        Assert.That(plan.Obstacles[0].What, Does.Contain(named));
        Assert.That(plan.Obstacles[0].Place, Is.EqualTo(FirstLines));
    }

    [TestCase("metric.reporters=com.example.Reporter", "Try it with run upgrade")]
    [TestCase("listener.name.out.oauthbearer.sasl.server.callback.handler.class=com.example.Tokens", "No rehearsal runs it")]
    public void PlugIn_IsSentToTheRehearsal_OnlyIfThatRunsIt(string line, string advice) =>
        Assert.That($"{new TeamCluster(line).Plan().Obstacles[0]}", Does.Contain(advice));

    [TestCase("controller.quorum.voters=1@0.0.0.0:9093,2@west:9093,3@north:9093", "voter at 0.0.0.0")]
    [TestCase("offsets.topic.replication.factor=1", "__consumer_offsets")]
    public void Cause_ThatNoJarDeclares_IsInTheWay(string line, string named) =>
        Assert.That(
            InTheWay(new TeamCluster(line) { IsKRaft = true, Version = "3.6.0" }.Plan()).What, Does.Contain(named));

    [TestCase("__consumer_offsets")]
    [TestCase("__transaction_state")]
    public void InternalTopic_DescribedWithOneReplica_IsInTheWay_AndNoDoubt(string topic)
    {
        var described = $"Topic: {topic}\tPartitionCount: 1\tReplicationFactor: 1\tConfigs: cleanup.policy=compact\n"
            + $"\tTopic: {topic}\tPartition: 0\tLeader: 1\tReplicas: 1\tIsr: 1";
        var cluster = new TeamCluster { Topics = [$"\n{described}"] };

        Assert.That(cluster.Topology().Unconfirmed, Is.Empty);
        Assert.That(InTheWay(cluster.Plan()).What, Does.StartWith(topic));
    }

    [Test]
    public void VoterWithoutAFile_MakesThePlanUnableToTell()
    {
        var cluster = new TeamCluster("controller.quorum.voters=1@east:9093,2@west:9093,3@north:9093,4@south:9093");

        Assert.That((cluster with { IsKRaft = true }).Plan().Obstacles[0].What, Does.Contain("every controller"));
    }

    [TestCase("message.format.version=3.0-IV1,message.downconversion.enable=true")]
    [TestCase("leader.replication.throttled.replicas=0:1,1:2")]
    public void TopicSetting_ThatDoesNoHarm_LeavesTheClusterReady(string settings) =>
        Assert.That(Print(new TeamCluster { Topics = [settings] }.Plan()), Does.StartWith("Ready:"));

    [Test]
    public void Plan_FilesOfSomeBrokersAreMissing_CannotTell()
    {
        var cluster = new TeamCluster
        {
            EditFolder = folder => Array.ForEach(Directory.GetFiles(folder, "*st.properties"), File.Delete),
        };

        Assert.That(Print(cluster.Plan()), Does.StartWith("Can't tell"));
    }

    [Test]
    public void PlanAndRehearsal_SomeTopicsWereNotRead_SaySo()
    {
        var topology = new TeamCluster().Topology() with
        {
            Unconfirmed = ["A script creates more topics."],
            UnconfirmedValues = Deciding.FurtherTopics,
        };

        Assert.That(Print(UpgradePlan.Of("team", topology, "4.3.1", UpgradePlatform.Kafka)), Does.StartWith("Can't tell"));
        Assert.That(RehearsedTopology.Of(topology).Rehearsal!.Missing, Has.One.Contains("unconfirmed"));
    }

    [Test]
    public void Import_DefaultQuota_DoesNotLimitTheLoad()
    {
        var topology = new TeamCluster("quota.producer.default=1024") { Version = "2.8.2" }.Topology();

        Assert.That(topology.Kafka!.Settings, Does.Not.ContainKey("quota.producer.default"));
        Assert.That(topology.Original!.Find("quota.producer.default")?.Value, Is.EqualTo("1024"));
    }

    [Test]
    public void AclAuthorizer_IsChangedByTheStageThatRestartsBrokersOnKRaft()
    {
        var plan = new TeamCluster(TeamCluster.Acls, "super.users=User:CN=broker").Plan();

        var edit = plan.Files.Single(file => file.Stage == 2).Edits.Single(edit => edit.IsSpecific);
        Assert.That(plan.Readiness, Is.EqualTo(UpgradeReadiness.Ready));
        Assert.That((edit.Value, edit.Place), Is.EqualTo((MigrationSettings.KRaftAuthorizer, FirstLines)));
        Assert.That(NewControllers(plan), Does.Contain($"{edit.Name}={edit.Value}").And.Some.StartsWith("super.users="));
    }

    [Test]
    public void NewControllers_GetWhatTheyDecideOnKRaft()
    {
        string[] lines =
            ["num.partitions=12", "create.topic.policy.class.name=com.example.Policy", "delete.topic.enable=false"];

        var plan = new TeamCluster([.. lines, "num.replica.fetchers=4"]).Plan();

        Assert.That(
            NewControllers(plan), Is.EquivalentTo([.. lines, "default.replication.factor=3", "min.insync.replicas=2"]));
        Assert.That(plan.Obstacles[0].Do, Does.Contain("controllers need its jar"));
    }

    [Test]
    public void GeneratedIds_AreInTheWayOfAMigration([Values("broker.id.generation.enable=true", "")] string line) =>
        Assert.That(InTheWay(new TeamCluster(line) { HasIds = false }.Plan()).Do, Does.Contain("meta.properties"));

    [TestCase("0.0.0.0", "7.9.0", UpgradeReadiness.NotReady)]
    [TestCase("0.0.0.0", "3.9.1", UpgradeReadiness.Ready)]
    [TestCase("", "3.9.0", UpgradeReadiness.Ready)]
    public void ControllerOnAllAddresses_StopsOnlyKafka390(string host, string to, UpgradeReadiness readiness)
    {
        var cluster = new TeamCluster($"listeners=PLAINTEXT://0.0.0.0:9092,VOTES://{host}:9093");

        Assert.That((cluster with { IsKRaft = true, Version = "3.8.1" }).Plan(to).Readiness, Is.EqualTo(readiness));
    }

    [Test]
    public void Scram_WarnsOfOldLibrdkafka_AndNamesNoMetricThatClearsIt()
    {
        Assert.That(Print(new TeamCluster(TeamCluster.Scram).Plan()), Does.Contain("2.6.1").And.Not.Contain("Deprecated"));
        Assert.That(Print(new TeamCluster().Plan()), Does.Not.Contain("librdkafka"));
    }

    [TestCase("ephemeral", "cluster.yaml:5")]
    [TestCase("persistent-claim", null)]
    public void StrimziStorage_IsInTheWayOnlyIfItIsEphemeral(string type, string? place)
    {
        var (name, text) = TeamFiles.Strimzi();
        var file = text.Replace("rack:", $"storage: {{ type: {type} }}, rack:", StringComparison.Ordinal)
            .Replace("shop", "shop, annotations: { strimzi.io/node-pools: enabled }", StringComparison.Ordinal);

        var plan = UpgradePlan.Of(
            "shop", Imported.Of(Imported.ThreeSites, (name, file)).Topology, "4.3.1", UpgradePlatform.Strimzi);

        Assert.That(
            plan.Answer[0], Does.Match(place is null ? "^Ready, .*if your topics have no settings" : "^Not ready: 1 "));
        Assert.That(plan.Obstacles[0].Place, Is.EqualTo(place));
    }

    [TestCase("ssl.key.password=com.example.Hunter2")]
    [TestCase("listener.name.out.plain.sasl.jaas.config=com.sun.Module required user_admin=\"hunter2\";")]
    [TestCase("listener.name.out.ssl.keystore.key=hunter2")]
    [TestCase("sasl.oauthbearer.token.endpoint.url=https://admin:hunter2@login.example.com/token")]
    [TestCase("sasl.oauthbearer.jwks.endpoint.url=https://login.example.com/keys?code=hunter2")]
    [TestCase("sasl.kerberos.kinit.cmd=/bin/kinit -p hunter2")]
    [TestCase("ssl.keystore.key=-----BEGIN KEY-----\nMIIhunter2AB\nxhunter2==")]
    [TestCase("acme.audit.pin=com.example.Hunter2")]
    public void Import_ValueThatMayBeASecret_KeepsOnlyTheNameAndThePlace(string line)
    {
        var name = line.Split('=')[0];

        var text = new TeamCluster(line).Imported();

        Assert.That(text, Does.Not.Contain("hunter2").IgnoreCase);
        var kept = ScenarioReader.ReadTopologyText(text, "team.yaml").Topology!.Original!.Find(name);
        Assert.That(kept, Is.EqualTo(new StatedSetting(name, null, FirstLines)));
    }

    [TestCase("", "--must-be-ready", 0), SecondTier]
    [TestCase("log.segment.bytes=65536", "--must-be-ready", 1)]
    [TestCase("metric.reporters=com.example.Reporter", "--must-be-ready", 2)]
    [TestCase("log.segment.bytes=65536", "", 0)]
    public async Task ExitCode_TellsTheAnswerOnlyOnRequest(string line, string option, int expected)
    {
        var (code, output) = await Bash.TryAsync(
            AppContext.BaseDirectory,
            $"dotnet KafkaChaos.Tool.dll plan - --to 4.3.1 {option} <<<\"$TOPOLOGY\"",
            ("TOPOLOGY", new TeamCluster(line).Imported()));

        Assert.That(code, Is.EqualTo(expected), output);
    }

    private static UpgradeObstacle InTheWay(UpgradePlan plan)
    {
        Assert.That(plan.Answer[0], Does.StartWith("Not ready: 1 thing"), Print(plan));
        return plan.Obstacles[0];
    }

    private static List<string> NewControllers(UpgradePlan plan) =>
        [.. plan.Files[0].Edits.Where(edit => edit.IsSpecific).Select(edit => $"{edit.Name}={edit.Value}")];

    private static string Print(UpgradePlan plan)
    {
        using var text = new StringWriter();
        var console = StandardOutput.Plain(text);
        console.Profile.Width = 100;
        UpgradeReport.Write(console, plan, ReportFormat.Table, reasons: false);
        return text.ToString();
    }
}

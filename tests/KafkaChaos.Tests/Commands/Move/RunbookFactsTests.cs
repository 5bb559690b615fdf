using System.Diagnostics;
using KafkaChaos.Importing;
using KafkaChaos.Model;
using KafkaChaos.Planning;
using KafkaChaos.Runs;
using KafkaChaos.Tool;
using NUnit.Framework;
using static KafkaChaos.Tests.Commands.TeamLayouts;

namespace KafkaChaos.Tests.Commands;

/// <summary>A runbook says of a cluster only what its topology says, and checks the rest.</summary>
[SecondTier]
internal sealed class RunbookFactsTests
{
    private const string NewHosts = "nodes: { zookeeper-c-1: { host: zk4 }, kafka-c-1: { host: k4 } }";

    [TestCase("'reconfig -add server.4=zk4:2888:3888:participant;2181 -remove 3' quit | zkCli.sh -server zk1:2181 ")]
    [TestCase("--bootstrap-server k1:9092 --describe --broker-list 1003 ")]
    [TestCase("\nbroker.id=1\nbroker.rack=c\nzookeeper.connect=zk1:2181,zk2:2181,zk3:2181,zk4:2181/prod\n")]
    [TestCase("\nserver.3=zk3:2888:3888:participant;2181\n")]
    public void Runbook_OfImportedFiles_HasTheirIdsHostsAndChroot(string part) =>
        Assert.That(string.Join('\n', LinesOf(Forward(RunbookOf(Imported(), Wanted(ZooKeeper, NewHosts))))), Does.Contain(part));

    [Test]
    public void WantedLayout_ThatNamesAHost_KeepsThatNode() => Assert.That(
        LinesOf(Forward(RunbookOf(Imported(), Wanted(ZooKeeper, "nodes: { zookeeper-a-1: { host: zk3 } }")))),
        Has.One.Contains("-remove 1"));

    [TestCase("nodes: { kafka-c-1: { id: 1001 } }", "kafka-c-1 can't have the id 1001")]
    [TestCase("nodes: { kafka-a-1: { port: 9999 } }", "k1 keeps its port 9092")]
    [TestCase("chroot: /other", "The chroot stays /prod")]
    public void WantedFact_ThatAMoveCannotBringAbout_IsNamedFirst(string deployment, string sentence) =>
        Assert.That(RunbookOf(Imported(), Wanted(ZooKeeper, deployment)).Answer[0], Does.Contain(sentence));

    [Test]
    public void Move_OfAClusterThatStrimziRuns_IsRefused()
    {
        var today = Importing.Imported.Of(Importing.Imported.ThreeSites, Importing.TeamFiles.Strimzi()).Topology;

        Assert.That(MoveObjections.Of(new(today, today)), Has.One.Contains("the Strimzi operator would undo"));
    }

    [TestCase("", VoterMethod.Restart, "has reconfigEnabled")]
    [TestCase("nodes: { zookeeper-c-1: { host: zk3 } }", VoterMethod.Reconfig, "the host and a port of zk3")]
    public void Move_ThatTheFactsRuleOut_IsRefused(string deployment, VoterMethod method, string objection) => Assert.That(
        MoveObjections.Of(new(Imported().Read(), Wanted(ZooKeeper, deployment).Read()) { Method = method }), Has.One.Contains(objection));

    [TestCase(ZooKeeper, VoterMethod.Restart)]
    [TestCase(ZooKeeper, VoterMethod.Reconfig)]
    [TestCase(KRaft, VoterMethod.Restart)]
    public void Runbook_WithoutFacts_ExplainsEveryPlaceholderAndCallsNoToolUntilTheyAreSet(string software, VoterMethod method)
    {
        var runbook = RunbookOf(Today(software), Wanted(software), method);
        var all = Forward(runbook).Concat(runbook.Stages.SelectMany(stage => stage.Rollback)).ToList();
        var commands = all.SelectMany(action => action.WithAllParts()).OfType<Instruction.Shell>().SelectMany(shell => shell.Lines);
        var tools = KafkaTool.All.Select(tool => tool.Script).Concat(["zkCli.sh", "nc", "mkdir"]);
        var script = $"exec 3>&1 2>&1\n{string.Concat(tools.Select(tool => $"{tool}() {{ echo CALLED >&3; }}\n"))}"
            + string.Concat(commands.Distinct().Select(command => $"( {command} ) </dev/null\n"));

        Assert.That(LinesOf(all), Has.None.Match(@"\b(2181|2888|909\d)\b|(kafka|zookeeper|controller)-[abc]-|server\.\d|\.id=\d"));
        Assert.That(LinesOf(all).SelectMany(Placeholder.VariablesIn).Except(runbook.Variables.SelectMany(group => group.Names)), Is.Empty);
        Assert.That(Bash($"{script}echo END"), Does.EndWith("END\n").And.Not.Contain("CALLED"));
    }

    [TestCase("setting", "participant")]
    [TestCase("server-line", "participant;${ZOOKEEPER_PORT:?}")]
    public void RollingRestart_AddsOneLineOfTheEnsemblesForm_AndLeavesTheOthers(string form, string ending)
    {
        var stages = RunbookOf(Today(ZooKeeper, $"client-port: {form}"), Wanted(ZooKeeper)).Stages;

        var edit = stages.Single(stage => stage.Step.Fault == Fault.AddVoter).Do.OfType<Instruction.Edit>().Last();
        Assert.That(edit.Lines.Single(), Does.EndWith(ending));
        Assert.That(edit.Removes, Is.Empty);
    }

    [Test]
    public void Restart_OfDedicatedControllers_WaitsForTheQuorumsReplication()
    {
        var restarts = Forward(RunbookOf(Today(KRaft), Wanted(KRaft))).OfType<Instruction.Restart>();

        Assert.That(LinesOf(restarts.Single(restart => restart.Nodes.Contains("controller-a-1")).Waits), Has.One.Contains("--replication"));
    }

    [TestCase("0", true)]
    [TestCase("10", false)]
    [TestCase("4711", false)]
    public void QuorumCheck_WithAVoterThatLags_DoesNotHold(string lag, bool holds)
    {
        var today = Today(KRaft, "nodes: { kafka-a-1: { host: k1, port: 9092 } }").Read();
        var check = new KRaftChecks(new(new(today, today), new(today, today))).CaughtUp([]);
        var row = $"1     \tb2Zmc2V0\t1   \t{lag}  \t1798520400000\t1798520400000\tFollower\t";

        Assert.That(Bash($"kafka-metadata-quorum.sh() {{ echo '{row}'; }}; {check.Lines[0]}").Trim() == "1 Voter", Is.EqualTo(holds));
    }

    [Test]
    public void Controller_WhoseFileAdvertisesLocalhost_IsNamedFirstAndNotRehearsed()
    {
        const string File =
            "controller.quorum.voters=9@c1:9093\nlisteners=CONTROLLER://:9093\nadvertised.listeners=CONTROLLER://localhost:9093";
        var address = Deployments.Of(new("c", NodeRole.Controller) { Id = "9", Settings = JavaProperties.Parse(File) }).Address;
        var today = Today(KRaft, $"nodes: {{ controller-b-1: {{ host: {address.Host}, advertised-host: {address.AdvertisedHost} }} }}");

        var runbook = RunbookOf(today, Wanted(KRaft));

        Assert.That(runbook.Answer[0], Does.StartWith("Don't begin: controller-b-1 (c1) advertises localhost"));
        Assert.That(LinesOf(runbook.Stages[0].Do)[^2], Does.Contain("list-endpoints"));
        Assert.That(() => MoveBatch.Of(today, Wanted(KRaft), null, _ => true), Throws.Exception.Message.Contains("localhost"));
    }

    [TestCase("kafka-leader-election.sh", " --admin.config ")]
    [TestCase("kafka-cluster.sh", " --config ")]
    [TestCase("kafka-topics.sh", " --command-config ")]
    public void Tool_OnAClusterWithALogin_GetsItsOwnOption(string tool, string option)
    {
        var lines = LinesOf(Forward(RunbookOf(Today(KRaft, "login: true"), Wanted(KRaft))));

        Assert.That(lines.FindAll(line => line.StartsWith(tool, StringComparison.Ordinal)), Is.Not.Empty.And.All.Contains(option));
    }

    [TestCase("nodes: { kafka-a-1: { host: \"k1; reboot\" } }", "a host name")]
    [TestCase("chroot: \"/$(id)\"", "a path")]
    [TestCase("nodes: { kafka-a-1: { id: 3 }, controller-b-1: { id: 3 } }", "kafka-a-1 has the id 3")]
    public void Deployment_ThatNoClusterCanHave_IsRefused(string deployment, string message) =>
        Assert.That(() => Today(KRaft, deployment), Throws.InstanceOf<ScenarioException>().With.Message.Contains(message));

    [Test]
    public void Setting_WithAShellsSyntaxInItsValue_StaysText()
    {
        const string Rack = "it's $(id) ${HOME:?} \\ ü";

        var printed = Bash($"printf %s {Placeholder.Quoted(Instructions.Setting("broker.rack", Rack))}");

        Assert.That(JavaProperties.Parse(printed)["broker.rack"], Is.EqualTo(Rack));
    }

    [Test]
    public void Fix_ToAPathWithAShellsSyntax_QuotesIt()
    {
        var plan = Plans.Of("today", Today(KRaft).Read(), Acks.All, new(false, false));

        var text = MovesFile.Said([new("orders", 0, [], [])], "my $(moves).json", plan);

        Assert.That(text, Does.Contain("file 'my $(moves).json' --execute").And.Contain("file 'my $(moves)-undo.json' --execute"));
    }

    [Test]
    public void Rehearsal_OfImportedFiles_HasThePrintedCommandsAndNoRealAddress()
    {
        var (today, wanted) = (Imported(), Wanted(ZooKeeper, NewHosts));
        var real = today.Read().Nodes.Concat(wanted.Read().Nodes).Where(node => node.Address.Host is not null)
            .Select(node => (Placeholder.HostOf(node, forClients: false), node.Address.Host!))
            .Concat([("BROKER_PORT", "9092"), ("ZOOKEEPER_PORT", "2181"), ("QUORUM_PORT", "2888"), ("ELECTION_PORT", "3888")])
            .ToDictionary();

        var read = MoveBatch.Of(today, wanted, null, _ => true).Items[0].Read;

        var steps = read.Required.Steps.Where(step => step.Runbook is not null).ToList();
        Assert.That(Words(steps.SelectMany(step => step.Runbook!.Actions)), Is.EqualTo(Words(Forward(RunbookOf(today, wanted)))));
        Assert.That(steps.Select(step => step.When), Is.All.Null);
        Assert.That(LinesOf(steps.SelectMany(step => step.Runbook!.Actions)), Has.None.Match(@"\bz?k\d\b"));
        Assert.That(read.Required.Topology.Nodes.Select(node => node.Address), Is.All.EqualTo(new NodeAddress()));
        Assert.That(read.Required.Topology.Nodes.Select(node => node.Id), Is.EqualTo((int[])[1, 3, 1001, 1003, 2, 1002, 4, 1]));

        IEnumerable<string> Words(IEnumerable<Instruction> actions) => LinesOf(actions)
            .Select(line => string.Concat(Placeholder.Fill(line, name => real.GetValueOrDefault(name, name)).Split('"', '\'')));
    }

    [Test]
    public void Rehearsal_WithRollbacks_TakesEachStageForwardBackAndForward()
    {
        var steps = MoveBatch.Of(Today(KRaft), Wanted(KRaft), null, _ => true, withRollbacks: true).Items[2].Read.Required.Steps;

        const string Expected = "MakeDynamic AddBroker RemoveBroker AddBroker Reassign Reassign Reassign RemoveBroker AddBroker "
            + "RemoveBroker AnnounceVoters AddVoter RemoveVoter AddVoter RemoveVoter AddVoter RemoveVoter";
        Assert.That(string.Join(' ', steps.Select(step => step.Fault)), Is.EqualTo(Expected));
    }

    private static string Bash(string script)
    {
        var start = new ProcessStartInfo("env", ["-i", "PATH=/usr/bin:/bin", "bash", "-c", script]) { RedirectStandardOutput = true };
        using var shell = Process.Start(start)!;
        return shell.StandardOutput.ReadToEnd();
    }
}

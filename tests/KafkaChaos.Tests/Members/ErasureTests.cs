using System.Diagnostics;
using KafkaChaos.Checking;
using KafkaChaos.Clusters;
using KafkaChaos.Histories;
using KafkaChaos.Model;
using KafkaChaos.Nemeses;
using KafkaChaos.Scenarios;
using KafkaChaos.Tests.Nemeses;
using KafkaChaos.Tests.Outages;
using NUnit.Framework;

namespace KafkaChaos.Tests.Members;

/// <summary>An old voter is erased before it gets its vote back, and that counts only with a proof.</summary>
public sealed class ErasureTests : AgentFixture
{
    private const string Voter = "zookeeper-a-1";

    [Test]
    [Platform(Exclude = "Win")]
    public async Task Start_OfAnOldVoter_ErasesItOnceAndLogsOnlyWhatItDid(
        [Values] bool isKRaft, [Values] bool isObserved, [Values] bool hasMetadata)
    {
        var root = Directory.CreateTempSubdirectory("kafkachaos-erasure-").FullName;
        try
        {
            var script = ScriptOf(isKRaft, isObserved)
                .Replace($"{NodeConfiguration.Folder}/", $"{root}/", StringComparison.Ordinal);
            var metadata = Path.Combine(root, "disk", "data", isKRaft ? "__cluster_metadata-0" : "version-2");
            Directory.CreateDirectory(hasMetadata ? metadata : root);

            Assert.That(await RunAsync(script), Is.EqualTo(hasMetadata ? NodeConfiguration.ErasedLine : ""));
            Assert.That(metadata, Does.Not.Exist);

            Directory.CreateDirectory(metadata);
            Assert.That(await RunAsync(script), Is.Empty);
            Assert.That(metadata, Does.Exist);
        }
        finally
        {
            Directory.Delete(root, recursive: true);
        }
    }

    [Test]
    public async Task Erasure_ThatTheNodeLogs_IsRecordedAtItsStart()
    {
        await DoAsync(Fault.Kill, Voter);
        Paper.Faults.Starter.Erasures.Expect(1, Paper.Cluster[Voter]);
        Assert.That(Paper.Recorded<VoterErased>(), Is.Empty);

        Paper.Engine[Voter].Say(NodeConfiguration.ErasedLine);
        await DoAsync(Fault.Start, Voter);

        Assert.That(Paper.Recorded<VoterErased>().Single().Node, Is.EqualTo(Voter));
    }

    [Test, Slow]
    public async Task Erasure_ThatTheNodeSkips_FailsTheStep()
    {
        await DoAsync(Fault.Kill, Voter);
        Paper.Faults.Starter.Erasures.Expect(1, Paper.Cluster[Voter]);
        Paper.Faults.Starter.Erasures.Timeout = TimeSpan.FromMilliseconds(300);
        Paper.Engine[Voter].Say("112 txns loaded in 445 ms");

        await Assert.ThrowsAsync<FaultException>(() => DoAsync(Fault.Start, Voter));

        Assert.That(Paper.Recorded<VoterErased>(), Is.Empty);
        Assert.That(Paper.Recorded<FaultFailed>().Single().Node, Is.EqualTo(Voter));
    }

    [TestCase("site-back-safely")]
    [TestCase("site-back-safely-kraft")]
    public async Task AddVoter_WithoutItsErasure_IsNotProved(string name)
    {
        var run = await ReadAsync(name);
        var trial = Trials.Prepare(run.Scenario, run.History.Without(recorded => recorded is VoterErased)).Trial;

        var step = Bite.Check(trial).OfType<StepFact>().First(fact => fact.Effect.Step.Fault == Fault.AddVoter);

        Assert.That(step.Verdict, Is.EqualTo(Verdict.Inconclusive));
        Assert.That(step.Effect.MissingProofs, Does.Contain(
            new ProofGap.OnNode(step.Effect.Request.Nodes[0], NodeGap.NotErased)));
    }

    [Test]
    public async Task Voter_ErasedDuringItsStart_DidNotReturnWithOldFiles()
    {
        var run = await ReadAsync("erased-while-observed");

        Assert.That(SplitBrain.Returned(Trials.Prepare(run.Scenario, run.History).Trial), Is.Empty);
    }

    private static Task<RecordedRun> ReadAsync(string name) => StoredOutages.ReadFileAsync(
        Path.Combine(Repository.Root, "tests", "KafkaChaos.Tests", "Members", name, "history.jsonl.gz"));

    private static string ScriptOf(bool isKRaft, bool isObserved)
    {
        var scenario = isKRaft ? "replace-a-dead-voter-kraft" : "replace-a-dead-voter";
        var topology = BuiltInScenarios.Read(scenario)!.Required.Topology;
        var name = isKRaft ? "controller-a-1" : Voter;
        var node = topology.NodeNamed(name) with { Quorum = new([name], false) { ErasesMetadata = true } };
        var image = NodeImage.Built(node.Kind, topology.ReleaseOf(node).Version);
        var configuration = NodeConfiguration.Of(node, topology, image, "10.1.2.3");
        return (isObserved ? NodeMetrics.Added(configuration, node.Kind, image) : configuration).Then;
    }

    private static async Task<string> RunAsync(string script)
    {
        var start = new ProcessStartInfo("sh", ["-c", $"exec 2>/dev/null; set -e; {script}"])
        {
            RedirectStandardOutput = true,
        };
        using var shell = Process.Start(start)!;
        var output = await shell.StandardOutput.ReadToEndAsync();
        await shell.WaitForExitAsync();
        Assert.That(shell.ExitCode, Is.Zero);
        return output.Trim();
    }
}

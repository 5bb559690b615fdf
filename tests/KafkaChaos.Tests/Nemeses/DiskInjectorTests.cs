using KafkaChaos.Clusters;
using KafkaChaos.Histories;
using KafkaChaos.Model;
using KafkaChaos.Nemeses;
using NUnit.Framework;

namespace KafkaChaos.Tests.Nemeses;

/// <summary>What the agent and Docker are asked for by stalled disks and damaged files.</summary>
public sealed class DiskInjectorTests : AgentFixture
{
    private const string Voter = "zookeeper-a-1";
    private const string Error = "[time] ERROR [main] Unable to load database on disk";

    private static readonly FaultOptions.FileDamage EmptyLog = new(DataFile.Log, FileChoice.Newest, DamageKind.Empty);

    [Test, Slow]
    public async Task Stall_NodeHasNothingToWrite_IsProvedByAWriteFromItsContainer()
    {
        Paper.Engine.Refuse($"POST /containers/{Voter}/exec", 500, "nothing runs on paper");
        Paper.Agent.WaitingThread = () => Paper.Engine.Calls.Contains($"POST /containers/{Voter}/exec") ? "dd" : null;

        await DoAsync(Fault.StallDisk, Voter);

        Assert.That(Paper.Recorded<DiskHeld>().Single().Thread, Is.EqualTo("dd"));
    }

    [TestCase(Voter, null, "false")]
    [TestCase("kafka-a-1", null, "true")]
    [TestCase(Voter, true, "true")]
    [TestCase("kafka-a-1", false, "false")]
    public async Task Stall_OfANode_FreezesABrokerAndThrottlesAVoterUnlessTheStepSays(string node, bool? everyWrite, string freezes)
    {
        await DoAsync(Fault.StallDisk, everyWrite is { } given ? new FaultOptions.DiskStall(given) : null, node);

        Assert.That(Calls()[0], Does.Contain($"\"freezes\":{freezes}"));
    }

    [Test]
    public async Task FillDisk_OnAStalledDisk_IsRefusedBecauseTheAgentWouldHang()
    {
        await DoAsync(Fault.StallDisk, Voter);

        var refused = await Assert.ThrowsAsync<FaultException>(() => DoAsync(Fault.FillDisk, Voter));

        Assert.That(refused!.Message, Does.Contain("a disk release must come before"));
    }

    [Test]
    public async Task EndOfRun_WithAStalledDiskAndADeadNode_ReleasesTheDiskFirst()
    {
        await DoAsync(Fault.Kill, "zookeeper-c-1");
        await DoAsync(Fault.StallDisk, Voter);
        Calls();

        await UndoAsync();

        Assert.That(Kinds(), Is.EqualTo((string[])["release-disk", "POST /containers/zookeeper-c-1/start"]));
    }

    [Test]
    public async Task Damage_OfARunningNode_IsRefused()
    {
        var refused = await Assert.ThrowsAsync<FaultException>(() => DoAsync(Fault.Damage, EmptyLog, Voter));

        Assert.That(refused!.Message, Does.Contain("kill or stop it first"));
    }

    [Test]
    public async Task Damage_OfAStoppedNode_UsesAContainerThatHasOnlyItsDiskAndMayChangeReadOnlyFiles()
    {
        await DamageAsync();

        var host = Paper.Engine.Created.Single().Value.GetProperty("HostConfig");

        Assert.That(host.GetProperty("VolumesFrom").GetRawText(), Is.EqualTo($"[\"{Voter}\"]"));
        Assert.That(host.GetProperty("CapAdd").GetRawText(), Is.EqualTo("[\"DAC_OVERRIDE\"]"));
    }

    [Test]
    public async Task Start_NodeServesOnDamagedFiles_IsNeverRepaired()
    {
        await DamageAsync();
        await DoAsync(Fault.Start, Voter);
        Calls();

        await UndoAsync();

        Assert.That(Calls(), Is.Empty);
        Assert.That(Paper.Recorded<StartRefused>(), Is.Empty);
    }

    [Test]
    public async Task PowerOn_NodeRefusesDamagedFiles_HasPowerAndIsRepairedAtTheEnd()
    {
        await DamageAsync(exitCode: 1, Fault.PowerOff);

        await DoAsync(Fault.PowerOn, Voter);
        await UndoAsync();

        Assert.That(Paper.Recorded<StartRefused>().Single().Node, Is.EqualTo(Voter));
        Assert.That(
            Paper.Recorded<FaultApplied>().Select(applied => applied.Fault),
            Is.EqualTo((Fault[])[Fault.PowerOff, Fault.Damage, Fault.PowerOn, Fault.Repair]));
    }

    [Test]
    public async Task Start_NodeRefusesDamagedFiles_StaysDownUntilTheEndRestoresThem()
    {
        await DamageAsync(exitCode: 1);

        await DoAsync(Fault.Start, Voter);
        Assert.That(Paper.Recorded<StartRefused>().Single().ExitCode, Is.EqualTo(1));
        Assert.That(Paper.States[Voter], Is.EqualTo(NodeState.Dead | NodeState.Damaged));

        await UndoAsync();
        Assert.That(Applied(Fault.Repair).Single(), Does.Contain("1 original file put back"));
        Assert.That(Paper.States[Voter], Is.EqualTo(NodeState.Well));
    }

    [Test]
    public async Task Start_DamagedNodeIsKilledByTheHost_IsNoRefusal()
    {
        await DamageAsync(exitCode: 137);

        await Assert.ThrowsAsync<NotServingException>(() => DoAsync(Fault.Start, Voter));

        Assert.That(Paper.Recorded<StartRefused>(), Is.Empty);
    }

    [Test]
    public async Task EndOfRun_DamagedNodeWasNeverStarted_TriesTheDamagedFilesAndStartsTheOthersWithIt()
    {
        await DamageAsync(exitCode: 1);
        await DoAsync(Fault.Kill, "zookeeper-c-1");

        await UndoAsync();

        var requests = Paper.Recorded<FaultRequested>().Select(request => $"{request.Fault} {string.Join(' ', request.Nodes)}");
        Assert.That(requests, Is.EqualTo((string[])[$"Repair {Voter} zookeeper-c-1", $"Repair {Voter}"]));
        Assert.That(Paper.Recorded<StartRefused>().Single().Node, Is.EqualTo(Voter));
        Assert.That(Paper.States.In(~NodeState.Well), Is.Empty);
    }

    [Test]
    public async Task Damage_NodeHasNoSuchFile_FailsWithAdvice()
    {
        Paper.Engine.EditedFiles = """{"error":"it has only 2 of these files","changes":[]}""";

        var failure = await Assert.ThrowsAsync<EnvironmentException>(() => DamageAsync());

        Assert.That(failure!.Message, Does.Contain("only 2").And.Contain("snapCount"));
    }

    [Test]
    public void ErrorIn_Log_IsTheInnermostExceptionOfTheFirstErrorThatHasOne()
    {
        string[] log =
        [
            "[time] INFO [main] Reading snapshot",
            Error,
            "[time] ERROR [main] Unexpected exception",
            "java.lang.RuntimeException: Unable to run quorum server",
            "\tat org.apache.zookeeper.server.quorum.QuorumPeer.start",
            "Caused by: java.io.IOException: CRC check failed",
            "[time] ERROR [main] Exiting JVM",
            "java.lang.IllegalStateException: later",
        ];

        Assert.That(DamageFaults.ErrorIn(log), Is.EqualTo("IOException: CRC check failed"));
        Assert.That(DamageFaults.ErrorIn(log[..2]), Is.EqualTo("Unable to load database on disk"));
        Assert.That(DamageFaults.ErrorIn([Error, "java.io.EOFException: null"]), Is.EqualTo("EOFException"));
        Assert.That(DamageFaults.ErrorIn(log[..1]), Is.Null);
    }

    private async Task DamageAsync(long? exitCode = null, Fault after = Fault.Kill)
    {
        await DoAsync(after, Voter);
        await DoAsync(Fault.Damage, EmptyLog, Voter);
        foreach (var code in Enumerable.Repeat(exitCode, 2).OfType<long>())
        {
            Paper.Engine[Voter].Crashes.Enqueue((code, Error));
        }
    }

    private Task UndoAsync() => Paper.MakeNemesis(() => new Look(true, "")).UndoAsync(CancellationToken.None);
}

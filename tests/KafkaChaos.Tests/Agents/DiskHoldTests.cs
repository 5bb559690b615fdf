using KafkaChaos.Agents;
using KafkaChaos.Clusters;
using NUnit.Framework;

namespace KafkaChaos.Tests.Agents;

/// <summary>How the agent stalls and slows disks, on each version of cgroups and with each driver.</summary>
public sealed class DiskHoldTests : RequestHandlerFixture
{
    private const string Open = "[open /proc/11/root/kafkachaos/disk on loop1]";

    private readonly int _version;

    public DiskHoldTests(int version, bool systemd)
        : base(version, systemd) => _version = version;

    private bool IsMarked => ControlGroups.Of(PaperGroups.Run, Groups.Root).Any(DiskRelease.IsMarker);

    [SetUp]
    public void MakeDisk() => Do(new AgentRequest.MakeDisks([new DiskOrder("one", 4096)]));

    [Test]
    public void Hold_ThatFreezes_VerifiesTheDeviceFirstAndMarksTheRunUntilTheRelease()
    {
        var answer = Do(Hold(freezes: true));
        Did(Open, "ioctl FIFREEZE /dev/loop1");
        Assert.That((answer.Devices["one"], IsMarked), Is.EqualTo(("/dev/loop1", true)));

        Do(new AgentRequest.ReleaseDisk("one"));
        Assert.That((Machine.Done[0], IsMarked), Is.EqualTo(("ioctl FITHAW /dev/loop1", false)));
    }

    [TestCase(null, "7:1 2", "7:1 0", "7:1 wbps=2", "7:1 wbps=max")]
    [TestCase(5, "7:1 5", "7:1 0", "7:1 wiops=5", "7:1 wiops=max")]
    public void Hold_ThatThrottles_LimitsOnlyTheNodesOwnDevice(int? writes, string on1, string off1, string on2, string off2)
    {
        var limit = MakeLimitFile(writes is null ? "bps" : "iops");

        Do(Hold(freezes: false, writes));
        Assert.That(Machine.Done[0], Is.EqualTo(Open));
        Assert.That(File.ReadAllText(limit), Is.EqualTo(_version == 1 ? on1 : on2));

        Do(new AgentRequest.ReleaseDisk("one"));
        Assert.That(File.ReadAllText(limit), Is.EqualTo(_version == 1 ? off1 : off2));
    }

    [Test]
    public void Kill_OnAFrozenDisk_ThawsItOnlyWhileTheProcessStandsStill()
    {
        string[] node = [Groups.Node("one")];
        Do(Hold(freezes: true));

        Do(new AgentRequest.Kill(node, node));

        var order = Machine.Done.Where(done => done.Contains("FITHAW") || done.Contains("freeze") || done.Contains("-KILL"));
        Assert.That(string.Join('\n', order), Does.Match(@"^echo (FROZEN|1) .*\nioctl FITHAW .*\nkill -KILL"));
    }

    [TestCase("7:1 5\n", "7:1 rbps=max wbps=max riops=max wiops=5\n", true)]
    [TestCase("7:1 50\n", "7:1 rbps=max wbps=max riops=max wiops=50\n", false)]
    [TestCase("7:10 5\n", "7:10 rbps=max wbps=max riops=max wiops=5\n", false)]
    [TestCase("", "", false)]
    [Slow]
    public void Check_OfAThrottle_BelievesOnlyTheKernel(string ofVersion1, string ofVersion2, bool holds)
    {
        var limit = MakeLimitFile("iops");
        Do(Hold(freezes: false, 5));
        Machine.Say(Path.GetFileName(limit), _version == 1 ? ofVersion1 : ofVersion2);

        Assert.That(Do(new AgentRequest.CheckHold(Hold(freezes: false, 5))).State!.Holds, Is.EqualTo(holds));
    }

    [Test]
    public void Check_OfAFrozenDisk_BelievesOnlyTheKernel([Values] bool isFrozen)
    {
        Do(Hold(freezes: true));
        Machine.IsDiskFrozen = isFrozen;

        Assert.That(Do(new AgentRequest.CheckHold(Hold(freezes: true))).State!.Holds, Is.EqualTo(isFrozen));
    }

    [Test]
    public void Hold_AnotherDeviceIsMountedThere_TouchesNothing([Values] bool freezes)
    {
        MakeLimitFile("bps");
        Machine.Refuse("[open");

        Refused(Hold(freezes));

        Did(Open);
        Assert.That(IsMarked, Is.False);
    }

    [Test]
    public void Hold_DiskThatTheAgentDidNotMake_IsRefused() => Assert.That(
        Refused(new AgentRequest.HoldDisk("two", Groups.Node("two"), Freezes: true, null)), Does.Contain("no disk of its own"));

    [Test]
    public void Hold_GroupOfAnotherRun_IsRefused() => Assert.That(
        Refused(new AgentRequest.HoldDisk("one", Groups.Foreign, Freezes: false, null)), Does.Contain("no control group of run"));

    [Test]
    public void Hold_WithoutAnIoController_SaysSo() => Assert.That(Refused(Hold(freezes: false)), Does.Contain("can't throttle disks"));

    [Test]
    public void Leave_WithAFrozenDiskWhoseNodeHasEnded_ThawsItBeforeTheDeviceIsClosed()
    {
        Do(Hold(freezes: true));
        Groups.End(Groups.Node("one"));
        Machine.Forget();

        Handler.Leave();

        Did("ioctl FITHAW /dev/loop1", "[close /proc/11/root/kafkachaos/disk]", "[close /dev/loop1]");
        Assert.That(IsMarked, Is.False);
    }

    [Test]
    public void Leave_ThawIsRefused_KeepsTheMarkerForTheCleanup()
    {
        Do(Hold(freezes: true));
        Machine.Refuse("FITHAW");

        Handler.Leave();

        Assert.That(IsMarked, Is.True);
    }

    [Test]
    public void Unthrottle_AfterTheAgentDied_RemovesOnlyTheLimitOfThatDevice()
    {
        var limit = MakeLimitFile("bps");
        Do(Hold(freezes: false));
        var throttled = File.ReadAllText(limit);

        new AbandonedDisks("87654321", Groups.Root).Unthrottle(1);
        new AbandonedDisks(PaperGroups.Run, Groups.Root).Unthrottle(2);
        Assert.That(File.ReadAllText(limit), Is.EqualTo(throttled));

        new AbandonedDisks(PaperGroups.Run, Groups.Root).Unthrottle(1);
        Assert.That(File.ReadAllText(limit), Is.EqualTo(_version == 1 ? "7:1 0" : "7:1 wbps=max wiops=max"));
    }

    [TestCase("D (disk sleep)", 7, "SyncThread:1")]
    [TestCase("D (disk sleep)", 8, null)]
    [TestCase("S (sleeping)", 7, null)]
    public void FindWaiting_Thread_CountsOnlyIfItDidNotRunBetweenTwoLooks(string state, int laterSwitches, string? found)
    {
        Machine.Say("/proc/11/status", Status(7), Status(laterSwitches));

        var answer = Handler.Answer(new AgentRequest.FindWaiting(Groups.Node("one"), 1));

        Assert.That((answer.Error, answer.Waiting?.Name), Is.EqualTo(((string?)null, found)));

        string Status(int switches) => $"Name:\tSyncThread:1\nState:\t{state}\nvoluntary_ctxt_switches:\t{switches}\n";
    }

    private AgentRequest.HoldDisk Hold(bool freezes, int? writes = null) => new("one", Groups.Node("one"), freezes, writes);

    private string MakeLimitFile(string unit)
    {
        var file = _version == 1
            ? Path.Combine(Groups.Root, "blkio", Groups.Node("one"), $"blkio.throttle.write_{unit}_device")
            : Path.Combine(Groups.Root, Groups.Node("one"), "io.max");
        Directory.CreateDirectory(Path.GetDirectoryName(file)!);
        File.WriteAllText(file, "");
        return file;
    }
}

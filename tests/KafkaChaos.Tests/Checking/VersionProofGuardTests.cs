using KafkaChaos.Checking;
using KafkaChaos.Histories;
using KafkaChaos.Model;
using NUnit.Framework;
using static KafkaChaos.Tests.Checking.FaultStory;
using static KafkaChaos.Tests.Checking.Moment;
using static KafkaChaos.Tests.Checking.StepStory;

namespace KafkaChaos.Tests.Checking;

/// <summary>An upgrade needs the new version in the log of the new process.</summary>
/// <remarks>Here it stops its node at 20 s, starts it at 25 s, and is done at 26 s.</remarks>
internal sealed class VersionProofGuardTests
{
    private const string Old = "3.9.2";
    private const string New = "3.9.3";

    [TestCase(15, ExpectedResult = false)]
    [TestCase(25.5, ExpectedResult = true)]
    [TestCase(26.1, ExpectedResult = true, Description = "Docker's clock may be ahead.")]
    [TestCase(30, ExpectedResult = false)]
    public bool Upgrade_VersionIsLogged_CountsOnlyWithinTheStep(double at) => GapOf(Log(Upgraded(new()), at, New)) is null;

    [TestCase("3.5.10", ExpectedResult = true)]
    [TestCase("3.6.4", ExpectedResult = false)]
    public bool Downgrade_ZooKeeperLogsItsVersionAfterTheStep_CountsIfItDoesSoOnlyAtAnElection(string version)
    {
        var story = new StepStory().Cycle(Fault.Downgrade, 20, 25, VoterA).With(To(NodeKind.ZooKeeper, version));

        story.Add(new LogLine(VoterA, LogSign.Release, $"zookeeper.version={version}-abc") { At = S(30) });

        return GapOf(story) is null;
    }

    [TestCase(Fault.SlowDisk, A, 11, ExpectedResult = true)]
    [TestCase(Fault.HideName, B, 10, ExpectedResult = false)]
    [TestCase(Fault.SlowDisk, B, 11, ExpectedResult = false)]
    [TestCase(Fault.HideName, B, 11, ExpectedResult = true)]
    public bool Upgrade_VersionIsLoggedAfterTheStep_CountsIfAnotherFaultHeldTheNodeUp(Fault fault, string node, int format)
    {
        var story = Upgraded(new StepStory().InFormat(format).Take(15, fault, node));

        return GapOf(Log(story, 30, New)) is null;
    }

    [TestCase(New, ExpectedResult = null)]
    [TestCase(Old, ExpectedResult = typeof(ProofGap.WrongVersion))]
    public Type? Upgrade_SlowOldProcessLogsWithinTheStep_IsJudgedByTheProcessOfItsOwnStart(string version)
    {
        var story = Upgraded(new StepStory().Take(15, Fault.SlowDisk, A)).Take(40, Fault.ReleaseDisk, A);

        return GapOf(Log(Log(story, 20, Old), 30, version))?.GetType();
    }

    [Test]
    public void Upgrade_OnlyAnotherNodeLogsTheVersion_IsNotProved()
    {
        var story = Log(Upgraded(new()), 25.5, New, B);
        story.Add(new LogLine(A, LogSign.NodeError, $"Bad version: {New}") { At = S(25.6) });

        Assert.That(GapOf(story), Is.EqualTo(new ProofGap.OnNode(A, NodeGap.VersionNotLogged)));
    }

    [Test]
    public void Upgrade_WithoutAnotherFault_CountsALineThatDockerDatesBeforeTheStart() =>
        Assert.That(GapOf(Log(Upgraded(new()), 24.9, New)), Is.Null);

    [Test]
    public void Downgrade_OldKafkaLogsItsVersionAfterTheStep_IsNotProved()
    {
        var story = new StepStory().Cycle(Fault.Downgrade, 20, 25, A).With(To(NodeKind.Kafka, "3.5.2"));

        Assert.That(GapOf(Log(story, 30, "3.5.2")), Is.Not.Null);
    }

    private static FaultOptions.Replacement To(NodeKind kind, string version) =>
        new(Rolling.NodeByNode, true, new(kind, version));

    private static StepStory Upgraded(StepStory story) => story.Cycle(Fault.Upgrade, 20, 25, A).With(To(NodeKind.Kafka, New));

    private static StepStory Log(StepStory story, double at, string version, string node = A) =>
        story.Add(new LogLine(node, LogSign.Release, $"Kafka version: {version}") { At = S(at) });

    private static ProofGap? GapOf(StepStory story) => VersionProof.Of(
        story.Story.Of<FaultApplied>().Single(applied => applied.Fault is Fault.Upgrade or Fault.Downgrade), story.Trial);
}

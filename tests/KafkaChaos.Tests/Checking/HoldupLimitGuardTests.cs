using KafkaChaos.Checking;
using KafkaChaos.Histories;
using KafkaChaos.Model;
using KafkaChaos.Planning;
using NUnit.Framework;
using static KafkaChaos.Tests.Checking.FaultStory;
using static KafkaChaos.Tests.Checking.Moment;
using static KafkaChaos.Tests.Checking.StepStory;

namespace KafkaChaos.Tests.Checking;

/// <summary>Which outages a held disk adds to those from which the time limits follow.</summary>
internal sealed class HoldupLimitGuardTests
{
    private static readonly Expectations Damage = new(UnavailableAtLeast: S(5));

    [TestCase(Fault.Kill, VoterC, VoterC, VoterA)]
    [TestCase(Fault.StallDisk, VoterC, VoterA, VoterC)]
    [TestCase(Fault.HideName, VoterC)]
    [TestCase(Fault.Kill, VoterA)]
    public void Stall_AnotherFaultFollows_IsLostTogetherWithWhatThatTakes(Fault next, string node, params string[] lost)
    {
        var story = new StepStory().Take(15, Fault.StallDisk, VoterA).Take(20, next, node).Expect(Damage);

        Assert.That(SilentAt(story, 15).Single().Nodes, Is.EqualTo([VoterA]));
        Assert.That(SilentAt(story, 20).SelectMany(outage => outage.Nodes), Is.EquivalentTo(lost));
    }

    [TestCase(false)]
    [TestCase(true)]
    public void Stall_WasReleasedOrFailed_AddsNothingToALaterLoss(bool hasFailed)
    {
        var story = hasFailed
            ? new StepStory().Ask(15, Fault.StallDisk, VoterA)
                .Add(new FaultFailed(0, Fault.StallDisk, VoterA, "") { At = S(16) })
            : new StepStory().Take(15, Fault.StallDisk, VoterA).Take(17, Fault.ReleaseDisk, VoterA);

        Assert.That(SilentAt(story.Take(20, Fault.Kill, VoterC).Expect(Damage), 20), Is.Empty);
    }

    [TestCase(VoterC, ExpectedResult = false)]
    [TestCase(A, ExpectedResult = true)]
    public bool Stall_OfTwoNodes_LastsUntilTheFirstReleaseAndMutesOnlyBrokers(string second)
    {
        var story = new StepStory().Take(15, Fault.StallDisk, VoterA, second).Expect(Damage);

        var outage = SilentAt(story.Take(25, Fault.ReleaseDisk, VoterA).Take(40, Fault.ReleaseDisk, second), 15).Single();

        Assert.That(outage.Lasts, Is.EqualTo(S(10)));
        return outage.Muted;
    }

    // A kill is not silent, so these are only the outages that held disks add.
    private static IEnumerable<Outage> SilentAt(StepStory story, double at) =>
        story.Outages().Where(outage => outage.Silent && outage.Began == S(at));
}

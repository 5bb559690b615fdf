using KafkaChaos.Model;
using NUnit.Framework;

namespace KafkaChaos.Tests.KnownBugs;

internal sealed class AffectedReleaseTests
{
    // Those that have it clear packetsNotCommitted at NEWLEADER, in Learner.syncWithLeader.
    [TestCase("3.5.9", false)]
    [TestCase("3.5.10", true)]
    [TestCase("3.6.0", false)]
    [TestCase("3.6.2", false)]
    [TestCase("3.6.3", true)]
    [TestCase("3.7.0", true)]
    [TestCase("3.9.2", true)]
    [TestCase("3.9.3", false)]
    public void ZooKeeper4394_InARelease_IsAsItsSourceShows(string release, bool isAffected) =>
        Assert.That(KnownBug.All.Single(bug => bug.Id == "ZOOKEEPER-4394").Rule.Holds(release), Is.EqualTo(isAffected));

    [Test]
    public void Bug_ThatAResultNames_HasEitherAFixOrARecovery() =>
        Assert.That(KnownBug.Recognized.Where(bug => (bug.Fix is null) == (bug.Recovery is null)), Is.Empty);

    [Test]
    public void Bug_ThatAPlanWarnsOf_HasAFixToAdvise() =>
        Assert.That(KnownBug.All.Where(bug => bug is { Harm: not BugHarm.Other, Fix: null }), Is.Empty);
}

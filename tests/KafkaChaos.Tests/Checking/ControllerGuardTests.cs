using KafkaChaos.Checking;
using KafkaChaos.Model;
using NUnit.Framework;
using static KafkaChaos.Checking.ControllerCase;
using static KafkaChaos.Checking.Verdict;
using static KafkaChaos.Tests.Checking.MetadataStory;
using static KafkaChaos.Tests.Checking.Moment;

namespace KafkaChaos.Tests.Checking;

/// <summary>What the check `controller` makes of a loss at 20 s. A successor has 10 s.</summary>
internal sealed class ControllerGuardTests
{
    private static TestCaseData[] Losses =>
    [
        Case("successor at the limit", Killed().Controller(30, 2, 2), Passed, Replaced),
        Case("limit between two polls", Killed().Controller(30.25, 2, 2), Inconclusive, Replaced),
        Case("successor too late", Killed().Controller(30.5, 2, 2), Failed, Replaced),
        Case("successor in the old epoch", Killed().Controller(27, 2, 1), Failed, NotReplaced),
        Case("successor that is dead", Killed().Controller(27, 1, 2), Failed, NotReplaced),
        Case("run aborted within the limit", Killed(end: 28).Aborted(), Inconclusive, RunEndedEarly),
        Case("run aborted after the limit", Killed().Aborted(), Failed, NotReplaced),
        Case("short pause", Paused(), Passed, Stayed),
        Case("short pause, polled until the undo", Paused().LastPoll(22), Passed, Stayed),
        Case("short pause, not polled after it", Paused().LastPoll(21), Inconclusive, NotSeenAfter),
        Case("short pause, seen again in its epoch", Paused().Controller(23, 1, 1), Passed, Stayed),
        Case("short pause, elected again", Paused().Controller(23, 1, 2), Passed, Replaced),
        Case("short pause, another one in its epoch", Paused().Controller(23, 2, 1), Failed, NotReplaced),
        Case("short pause, resigned", Paused().Controller(23, null, 1), Failed, NotReplaced),
        Case("short pause, killed later", Paused().Do(30, Fault.Kill, B1).Controller(37, 2, 2), Passed, Stayed),
        Case("pause beyond the session", new MetadataStory().Paused(20, 50, B1), Failed, NotReplaced),
        Case("lower epoch after a rebuild", Rebuilt(), Passed, Replaced),
        Case("vacant since its kill", Vacant(story => story.Do(12, Fault.Kill, B1)), Passed, FoundVacancy),
        Case("vacant without a fault", Vacant(story => story), Inconclusive, NotSeenBefore),
        Case("vacant after another's kill", Vacant(story => story.Do(12, Fault.Kill, B3)), Inconclusive, NotSeenBefore),
        Case("vacant, and killed before it was the controller",
            Vacant(story => story.Down(11, 12, B3).Controller(15, 3, 2)), Inconclusive, NotSeenBefore),
        Case("vacant, and killed only in its next term",
            Vacant(story => story).Controller(22, 1, 2).Do(30, Fault.Kill, B1), Inconclusive, NotSeenBefore),
    ];

    [TestCaseSource(nameof(Losses))]
    public void Controller_AfterALoss_IsJudgedByItsSuccessor(MetadataStory story, Verdict verdict, ControllerCase found)
    {
        var fact = Controller.Check(story.Trial).Single(loss => loss.Outcome.Loss.Requested.At == S(20));

        Assert.That((fact.Verdict, fact.Case), Is.EqualTo((verdict, found)));
    }

    [TestCase(false, 11, Passed)]
    [TestCase(false, 5, Failed)]
    [TestCase(true, 11, Failed)]
    [TestCase(true, 5, Passed)]
    public void Limit_OnKRaft_IsThatOfTheQuorum(bool isKRaft, int forLeaders, Verdict verdict)
    {
        var story = new MetadataStory(isKRaft).Do(20, Fault.Kill, isKRaft ? V1 : B1).Controller(27, isKRaft ? 12 : 2, 2);
        story.Expecting(_ => new(QuorumElectedWithin: S(16 - forLeaders), LeadersElectedWithin: S(forLeaders)));

        var fact = Controller.Check(story.Trial).Single();

        Assert.That((fact.Verdict, fact.IsLimitStated), Is.EqualTo((verdict, verdict == Failed)));
    }

    [TestCase(25, null, null)]
    [TestCase(25, 3, B3)]
    [TestCase(35, 3, B1)]
    public void ControllerAfter_AFaultThatMissedIt_IsTheOneAtTheUndo(int changed, int? id, string? expected)
    {
        var story = new MetadataStory().Down(20, 30, B2).Controller(changed, id, 2);

        var outcome = ControllerOutcome.All(story.Trial).Single();

        Assert.That((outcome.NodeAfter, outcome.After is null), Is.EqualTo((expected, expected is null)));
    }

    [Test]
    public void Controller_ThatStayed_IsItsOwnSuccessorWithoutAnElection([Values] bool isProbeStuck)
    {
        // On ZooKeeper, its session keeps it the controller, whether the probe writes or not.
        var outcome = ControllerOutcome.All(Paused().If(isProbeStuck, story => story.NoWrites(20)).Trial).Single();

        Assert.That((outcome.NodeAfter, outcome.Took), Is.EqualTo((B1, (Bracket?)null)));
    }

    private static MetadataStory Rebuilt() =>
        new MetadataStory().Controller(19, 1, 3).Do(20, Fault.Kill, V1, V2, B1).Rebuild(24).Controller(29, 2, 2);

    private static MetadataStory Killed(int end = 60) =>
        new MetadataStory(end: end).Do(20, Fault.Kill, B1).Controller(26, null, 1);

    private static MetadataStory Paused() => new MetadataStory().Paused(20, 22, B1);

    private static MetadataStory Vacant(Func<MetadataStory, MetadataStory> before) =>
        before(new()).Controller(19, null, 1).Do(20, Fault.Kill, B2);
}

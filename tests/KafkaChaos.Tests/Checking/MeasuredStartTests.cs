using KafkaChaos.Checking;
using KafkaChaos.Histories;
using NUnit.Framework;

namespace KafkaChaos.Tests.Checking;

/// <summary>When the starts of a run shorten its limits. Only the nodes of zone b are seen to start.</summary>
internal sealed class MeasuredStartTests
{
    [TestCase(true, ExpectedResult = 3)]
    [TestCase(false, ExpectedResult = null)]
    public int? Factor_OfStarts_NeedsOneThatWasSeen(bool hasStarts)
    {
        var story = hasStarts ? new Story() : FaultStory.Quiet();
        return Starts.Measured(story.Trial.Settings, story.Scenario.Topology, story.History).StartFactor;
    }

    // From outside, a node that a step starts is seen only when it is almost ready.
    [TestCase(false, true, ExpectedResult = true)]
    [TestCase(true, true, ExpectedResult = false)]
    [TestCase(true, false, ExpectedResult = true)]
    public bool Recovery_AfterQuickStarts_HasAShorterLimitUnlessTheyWereSeenLate(bool isWatched, bool hasSteps)
    {
        var story = new Story();
        story.Scenario = story.Scenario with { Expect = new(), Steps = hasSteps ? story.Scenario.Steps : [] };
        story.Change<RunStarted>(_ => true, start => start with { Watched = isWatched });
        var measured = story.Trial.Expect.RecoveredWithin;
        story.Remove<NodeProcess>(process => process.Change == ProcessChange.Started);
        return measured < story.Trial.Expect.RecoveredWithin;
    }
}

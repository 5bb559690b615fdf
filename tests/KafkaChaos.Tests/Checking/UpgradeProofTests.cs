using KafkaChaos.Checking;
using KafkaChaos.Histories;
using KafkaChaos.Model;
using NUnit.Framework;
using static KafkaChaos.Tests.Checking.Moment;

namespace KafkaChaos.Tests.Checking;

/// <summary>Which surveys a pass of <c>upgrade</c> needs.</summary>
internal sealed class UpgradeProofTests
{
    private static readonly SurveyAnswer Acl = Present(SurveySubject.Acl, null);

    [Test]
    public void Rehearsal_WithoutAStage_IsNotTested() => Assert.That(Check(Rehearsal()).NotTested, Is.True);

    // Before format 16, no survey created that topic.
    [TestCase(16, true, ExpectedResult = Verdict.Passed)]
    [TestCase(16, false, ExpectedResult = Verdict.Inconclusive)]
    [TestCase(15, false, ExpectedResult = Verdict.Passed)]
    public Verdict Rollback_OfAMigration_NeedsANewTopic(int format, bool hasTopic)
    {
        var story = Rehearsal(Migration(MigrationStage.Bridge), Migration(MigrationStage.ZooKeeper));
        story.Change<RunStarted>(_ => true, start => start with { Format = format });
        SurveyAnswer[] topics = hasTopic ? [Present(SurveySubject.TopicAfterRollback, "late")] : [];
        story.Add(new ClusterSurveyed(0, [Acl.Since(Acl)], []) { At = S(30) });
        story.Add(new ClusterSurveyed(1, [Acl.Since(Acl), .. topics], []) { At = S(45) });
        return Check(story).Verdict;
    }

    [TestCase(SurveySubject.Broker, true, Verdict.Passed)]
    [TestCase(SurveySubject.Broker, false, Verdict.Failed)]
    [TestCase(SurveySubject.Topic, true, Verdict.Failed)]
    public void Value_OfTheSecondOfTwo_MayChangeOnlyIfExcused(SurveySubject of, bool isExcused, Verdict verdict)
    {
        var (first, second) = (Present(of, "first"), Present(of, "second"));
        var story = Rehearsal(Migration(MigrationStage.Bridge), Migration(MigrationStage.Bridge));
        story.Change<ClusterSurveyed>(_ => true, survey => survey with { Answers = [first, second] });
        foreach (var step in new[] { 0, 1 })
        {
            var changed = second with { Values = new Dictionary<string, string> { ["state"] = $"changed {step}" } };
            story.Add(new ClusterSurveyed(step, [first.Since(first), changed.Since(second)], isExcused ? ["state"] : [])
            {
                At = S(30 + step),
            });
        }

        var fact = Check(story);

        Assert.That((fact.Verdict, fact.ChangedDefaults.Count), Is.EqualTo((verdict, 0)));
        Assert.That(fact.When?.From, verdict == Verdict.Failed ? Is.EqualTo(S(30)) : Is.Null);
    }

    private static SurveyAnswer Present(SurveySubject subject, string? name) =>
        new(subject, name) { Values = new Dictionary<string, string> { ["state"] = "present" }, Stated = ["state"] };

    private static Step Migration(MigrationStage to) => new(null, S(1), Fault.Migrate, Target.Zone("a", "b", "c"))
    {
        Options = new FaultOptions.Migration(to, Rolling.NodeByNode, true),
    };

    private static Story Rehearsal(params Step[] steps)
    {
        var story = FaultStory.Quiet();
        var topology = story.Scenario.Topology with { Rehearsal = new() };
        story.Scenario = story.Scenario with { Topology = topology, Steps = steps };
        story.Add(new ClusterSurveyed(null, [Acl], []) { At = S(9) });
        return story;
    }

    private static UpgradeFact Check(Story story) =>
        UpgradeComparison.Check(new Trial(story.Scenario, story.History, story.Scenario.Expect)).Single();
}

using KafkaChaos.Model;
using KafkaChaos.Planning;
using NUnit.Framework;

namespace KafkaChaos.Tests.Planning;

/// <summary>One piece of advice names every change with which any one site can be lost, and no more.</summary>
internal sealed class TargetLayoutTests
{
    private const string TwoBuildings = "a=x:2/2 b=x:1/1 c=y:2/1";
    private const string Reassign = "reassign all partitions";

    [TestCase(TwoBuildings, 3, 2, $"add a third site; move z-a-2 from zone a and k-b-1 from zone b to the third site; {Reassign}")]
    [TestCase($"{TwoBuildings} d=z:0/0", 3, 2, $"move z-a-2 from zone a and k-b-1 from zone b to zone d; {Reassign}")]
    [TestCase("a=x:1/1 b=x:1/1 c=y:1/2", 3, 2, $"add a third site; move z-b-1 and k-b-1 from zone b to the third site; {Reassign}")]
    [TestCase("a=x:4/1 b=y:3/1 c=z:0/1", 3, 2, "move z-a-4 from zone a to zone c")]
    [TestCase("a=x:2/1 b=y:1/1 c=z:1/1", 3, 2, "add 1 ZooKeeper node in zone b")]
    [TestCase("a=x:1/1 b=y:1/1 c=z:1/1", 3, 3, "give orders min.insync.replicas 2")]
    [TestCase("a=x:1/1 b=y:1/1 c=z:1/1", 2, 2, "give orders replication 3")]
    public void Target_OfAWeakLayout_HasTheFewestMovesByName(string zones, int replication, int least, string advice) =>
        Assert.That(Sketch.Of(zones, Sketch.Topic(replication, least)).Plan().Advice, Is.EqualTo($"To survive more, {advice}."));

    [Test]
    public void Target_OfALargeCluster_GivesTheNewSiteItsShareOfTheBrokers()
    {
        var target = Sketch.Of("a=x:2/6 b=y:1/6", Sketch.Topic(3, 2)).Plan().Target;

        Assert.That(target.Result.Brokers.CountBy(broker => broker.Zone).Select(zone => zone.Value), Is.EqualTo((int[])[4, 4, 4]));
    }

    [Test]
    public void Step_ThatAloneStopsWrites_SaysSo()
    {
        var advice = Sketch.Of("a=x:2/2 b=y:1/2", Sketch.Topic(4, 2)).Plan().Advice;

        Assert.That(advice, Does.Contain("give orders replication 3 (without the other steps, that makes losing site y (b) worse)"));
    }

    [Test]
    public void Target_ForZonesAlone_UsesAZoneOfTheSameSite()
    {
        var layout = Sketch.Of("a=x:2/2 b=x:1/1 c=x:0/0", Sketch.Topic(3, 2));

        var target = new TargetLayout(layout, new(Acks.All) { Unit = Unit.Zone });

        Assert.That(target.Sentence, Is.EqualTo($"To survive more, move z-a-2 and k-a-2 from zone a to zone c; {Reassign}."));
    }

    [Test]
    public void Target_InZonesThatAreOnlyAssumed_NamesNoMove()
    {
        var layout = Sketch.Of(TwoBuildings, Sketch.Topic(3, 2)) with { Unknown = [Unit.Zone] };

        Assert.That(layout.Plan().Advice, Does.Contain("spread 5 voters and 4 brokers over three sites").And.Not.Contain("from zone"));
    }

    [Test]
    public void Target_WithNumbersThatCannotSurvive_KeepsThemAndSaysWhatRemains()
    {
        var layout = Sketch.Of("a=x:1/1 b=y:1/1 c=z:1/1", Sketch.Topic(3, 2));

        var target = new TargetLayout(layout, new(Acks.All) { Voters = 1 });

        Assert.That(target.Result.Voters.Count(), Is.EqualTo(1));
        Assert.That(target.Remainder, Does.StartWith("Even then, you can't lose"));
    }

    [Seeded(1)]
    [Slow]
    public void Target_OfRandomLayouts_SurvivesKeepsEveryNodeAndTellsEverySideEffect(int seed)
    {
        var (random, warnings) = (new Random(seed), 0);
        for (var left = RandomCases.Of(800); left > 0; left--)
        {
            var zones = string.Join(' ', "abcde"[..random.Next(1, 6)].Select((zone, index) =>
                $"{zone}=s{random.Next(4)}:{random.Next(index == 0 ? 1 : 0, 4)}/{random.Next(index == 0 ? 1 : 0, 4)}"));
            var bare = Sketch.Of(zones);
            var replicas = random.Next(1, Math.Min(4, bare.Brokers.Count()) + 1);
            var today = bare with { Topics = [Sketch.Topic(replicas, random.Next(1, replicas + 1))] };
            today = random.Next(4) == 0 ? today.WithoutRacks() : today;

            var target = today.Plan().Target;

            var story = $"{zones} {today.Topics[0]}\n{target.Sentence}";
            Assert.That(target.Result.Plan().Rows.Where(row => !LossEffect.IsHarmless(row)), Is.Empty, story);
            Assert.That(target.Result.Plan().Advice, Is.Null, story);
            Assert.That(target.Result.Nodes.Select(node => node.Name), Is.SupersetOf(today.Nodes.Select(node => node.Name)), story);
            var safe = today.Plan().Rows.Where(LossEffect.IsHarmless).Select(row => row.Name).ToHashSet();
            foreach (var step in target.Steps.Where(step => step.Parts.Count > 0))
            {
                var spoils = step.Apply(today).Plan().Rows.Any(row => safe.Contains(row.Name) && !LossEffect.IsHarmless(row));
                Assert.That(!spoils || step.Remedy.Contains("worse", StringComparison.Ordinal), $"{step.Remedy}\n{story}");
                warnings += spoils ? 1 : 0;
            }
        }

        Assert.That(warnings, Is.Positive, "Some steps must have side effects.");
    }
}

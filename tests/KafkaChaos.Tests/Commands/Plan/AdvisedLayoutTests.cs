using KafkaChaos.Model;
using KafkaChaos.Planning;
using KafkaChaos.Scenarios;
using KafkaChaos.Tests.Planning;
using KafkaChaos.Tool;
using NUnit.Framework;

namespace KafkaChaos.Tests.Commands;

internal sealed class AdvisedLayoutTests
{
    [TestCase("six-servers-in-a-and-b")]
    [TestCase("three-zones-kraft")]
    public void Layout_WithGivenNumbers_HasThemAndKeepsItsSettings(string name)
    {
        var layout = Layout.Read(Path.Combine(Repository.Root, "scenarios", "topologies", $"{name}.yaml"), out _)!;
        var today = layout.Read();
        var target = new TargetLayout(today, new(Acks.All) { Voters = 5, Brokers = 4, Replicas = new(4, 2) { MayLower = true } });

        var wanted = ScenarioReader.ReadTopologyText(AdvisedLayout.Of(layout, target), "wanted.yaml").Topology!;

        Assert.That((wanted.Members.Count(), wanted.Brokers.Count()), Is.EqualTo((5, 4)));
        Assert.That(wanted.Topics.Single(), Has.Property(nameof(TopicLayout.Replication)).EqualTo(4));
        Assert.That(wanted.Kafka!.Settings, Is.SupersetOf(today.Kafka!.Settings));
    }

    [Test, BothTiers]
    [Slow]
    public void Layout_AsWrittenForRandomTopologies_SurvivesAndGetsNoFurtherAdvice()
    {
        var random = new Random(64);
        for (var round = 0; round < RandomCases.Of(400); round++)
        {
            var layout = RandomLayout(random);
            var target = new TargetLayout(layout.Read(), new(Acks.All));

            var text = AdvisedLayout.Of(layout, target);

            var wanted = TeamLayouts.Parse(text).Read();
            var story = $"{YamlText.Of(layout.Topology)}\n{target.Sentence}\n{text}";
            Assert.That(SurvivalDemand.Of(wanted, wanted.Plan(), Unit.Domain).Reasons, Is.Empty, story);
            Assert.That(wanted.Plan().Advice, Is.Null, story);
        }
    }

    [Test, BothTiers]
    [Slow]
    public void Advice_WithRandomNumbers_KeepsThemAndPromisesOnlyWhatThePlanOfItsFileSays()
    {
        var (random, promises, remainders) = (new Random(65), 0, 0);
        for (var round = 0; round < RandomCases.Of(400); round++)
        {
            var (layout, replicas) = (RandomLayout(random), random.Next(2, 5));
            var question = new TargetQuestion(Acks.All)
            {
                Voters = (2 * random.Next(4)) + 1,
                Brokers = replicas + random.Next(4),
                Replicas = new(replicas, Math.Max(2, random.Next(replicas))) { MayLower = true },
            };
            var target = new TargetLayout(layout.Read(), question);

            var text = AdvisedLayout.Of(layout, target);

            var wanted = TeamLayouts.Parse(text).Read();
            var numbers = (wanted.Members.Count(), wanted.Brokers.Count(), wanted.Topics[0].Replication);
            Assert.That(numbers, Is.EqualTo((question.Voters, question.Brokers, replicas)), text);
            Assert.That(target.Remainder is not null || wanted.Plan().Rows.All(LossEffect.IsHarmless), $"{target.Sentence}\n{text}");
            (promises, remainders) = target.Remainder is null ? (promises + 1, remainders) : (promises, remainders + 1);
        }

        Assert.That((int[])[promises, remainders], Is.All.GreaterThan(RandomCases.Of(20)), "The topologies must show both cases.");
    }

    [TestCase(4, 3, 3, 2, "voters: given 4, expected an odd number")]
    [TestCase(3, 2, 3, 2, "brokers: given 2, expected 3 to 999, because")]
    [TestCase(3, 3, 3, 4, "min-insync: given 4, expected 1 to 3")]
    [TestCase(3, 3, 0, 1, "replication: given 0, expected at least 1")]
    public void Number_ThatIsWrong_IsNamedWithWhatIsExpected(int voters, int brokers, int replication, int minInsync, string message)
    {
        var question = new TargetQuestion(Acks.All) { Voters = voters, Brokers = brokers, Replicas = new(replication, minInsync) };

        Assert.That(AdviseVerb.ProblemsOf(question, Sketch.Of("a=x:3/3", Sketch.Topic(3, 2))), Has.Some.StartWith(message));
    }

    private static Layout RandomLayout(Random random)
    {
        var isKRaft = random.Next(2) == 0;
        var sites = "abcd".GroupBy(_ => random.Next(6)).Select(site => $"s{site.Key}: [{string.Join(", ", site)}]");
        var voters = isKRaft ? Any("combined", "controllers") : "zookeeper";
        return TeamLayouts.Parse($$"""
            sites: { {{string.Join(", ", sites)}} }
            zones:
              a: { {{voters}}: {{Any("1", "2", "3")}}, kafka: 3 }
              b: { {{voters}}: {{Any("0", "1", "2")}}, kafka: {{Any("0", "1", "2")}} }
              c: { {{voters}}: {{Any("0", "0", "1")}}, kafka: {{Any("0", "1")}} }
              d: {}
            {{(isKRaft ? "" : "zookeeper: { version: 3.9.4 }")}}
            kafka:
              version: {{Any("3.6.0", "3.9.2")}}
              metadata: {{(isKRaft ? "kraft" : "zookeeper")}}
              racks: {{Any("true", "true", "false")}}
              settings:
                unclean.leader.election.enable: {{Any("false", "false", "true")}}
                offsets.topic.replication.factor: {{Any("1", "2", "3", "3")}}
                min.insync.replicas: {{Any("1", "1", "2", "3")}}
                transaction.state.log.replication.factor: {{Any("1", "3")}}
                transaction.state.log.min.isr: {{Any("1", "2", "3")}}
            topics:
              orders: { partitions: 6, replication: 3, min.insync.replicas: 2 }
              {{Any("", "weak: { partitions: 3, replication: 2, min.insync.replicas: 1 }")}}
              {{Any("", "old: { min.insync.replicas: 2, placement: [[kafka-a-1, kafka-a-2, kafka-a-3]] }")}}
              {{Any("", "", "__consumer_offsets: { min.insync.replicas: 1, placement: [[kafka-a-1], [kafka-a-3]] }")}}
            """);

        string Any(params string[] values) => values[random.Next(values.Length)];
    }
}

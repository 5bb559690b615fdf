using System.Text.Json.Nodes;
using KafkaChaos.Model;
using KafkaChaos.Planning;
using KafkaChaos.Reports;
using KafkaChaos.Scenarios;
using KafkaChaos.Tool;
using NUnit.Framework;

namespace KafkaChaos.Tests.Commands;

internal sealed class MovePlannerTests
{
    private const string OneSite = "a: { zookeeper: 2, kafka: 2 }, b: { zookeeper: 1, kafka: 1 }";
    private const string TwoSites = "a: { zookeeper: 1, kafka: 2 }, c: { zookeeper: 1, kafka: 2 }, w: { zookeeper: 1 }";
    private const string ThreeReplicas = "partitions: 6, replication: 3, min.insync.replicas: 2";
    private const string FourReplicas = "partitions: 6, replication: 4, min.insync.replicas: 2";

    [Test]
    public void Move_ToTwoSitesAndATiebreaker_StartsFirstAndRemovesVotersLast()
    {
        var runbook = RunbookOf(Layout(OneSite, ThreeReplicas), Layout(TwoSites, FourReplicas));

        string[] titles =
        [
            "Start kafka-c-1 and kafka-c-2",
            "Reassign 106 partitions of 3 topics",
            "Stop kafka-b-1",
            "Tell Kafka's nodes of the new voters",
            "Add the voter zookeeper-c-1",
            "Add the voter zookeeper-w-1",
            "Remove the voter zookeeper-a-2",
            "Remove the voter zookeeper-b-1",
        ];
        Assert.That(runbook.Stages.Select(stage => stage.Title), Is.EqualTo(titles));
        Assert.That(runbook.Stages.SelectMany(stage => stage.WorseFor), Is.Empty);
        Assert.That(runbook.Answer[0], Does.Contain("site east, the quorum is lost"));
        Assert.That(runbook.Answer[1], Does.Not.Contain("quorum").And.Not.Contain("can't be written"));
    }

    [Test]
    public void Files_ForFourReplicasInTwoSites_PutTwoInEachAndShareTheLeaders()
    {
        var runbook = RunbookOf(Layout(OneSite, ThreeReplicas), Layout(TwoSites, FourReplicas));

        var rows = RowsOf(runbook.Files["topics-1.json"]);

        Assert.That(
            rows, Has.Count.EqualTo(6).And.All.EquivalentTo((int[])[1, 2, 4, 5]), "Broker 3 leaves, and nobody gets its id.");
        Assert.That(rows.CountBy(row => row[0]).Max(leader => leader.Value), Is.EqualTo(2));
        Assert.That(RowsOf(runbook.Files["consumer_offsets-1.json"]).SelectMany(row => row), Has.None.EqualTo(3));
        Assert.That(runbook.Notes, Has.Some.Contains("move more than is needed"));
    }

    [Test]
    public void Files_OfAKnownPlacement_MoveOnlyWhatTheLeavingBrokerHas()
    {
        const string Placed = "min.insync.replicas: 1, placement: [[kafka-a-1, kafka-c-1], [kafka-c-2, kafka-a-2]]";
        var wanted = Layout(
            TwoSites.Replace("c: { zookeeper: 1, kafka: 2", "c: { zookeeper: 1, kafka: 1", StringComparison.Ordinal), "");

        var runbook = RunbookOf(Layout(TwoSites, Placed), wanted with { Topics = [] });

        Assert.That(RowsOf(runbook.Files["topics-1.json"]).Single(), Is.EquivalentTo((int[])[3, 2]));
        Assert.That(RowsOf(runbook.Files["topics-1-undo.json"]).Single(), Is.EqualTo((int[])[4, 2]));
    }

    [TestCase(VoterMethod.Restart, 1, Description = "With four or six voters, the loss of a site with half of them costs the quorum.")]
    [TestCase(VoterMethod.Reconfig, 0, Description = "One request replaces the voter.")]
    public void Voters_ThatNoSingleChangeKeepsSafe_NameTheStage(VoterMethod method, int worse)
    {
        var today = Layout("a: { zookeeper: 1, kafka: 3 }, c: { zookeeper: 1 }, w: { zookeeper: 1 }", ThreeReplicas);
        var wanted = Layout("a: { kafka: 3 }, b: { zookeeper: 1 }, c: { zookeeper: 1 }, w: { zookeeper: 1 }", ThreeReplicas);

        var runbook = RunbookOf(today, wanted, method);

        Assert.That(runbook.Stages.Count(stage => stage.WorseFor.Contains("site east")), Is.EqualTo(worse));
        Assert.That(runbook.Answer.Count(sentence => sentence.StartsWith("No order avoids", StringComparison.Ordinal)), Is.EqualTo(worse));
    }

    [Test]
    public void Voters_WhereAddingFirstWouldBeFragile_AreRemovedFirst()
    {
        var today = Layout(
            "a: { zookeeper: 2, kafka: 3 }, c: { zookeeper: 2 }, w: { zookeeper: 2 }, d: { zookeeper: 1 }", ThreeReplicas);
        var wanted = Layout("a: { zookeeper: 2, kafka: 3 }, c: { zookeeper: 3 }, w: { zookeeper: 2 }", ThreeReplicas);

        var stages = RunbookOf(today, wanted).Stages;

        Assert.That(stages[1].Title, Is.EqualTo("Remove the voter zookeeper-d-1"));
        Assert.That(stages.SelectMany(stage => stage.WorseFor), Is.Empty);
    }

    [Test]
    public void Move_OnKRaft_MakesTheQuorumDynamicAndUnregistersTheBroker()
    {
        var today = Layout("a: { combined: 2 }, b: { combined: 1 }", ThreeReplicas, "4.3.1");
        var wanted = Layout(
            "a: { combined: 1, kafka: 1 }, c: { combined: 1, kafka: 1 }, w: { controllers: 1 }", FourReplicas, "4.3.1");

        var text = string.Join('\n', TeamLayouts.LinesOf(RunbookOf(today, wanted).Stages.SelectMany(stage => stage.Do)));

        string[] inOrder =
            ["kraft.version=1", "--no-initial-controllers", "--execute", "add-controller", "remove-controller", "unregister"];
        Assert.That(inOrder.Select(command => text.IndexOf(command, StringComparison.Ordinal)), Is.Ordered.And.All.Positive);
    }

    [TestCase(1, "Lower", 1)]
    [TestCase(3, "Raise", 2)]
    public void MinInSync_ThatTheWantedLayoutChanges_GoesDownBeforeTheReplicasAndUpAfterThem(int value, string verb, int place)
    {
        var wanted = Layout(TwoSites, $"partitions: 6, replication: 4, min.insync.replicas: {value}");

        var runbook = RunbookOf(Layout(OneSite, ThreeReplicas), wanted);

        Assert.That(runbook.Stages[place].Title, Is.EqualTo($"{verb} min.insync.replicas of ledger"));
        Assert.That(
            runbook.Answer.Any(sentence => sentence.Contains("lowers", StringComparison.Ordinal)), Is.EqualTo(value == 1));
    }

    [Test]
    public void Move_ToTheSameLayout_HasNoStage() =>
        Assert.That(RunbookOf(Layout(TwoSites, FourReplicas), Layout(TwoSites, FourReplicas)).Answer.Single(), Is.EqualTo("Nothing has to move."));

    [TestCase("3.9.2", "3.9.2", "releases from 4.1.0 can")]
    [TestCase("4.3.1", "4.4.0", "different releases")]
    public void Move_ThatAReleaseCannotDo_IsRefused(string from, string to, string objection)
    {
        var request = new MoveRequest(Layout("a: { combined: 3 }", ThreeReplicas, from), Layout("a: { combined: 2 }, c: { combined: 1 }", ThreeReplicas, to));

        Assert.That(MoveObjections.Of(request).Single(), Does.Contain(objection));
    }

    [Test]
    public void Markdown_WithMarkupInAName_KeepsItText()
    {
        var request = new MoveRequest(Layout(OneSite, ThreeReplicas), Layout(TwoSites, FourReplicas));

        var page = RunbookReport.MarkdownOf(MovePlanner.Of("<img>", "[x](y)", request));

        Assert.That(page, Does.StartWith(@"# Move from \<img\> to \[x\](y)").And.Contain("```\n  kafka-reassign-partitions.sh "));
    }

    private static Runbook RunbookOf(Topology today, Topology wanted, VoterMethod method = VoterMethod.Restart)
    {
        var withIds = today.Nodes.Select(node => node with { ExistingId = node.Id }).ToList();
        var request = new MoveRequest(today with { Nodes = withIds }, wanted) { Method = method };
        Assert.That(MoveObjections.Of(request), Is.Empty);
        return MovePlanner.Of("today", "wanted", request);
    }

    private static List<int[]> RowsOf(string file) =>
        [.. JsonNode.Parse(file)!["partitions"]!.AsArray().Select(row => row!["replicas"]!.AsArray().GetValues<int>().ToArray())];

    private static Topology Layout(string zones, string topic, string? kraft = null)
    {
        var empty = "abcdw".Where(zone => !zones.Contains($"{zone}: {{", StringComparison.Ordinal))
            .Select(zone => $", {zone}: {{}}");
        var text = $$"""
            domains: { east: [a, b], west: [c, d], elsewhere: [w] }
            zones: { {{zones}}{{string.Concat(empty)}} }
            {{(kraft is null ? "zookeeper: { version: 3.9.4 }" : "")}}
            kafka: { version: {{kraft ?? "3.9.2"}}, metadata: {{(kraft is null ? "zookeeper" : "kraft")}} }
            topics: { ledger: { {{(topic.Length > 0 ? topic : ThreeReplicas)}} } }
            """;
        var read = ScenarioReader.ReadTopologyText(text, "layout.yaml");
        return read.Topology ?? throw new AssertionException(string.Join('\n', read.Problems));
    }
}

using KafkaChaos.Checking;
using KafkaChaos.Histories;
using KafkaChaos.Model;
using KafkaChaos.Planning;
using NUnit.Framework;

namespace KafkaChaos.Tests.Outages;

/// <summary>Holds the advice for a cluster against what its stored run shows, and against its plan.</summary>
internal sealed class StoredAdviceTests
{
    [TestCaseSource(typeof(EveryStoredRunTests), nameof(EveryStoredRunTests.Histories))]
    public async Task Advice_OfAStoredRun_AsksForNothingThatIsThere(string history)
    {
        var judgement = await StoredOutages.JudgeHistoryAsync(history);
        var advice = judgement.Findings.Select(finding => finding.Change)
            .Concat([judgement.Summary!.Change, judgement.Impact!.Change])
            .OfType<Change>();

        Assert.That(advice.SelectMany(change => change.Parts).Where(part => IsThere(part, judgement.Trial!)), Is.Empty);
        if (judgement.Impact.Interventions.Any(done => done.Kind == InterventionKind.RestartAfterExit))
        {
            Assert.That(judgement.Summary.Remedy ?? "", Does.Not.Match("restart (a node|nodes) that exit"));
        }
    }

    [TestCaseSource(typeof(EveryStoredRunTests), nameof(EveryStoredRunTests.Histories))]
    public async Task Advice_ForASettingThatThePlanAdvisesToo_HasThePlansValue(string history)
    {
        var judgement = await StoredOutages.JudgeHistoryAsync(history);
        var advised = judgement.Summary!.Change?.Parts ?? [];

        var differing =
            from setting in advised.OfType<BrokerSetting>()
            from planned in PlanChanges.Followed(judgement.Trial!.Scenario.Topology.AtLaunch, Acks.All).OfType<BrokerSetting>()
            where planned.Name == setting.Name && planned.Value != setting.Value
            // A plan may add a broker for a third replica, which a run doesn't ask for.
            where setting.Label != BrokerSetting.OffsetReplicas(judgement.Trial!.Scenario.Topology.Brokers.Count()).Label
            select (setting.Label, planned.Label);
        Assert.That(differing, Is.Empty);
    }

    [TestCaseSource(typeof(EveryStoredRunTests), nameof(EveryStoredRunTests.Histories))]
    public async Task Advice_ForALayout_KeepsEveryTopicWritableOrSaysWhatRemains(string history)
    {
        var judgement = await StoredOutages.JudgeHistoryAsync(history);
        var (trial, summary) = (judgement.Trial!, judgement.Summary!);
        var isOnlyLayout = summary.Change is { Parts: [_, ..] parts } fix && parts.All(part => part is NodeSpread or ReplicaCount)
            && fix.Remedy == Change.Of(parts).Remedy;

        var stopped =
            from outage in isOnlyLayout ? trial.Incidents.UntilUndo(StallKind.Write) : []
            where !trial.Timeline.Rebuilds.Separate(TimeSpan.Zero, outage.Span.From)
            let changed = summary.Change!.Apply(trial.Scenario.Topology)
            // A node that the fix moves keeps its name, but is no longer where the fault was.
            let unmoved = changed.Nodes
                .Where(node => trial.Scenario.Topology.Nodes.Any(old => (old.Name, old.Zone) == (node.Name, node.Zone)))
            // The survivors stop for a rebuild only because the layout needed one.
            let rebuilt = trial.Timeline.Rebuilds.LastBefore(outage.Undo!.JustBefore)
            let moment = rebuilt > outage.Span.From ? rebuilt : outage.Undo!.JustBefore
            let down = trial.NodeHealth.Down(moment).Intersect(unmoved.Select(node => node.Name)).ToList()
            from alike in new LossTable(changed, TopicAcks.Of(trial.Scenario.Load)).Row(LossKind.Single, Unit.Domain, "", down, 1).Topics
            where alike.Writable.Answer == Answer.No && alike.Topics.Contains(outage.Stall.Partition!.Topic)
            select outage.Stall.Partition!.Topic;

        Assert.That(stopped.Distinct(), Is.Empty, summary.Remedy);
    }

    [TestCase("brokers-destroyed-in-three-zones", "Even then, writing to events may stop.")]
    [TestCase("others/lose-site-east", "Move one combined node from zone b to a new site.")]
    [TestCase("others/rebuild-from-one-of-two", "Spread 3 voters over 3 sites.")]
    [TestCase("all-brokers-lose-power", "Even then, writing to orders may stop.")]
    [TestCase("two-faults/disk-stalls-during-a-patch", "Spread 5 voters over 3 sites. Even then, writing to bookings may stop.")]
    [TestCase("two-faults-lose-records", "spread 3 brokers over 3 sites, and set replication to 3 and min.insync.replicas to 2.")]
    public async Task Advice_AgainstSeveralKindsOfDamage_EndsThemAllOrSaysWhatRemains(string run, string ending) =>
        Assert.That((await StoredOutages.JudgeAsync(run)).Summary!.Remedy, Does.EndWith(ending));

    [TestCase("others/wan-cut-with-a-witness", "Kill kafka-b-1 and kafka-b-2 when their network fails")]
    [TestCase("replays/analytics-keepers", "Give zookeeper-red-1 and zookeeper-gold-1 more disk space")]
    [TestCase("others/clients-lose-two-zones", "Repair the network of combined-k-1 and combined-m-1.")]
    public async Task Advice_ForSeveralNodes_NamesThemAll(string run, string advice) =>
        Assert.That((await StoredOutages.JudgeAsync(run)).Summary!.Remedy, Does.StartWith(advice));

    [TestCaseSource(typeof(EveryStoredRunTests), nameof(EveryStoredRunTests.Histories))]
    public async Task Advice_ForALayoutAfterFaultsInOneSite_IsPartOfThePlans(string history)
    {
        var judgement = await StoredOutages.JudgeHistoryAsync(history);
        var (scenario, topology) = (judgement.Trial!.Scenario, judgement.Trial.Scenario.Topology.AtLaunch);
        var hit = judgement.Trial.Faults.EffectsOf(kind => !kind.IsUndo).Select(fault => fault.Node);
        var sites = topology.Nodes.IntersectBy(hit, node => node.Name).Select(topology.DomainOf).Distinct().Count();

        // A plan advises only against the loss of one site.
        var beyond =
            from part in LayoutsOf(judgement).SelectMany(change => change.Parts)
            where sites == 1 && part.IsLayout
            let planned = Change.Of(PlanChanges.Followed(topology, TopicAcks.Of(scenario.Load)))
            where !planned.Includes(part, topology)
            select (part.Label, planned.Label);
        Assert.That(beyond, Is.Empty);
    }

    [TestCaseSource(typeof(EveryStoredRunTests), nameof(EveryStoredRunTests.Histories))]
    public async Task Advice_OfTheSummaryAndAllChecks_HasOneLayout(string history)
    {
        var layouts = LayoutsOf(await StoredOutages.JudgeHistoryAsync(history))
            .Select(change => Change.Of(change.Parts.Where(part => part.IsLayout)).Remedy);

        Assert.That(layouts.Distinct().ToList(), Has.Count.AtMost(1));
    }

    [TestCase("producers-with-different-acks", "give tickets replication 3", "use acks=all in the producer web")]
    [TestCase("site-with-two-brokers", "move one broker from zone p to zone s", "give meters replication 3 and min.insync.replicas 2")]
    public async Task Advice_AgainstALossAndAnOutage_HasTheWordsOfThePlan(string run, string first, string second)
    {
        var judgement = await StoredOutages.JudgeAsync($"others/{run}");
        var scenario = judgement.Trial!.Scenario;

        var plan = Plans.Of(run, scenario.Topology, TopicAcks.Of(scenario.Load), new PlanScope(false, false));

        // A run counts the nodes that a plan names.
        Assert.That(plan.Advice!.Replace("kafka-p-1", "one broker", StringComparison.Ordinal), Does.Match($"^To survive more, {first}.*; {second}"));
        Assert.That(judgement.Summary!.Remedy, Does.Contain(first).IgnoreCase.And.Contain(second).IgnoreCase.And.Not.Contain("Then"));
    }

    [TestCase("site-back-safely")]
    [TestCase("site-back-safely-kraft")]
    public async Task Advice_ThatSparesARebuild_LeavesNothing(string run)
    {
        var judgement = await StoredOutages.JudgeHistoryAsync($"Members/{run}/history.jsonl.gz");

        Assert.That(judgement.Summary!.Remedy, Does.StartWith("Spread 3 voters over 3 sites").And.Not.Contain("Even then"));
    }

    [TestCase("producers-with-different-acks", "acks=1", "tickets/")]
    [TestCase("clients-lose-two-zones", "combined-k-1", "combined-m-1")]
    public async Task Why_OfARunWithTwoCauses_TellsBoth(string run, string first, string second) =>
        Assert.That((await StoredOutages.JudgeAsync($"others/{run}")).Summary!.Why, Does.Contain(first).And.Contain(second));

    [Test]
    public async Task Why_OfAnAllowedLossInAnInconclusiveRun_TellsBoth()
    {
        var stored = await StoredOutages.ReadAsync("others/prefill-wiped");
        var allowing = stored with { Scenario = stored.Scenario with { Expect = new(Lost: Limit.AtMost(480L)) } };

        Assert.That(allowing.Judge().Summary!.Why, Does.Contain("copy of archive/0").And.Contain("The final read"));
    }

    [TestCase("kafka-a-2", "a kill of kafka-b-1 and kafka-b-2")]
    [TestCase("kafka-b-1", "a kill of kafka-a-1 and kafka-a-2")]
    public async Task Advice_AfterACutBetweenSites_KillsTheSideWithoutTheController(string controller, string label)
    {
        var stored = (await StoredOutages.JudgeAsync("others/wan-cut-with-a-witness")).Trial!;
        var id = stored.Scenario.Topology.NodeNamed(controller).Id;
        var events = stored.History.Events.Select(seen => seen is ControllerSeen poll ? poll with { Broker = id } : seen);
        var trial = new Trial(stored.Scenario, new History(events), stored.Expect);
        var cut = trial.NodeFaults.Ever("kafka-a-1").Single();
        var blocker = Blocker.Of("It led", [Trouble.By(cut, TroubleKind.Blocked, "was cut off")])!;

        var fixes = new RemedyFinder(trial, cut.Span.Middle).StepFixes(blocker);

        Assert.That(fixes.Single().Label, Is.EqualTo(label));
    }

    private static IEnumerable<Change> LayoutsOf(Judgement judgement) => judgement.Findings.Select(finding => finding.Change)
        .Append(judgement.Summary!.Change)
        .OfType<Change>()
        .Where(change => change.IsLayout);

    private static bool IsThere(Change part, Trial trial)
    {
        var (scenario, timeline) = (trial.Scenario, trial.Timeline);
        var topics = scenario.Topology.Topics;
        return part switch
        {
            BrokerSetting setting => trial.Settings.Kafka.GetValueOrDefault(setting.Name) == setting.Value,
            ProducerSetting setting =>
                scenario.Load!.Producers.All(producer => producer.Settings.GetValueOrDefault(setting.Name) == $"{setting.Value}"),
            AcksAll or Idempotence => scenario.Load!.Producers.All(producer => part.Apply(producer) == producer),
            CleanElections => !topics.Any(topic => trial.Settings.HasUncleanElectionsWith(topic.UncleanElections)),
            ReplicaCount count => timeline.Partitions.All(partition => partition.Replication == count.Replication)
                || topics.All(topic => topic.MinInsyncReplicas == count.MinInSync)
                || topics.Any(topic => count.Topics?.ContainsKey(topic.Name) == true && !count.Changes(topic)),
            NodeSpread => part.Apply(scenario.Topology).Nodes.SequenceEqual(scenario.Topology.Nodes),
            RackAwareness => scenario.Topology.Kafka is { Racks: true },
            RestartInTurn => scenario.Steps.Select(step => step.Options).OfType<FaultOptions.Replacement>()
                .All(how => how is { Rolling: Rolling.NodeByNode, WaitForInSync: true }),
            Patience(var steps, [], _) => steps.Any(step => scenario.Steps[step].When is not null),
            Fencing fencing => fencing.Nodes.Any(node =>
                !timeline.IsUp(node, trial.Faults.Steps.First(step => step.Step == fencing.Step).Requested)),
            _ => false,
        };
    }
}

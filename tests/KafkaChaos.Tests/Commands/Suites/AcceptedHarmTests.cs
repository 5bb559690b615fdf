using KafkaChaos.Model;
using KafkaChaos.Reports;
using KafkaChaos.Runs;
using KafkaChaos.Scenarios;
using KafkaChaos.Tool;
using NUnit.Framework;

namespace KafkaChaos.Tests.Commands;

/// <summary>The lines under <c>accepted</c>: how they are read and written, and what a suite makes of them.</summary>
public sealed class AcceptedHarmTests
{
    private const string Quorum = "cluster: quorum, harm: stops, left: 1 of 3";
    private const string OfMain = $"{{ {Quorum}, without: site main }}";
    private const string OfWest = "cluster: quorum, harm: stops, without: zone c, left: 1 of 3";
    private const string Sound = "{ partitions: 3, replication: 3, min.insync.replicas: 2 }";
    private const string OfBug = "{ bug: ZOOKEEPER-4712, release: 3.8.6, until: 2999-01-01, reason: later }";
    private const string OpenMinimum = "unconfirmed: [It is assumed.]\nunconfirmed-values: [min.insync.replicas]";

    private const string TwoBuildings = """
        sites: { main: [x, y], annex: [z] }
        zones: { x: { zookeeper: 1, kafka: 1 }, y: { zookeeper: 1, kafka: 1 }, z: { zookeeper: 1, kafka: 1 } }
        zookeeper: { version: 3.9.4 }
        kafka: { version: 3.9.2, metadata: zookeeper }
        topics: { orders: { partitions: 3, replication: 3, min.insync.replicas: 2 } }

        """;

    [TestCase("site main, reason: OPS-17", "",
        "Accepted: the quorum stops without site main, with 1 of 3 voters left (nightly.yaml:2). Reason: OPS-17")]
    [TestCase("site main, until: 2999-01-31", "", "Accepted until 2999-01-31: the quorum")]
    [TestCase("site main, until: 2020-01-31", "", "Expired, and accepted only until 2020-01-31: the quorum")]
    [TestCase("site annex", "", "Accepted, but today's damage is different or worse: the quorum stops without site annex")]
    [TestCase("site annex", OpenMinimum, "Accepted: the quorum stops without site annex")]
    [TestCase("site mian", "", "There is no such site, only main and annex, so it accepts nothing.")]
    [TestCase("zone x", "unknown: [zones]", "Accepted, but without effect until the zones are known")]
    [TestCase("site main", "unknown: [zones]", "Accepted, but without effect until the sites are known")]
    public void Line_IsNamedWithWhatThePlanSaysOfIt(string without, string more, string sentence)
    {
        var sentences = SuiteAcceptance.Describe(Lines($"{{ {Quorum}, without: {without} }}"), [Read(TwoBuildings + more)], Acks.All);

        Assert.That(sentences.Single(), Does.Contain(sentence));
    }

    [Test]
    public void Line_OfATopicThatIsGone_IsNoLongerNeeded()
    {
        var lines = Lines("{ topic: [old, orders], harm: stops, without: site main, left: 1 of 3 }");

        var sentences = SuiteAcceptance.Describe(lines, [Read(TwoBuildings)], Acks.All);

        Assert.That(sentences, Has.Count.EqualTo(2).And.One.StartWith("No longer needed: old stops").And.One.StartWith("Accepted: orders"));
    }

    [Test]
    public void Line_OfASiteThatIsGoneWhileTheGateIsInDoubt_DoesNotCallTheSitesUnknown()
    {
        var sentences = SuiteAcceptance.Describe(
            Lines($"{{ {Quorum}, without: site old }}"), [Read(TwoBuildings)], Acks.All, isInDoubt: true);

        Assert.That(sentences.Single(), Does.StartWith("Accepted, but without effect, because today's topology has no such site"));
    }

    [TestCase("{ cluster: quorum, without: site main, left: 1 of 3 }", "harm: missing")]
    [TestCase("{ harm: stops, without: site main, left: 1 of 3 }", "exactly one of cluster, topic")]
    [TestCase("{ topic: a, harm: stop, without: any node, left: 0 of 1 }", "did you mean stops?")]
    [TestCase("{ topic: a, harm: stops, without: any node }", "left: missing")]
    [TestCase("{ topic: a, harm: stops, without: any node, left: 3 of 2 }", "expected two numbers")]
    [TestCase("{ topic: a, harm: stops, without: node kafka-a-1, left: 0 of 1 }", "expected a place")]
    [TestCase("{ topic: a, harm: loses-records, without: any node, left: 0 of 1 }", "min.insync.replicas: missing")]
    [TestCase("{ topic: a, harm: loses-records, without: any node, cause: acks-1, left: 0 of 1 }", "left: only for")]
    [TestCase($"{{ {Quorum}, without: site main, until: May }}", "expected a date")]
    [TestCase("{ site: main, harm: outage }", "init nightly.yaml --accept-harm")]
    [TestCase("{ node: [a, b], harm: possible-loss }", "init nightly.yaml --accept-harm")]
    public void Suite_WithAWrongLine_IsRefused(string line, string message) =>
        Assert.That(ProblemsOf($"scenarios: lose-the-controller\naccepted: [{line}]"), Has.Some.Contains(message));

    [TestCase("accepted: main", "expected a list of accepted damage")]
    [TestCase("transactions: some", "none")]
    [TestCase("topologies: three-zone", "did you mean three-zones?")]
    public void Suite_WithAWrongValue_IsRefused(string line, string message) =>
        Assert.That(ProblemsOf($"scenarios: lose-the-controller\n{line}"), Has.Some.Contains(message));

    [Test]
    public void Suite_WithAMistypedScenario_SaysWhichWasMeant() =>
        Assert.That(ProblemsOf("scenarios: lose-the-controler").Single(), Does.EndWith("did you mean lose-the-controller?"));

    [TestCase("{ zone: q, harm: outage }", "the topology has no such zone")]
    [TestCase($"{{ {Quorum}, without: zone q }}", "the topology has no such zone")]
    [TestCase("{ zone: x, harm: possible-loss }", "a place alone can accept only an outage")]
    [TestCase($"{{ {Quorum}, without: zone x, until: 2999-01-01 }}", "only a suite's line has a last day")]
    public void Scenario_WithALineThatCouldAcceptNothing_IsRefused(string line, string message)
    {
        var scenario = $"question: Does it?\ntopology:\n  {TwoBuildings.ReplaceLineEndings("\n  ")}\n"
            + $"steps: [{{ after: 1s, restart: {{ zone: x }} }}]\nexpect: {{ accepted: [{line}] }}";

        Assert.That(ScenarioReader.ReadText(scenario, "own.yaml").Problems.Select(problem => problem.Message), Has.Some.Contains(message));
    }

    [TestCase("scenarios: x", "scenarios: x\n# What")]
    [TestCase("scenarios: x\r\n", "accepted:\n  - { cluster: quorum, harm: stops, without: \"zone $1: #\", left: 0 of 1 }\n")]
    [TestCase("accepted:\nscenarios: x\n", "accepted:\n  - { cluster")]
    [TestCase("accepted: [] # none\nscenarios: x\n", "accepted: # none\n  - { cluster")]
    [TestCase($"scenarios: x\naccepted:\n# ours\n- {OfMain}\n", $"0 of 1 }}\n# ours\n- {OfMain}")]
    [TestCase($"scenarios: x\naccepted: [{OfMain}]\n", null)]
    [TestCase("{ scenarios: x }\n", null)]
    public void Lines_AddedToASuite_LeaveItReadableOrAreNotAdded(string suite, string? part)
    {
        var line = new AcceptedHarm(Unit.Zone, "$1: #", PlaceHarm.Outage) { Subject = HarmSubject.Quorum, Left = new(0, 1) };

        Assert.That(AcceptedLines.AddTo(new("nightly.yaml", suite), [line]), part is null ? Is.Null : Does.Contain(part));
    }

    [TestCase($"accepted:\n  # ours\n  - {{ site: a, harm: outage }} # ask Kim\n  - {OfBug}\nscenarios: x\n",
        $"accepted:\n  # ours\n  # ask Kim\n  - {OfBug}\nscenarios: x\n")]
    [TestCase("scenarios: x\naccepted:\n- site: a\n  harm: outage\n\n# last\n", "scenarios: x\naccepted:\n\n# last\n")]
    [TestCase($"accepted: [{{ site: a, harm: outage }},\n  {OfBug}]\nscenarios: x\n", $"\naccepted:\n  - {OfBug}\n")]
    public void LinesOfPlaces_TakenOutOfASuite_LeaveItsOtherLinesAndComments(string suite, string ending) =>
        Assert.That(AcceptedLines.WithoutPlaces(new("nightly.yaml", suite)), Does.EndWith(ending).And.Not.Contain("outage"));

    [TestCase("If each has its own, say --machines separate.", "If each has its own, say machines: [separate] in this line.")]
    [TestCase("Give your topics with --topics.", "Give your topics with the key topics in this line.")]
    [TestCase("Use --same-site a,b. Or --same-site none.", "Use same-site: [a,b] in this line. Or same-site: [none] in this line.")]
    [TestCase("say --zones NODE=ZONE for it", "say zones: [NODE=ZONE] in this line for it")]
    [TestCase("Give --zookeeper-version if you know it", "Give the key zookeeper-version in this line if you know it")]
    [TestCase("Give what kafka-topics --describe prints.", "Give what kafka-topics --describe prints.")]
    public void AdviceOfAnImport_InASuite_NamesKeysForOptions(string advice, string expected) =>
        Assert.That(OwnFilesReader.WithKeys(advice), Is.EqualTo(expected));

    [Test]
    public void Suite_HandsItsValidLinesToTheScenariosOfItsLayout()
    {
        var plan = PlanOf($"scenarios: [lose-each-site-in-turn, {ReleaseVariant.Names[0]}]\nrotation: 14");

        var byIsOfRelease = plan.Order.Select(turn => turn.Item.Read).ToLookup(read => read.Required.TestsRelease);

        Assert.That(byIsOfRelease[true].Select(read => read.Required.Expect.Accepted), Is.Not.Empty.And.All.Empty);
        Assert.That(byIsOfRelease[false].Select(Stored), Is.Not.Empty.And.All.EqualTo($"{{ {OfWest} }}"));

        static string Stored(ReadResult read) =>
            AcceptedHarmsReader.Write(ScenarioReader.ReadText(read.Text, "stored.yaml").Required.Expect.Accepted).Single();
    }

    [TestCase("", ExpectedResult = true)]
    [TestCase("transactions: none", ExpectedResult = false)]
    [Slow]
    public bool Rotation_HasTransactions_UnlessTheSuiteHasNone(string line) =>
        PlanOf($"scenarios: lose-each-site-in-turn\nrotation: 14\n{line}").Order
            .Any(turn => turn.Item.Name.Contains("transactions", StringComparison.Ordinal));

    // The copy keeps one topic of the two that are alike, and that one stands for both.
    [TestCase("[logs, traces]", ExpectedResult = true)]
    [TestCase("logs", ExpectedResult = false)]
    [TestCase("traces", ExpectedResult = false)]
    public bool SmallerCopy_AcceptsItsTopic_OnlyIfAllThatItStandsForAreAccepted(string topics)
    {
        const string Scenario = """
            question: Does it?
            topology:
              zones: { a: { controllers: 1, kafka: 3 }, b: { controllers: 1, kafka: 3 }, c: { controllers: 1, kafka: 3 } }
              kafka: { version: 3.9.2, metadata: kraft }
              topics:
                logs: { partitions: 9, replication: 1, min.insync.replicas: 1 }
                traces: { partitions: 9, replication: 1, min.insync.replicas: 1 }
            load: { rate: 60/s }
            steps: [{ after: 1s, restart: { zone: a } }]
            """;
        var whole = new BatchItem("ours", ScenarioReader.ReadText(Scenario, "ours.yaml"));
        var copy = SmallerCopies.Of([whole], hasRoom: _ => false).Single();
        var lines = Lines($"{{ topic: {topics}, harm: stops, without: any node, left: 0 of 1 }}");

        var run = new NightAcceptance(lines, [whole.Read.Required.Topology]).Apply(copy, whole).Read.Required;

        var kept = HarmSubject.Topic(run.Topology.Topics.Single().Name);
        return run.Expect.Accepted.Any(line => line.Subject == kept);
    }

    [Test]
    public void TopicThatAScenarioAdds_AsACopyOfTheFirst_HasItsLines()
    {
        var layout = Read(TwoBuildings);
        var twice = TwoBuildings.Replace("2 } }", $"2 }}, more: {Sound} }}", StringComparison.Ordinal);
        var scenario = $"question: Does it?\ntopology:\n  {twice.ReplaceLineEndings("\n  ")}\nload: {{ rate: 60/s }}\n"
            + "steps: [{ after: 1s, restart: { zone: x } }]";
        var item = new BatchItem("ours", ScenarioReader.ReadText(scenario, "ours.yaml"));
        var lines = Lines("{ topic: orders, harm: stops, without: site main, left: 1 of 3 }");

        var run = new NightAcceptance(lines, [layout]).Apply(item, item).Read.Required;

        Assert.That(run.Expect.Accepted.Select(line => line.Subject!.Name), Is.EqualTo(["orders", "more"]));
    }

    [Test]
    public async Task Night_AlsoInShards_NamesEveryLineInTheTerminalAndTheSummary()
    {
        var plan = PlanOf("scenarios: lose-each-site-in-turn", "--shard 1/1");
        var folder = Directory.CreateTempSubdirectory("kafkachaos-shards-");
        BatchRunner.Save(plan, await new FakeRuns().RunAsync(plan), folder.FullName);

        var merged = ShardMerge.Of([folder.FullName], ShardFile.CurrentPipeline);
        var kept = new BatchFolder(folder.FullName, Assert.Fail);
        kept.Keep(merged);
        await using var terminal = new StringWriter();
        TerminalRenderer.Write(StandardOutput.Plain(terminal), new BatchDocument(merged).Whole(), isVerbose: true);
        string[] reports = [terminal.ToString(), GitHubReport.Summary(merged), await File.ReadAllTextAsync(kept.Page)];
        folder.Delete(recursive: true);

        Assert.That(reports, Is.All.Contain("Accepted until 2999-01-01: the quorum stops without zone c").And.All.Contain("misnamed"));
        Assert.That(
            string.Join(' ', new BatchDocument(merged).Whole().Quote()),
            Does.Contain("misnamed").And.Contain("different or worse").And.Not.Contain("Accepted until"),
            "Only a line that needs nothing is folded.");
    }

    private static BatchPlan PlanOf(string scenarios, string arguments = "")
    {
        const string Accepted = $"{{ {OfWest}, until: 2999-01-01, reason: soon }}, {{ {Quorum}, without: site gone }}, "
            + "{ cluster: groups, harm: stops, without: zone c, left: 1 of 3, until: 2020-01-01 }, "
            + "{ topic: gone, harm: stops, without: any node, left: 0 of 1 }";
        var suite = $"{scenarios}\ntopologies: a-replica-in-each-site\naccepted: [{Accepted}]";
        var (input, file) = BatchFile.Read(new("nightly.yaml", suite), BuiltIns.Named);
        var (verb, options) = (new Verb("run", ""), new BatchOptions());
        options.AddTo(verb);
        return options.Plan(verb.Parse($"--at-once 1 {arguments}"), "nightly", input.Items, isObserved: false, file);
    }

    private static IEnumerable<string> ProblemsOf(string suite) =>
        BatchFile.Read(new("nightly.yaml", suite), BuiltIns.Named).Input.Problems.Select(problem => $"{problem}");

    private static IReadOnlyList<AcceptedHarm> Lines(string lines) =>
        [.. BatchFile.AcceptedIn(new("nightly.yaml", $"scenarios: x\naccepted: [{lines}]")).Cast<AcceptedHarm>()];

    private static Topology Read(string text) => ScenarioReader.ReadOwnTopology(text, "ours.yaml") is var read && read.Topology is { } topology
        ? topology
        : throw new ScenarioException(read.Problems);
}

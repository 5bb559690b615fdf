using KafkaChaos.Model;
using KafkaChaos.Planning;
using KafkaChaos.Reports;
using KafkaChaos.Runs;
using KafkaChaos.Scenarios;
using KafkaChaos.Tests.Planning;
using KafkaChaos.Tool;
using NUnit.Framework;

namespace KafkaChaos.Tests.Commands;

/// <summary>The lines under <c>accepted</c>: how they are read and written, and what the gate and a suite make of them.</summary>
public sealed class AcceptedHarmTests
{
    private const string OfMain = "{ site: main, harm: outage }, { site: main, harm: possible-loss }";
    private const string Sound = "orders: { partitions: 3, replication: 3, min.insync.replicas: 2 }";
    private const string OpenMinimum = "unconfirmed: [It is assumed.]\nunconfirmed-values: [min.insync.replicas]";

    private const string TwoBuildings = $$"""
        sites: { main: [x, y], annex: [z] }
        zones: { x: { zookeeper: 1, kafka: 1 }, y: { zookeeper: 1, kafka: 1 }, z: { zookeeper: 1, kafka: 1 } }
        zookeeper: { version: 3.9.4 }
        kafka: { version: 3.9.2, metadata: zookeeper }
        topics: { {{Sound}} }

        """;

    [TestCase(OfMain, Answer.Yes, null)]
    [TestCase("", Answer.No, "can't lose site main")]
    [TestCase("{ site: main, harm: outage }", Answer.No, "records can be lost if site main")]
    [TestCase("{ site: main, harm: possible-loss }", Answer.No, "can't lose site main")]
    [TestCase("{ site: annex, harm: outage }, { site: annex, harm: possible-loss }", Answer.No, "can't lose site main")]
    [TestCase("{ zone: [x, y], harm: outage }, { zone: [x, y], harm: possible-loss }", Answer.No, "can't lose site main")]
    [TestCase("{ site: Main, harm: outage }, { zone: main, harm: outage }", Answer.No, "can't lose site main")]
    public void Gate_TwoBuildings_PassesOnlyIfEachHarmHasItsLine(string lines, Answer answer, string? reason)
    {
        var demand = Demand(TwoBuildings, lines);

        Assert.That(demand.Answer, Is.EqualTo(answer));
        Assert.That(demand.Reasons, reason is null ? Is.Empty : Has.Some.Contains(reason));
    }

    // The second edit harms no other site, so a gate for sites alone would miss it.
    [TestCase("min.insync.replicas: 2", "min.insync.replicas: 3", "site annex")]
    [TestCase("x: { zookeeper: 1, kafka: 1 }, y: { zookeeper: 1,", "x: { zookeeper: 2, kafka: 1 }, y: {", "zone x")]
    public void Gate_EditHarmsAnotherPlace_Fails(string before, string after, string place)
    {
        var demand = Demand(TwoBuildings.Replace(before, after, StringComparison.Ordinal), OfMain);

        Assert.That(demand.Answer, Is.EqualTo(Answer.No));
        Assert.That(demand.Reasons, Has.Some.Contains(place).And.None.Contains("site main"));
    }

    [TestCase(OpenMinimum)]
    [TestCase("unknown: [topics]")]
    [TestCase("unknown: [zones]")]
    public void Gate_AllKnownHarmIsAcceptedButAValueIsUnknown_DoesNotPass(string unknown) =>
        Assert.That(Demand(TwoBuildings + unknown, OfMain).Answer, Is.EqualTo(Answer.Conditional));

    [TestCase(Sound, 2)]
    [TestCase("orders: { partitions: 3, replication: 3, min.insync.replicas: 3 }", 8)]
    [TestCase("orders: { partitions: 3, replication: 1, min.insync.replicas: 1 }", 14)]
    [TestCase("orders: { partitions: 3, replication: 3, min.insync.replicas: 1 }", 8)]
    public void MissingLines_WrittenAndReadAgain_PassTheGateAndEachIsNeeded(string topic, int count)
    {
        var topology = Read(TwoBuildings.Replace(Sound, topic, StringComparison.Ordinal));
        var missing = new PlaceHarms(topology, []).Missing(topology.Plan(), Unit.Domain);

        var lines = Lines(string.Join(", ", AcceptedHarmsReader.Write(missing)));

        Assert.That(lines, Has.Count.EqualTo(count));
        Assert.That(AnswerWith(lines), Is.EqualTo(Answer.Yes));
        Assert.That(lines.Select(line => AnswerWith([.. lines.Except([line])])), Is.All.EqualTo(Answer.No));
        Assert.That(SuiteAcceptance.Describe(lines, [topology], Acks.All), Is.All.StartWith("Accepted: "));

        Answer AnswerWith(IReadOnlyList<AcceptedHarm> some) => SurvivalDemand.Of(topology, topology.Plan(), Unit.Domain, some).Answer;
    }

    [TestCase("{ site: main, harm: outage, reason: OPS-17 }", "", "Accepted: an outage when site main is lost (nightly.yaml:2). Reason: OPS-17")]
    [TestCase("{ zone: [x, y], harm: outage }", "", "No longer needed: an outage when zone x or y is lost (nightly.yaml:2). ")]
    [TestCase("{ site: annex, harm: possible-loss }", "", "No longer needed: a possible loss of records when site annex is lost")]
    [TestCase("{ site: annex, harm: outage }", OpenMinimum, "Accepted: an outage when site annex")]
    [TestCase("{ site: mian, harm: outage }", "", "There is no such site, only main and annex, so it accepts nothing.")]
    [TestCase("{ zone: x, harm: outage }", "unknown: [zones]", "Accepted, but without effect until the zones are known")]
    [TestCase("{ site: main, harm: outage }", "unknown: [zones]", "Accepted, but without effect until the sites are known")]
    [TestCase("{ node: kafka-w-1, harm: outage }", "unknown: [zones]", "Accepted, but without effect until the nodes are known")]
    public void Line_IsNamedWithWhatThePlanSaysOfIt(string line, string more, string sentence) =>
        Assert.That(SuiteAcceptance.Describe(Lines(line), [Read(TwoBuildings + more)], Acks.All).Single(), Does.Contain(sentence));

    [Test]
    public void Line_OfASiteThatIsGoneWhileTheGateIsInDoubt_DoesNotCallTheSitesUnknown()
    {
        var sentences = SuiteAcceptance.Describe(
            Lines("{ site: old, harm: outage }"), [Read(TwoBuildings)], Acks.All, isInDoubt: true);

        Assert.That(sentences.Single(), Does.StartWith("Accepted, but without effect, because today's layout has no such site"));
    }

    [TestCase("accepted: [{ site: main }]", "harm: missing")]
    [TestCase("accepted: [{ harm: outage }]", "exactly one of site, zone, machine, node")]
    [TestCase("accepted: [{ site: main, zone: x, harm: outage }]", "only one of")]
    [TestCase("accepted: [{ site: main, harm: outtage }]", "did you mean outage?")]
    [TestCase("accepted: main", "expected a list of places")]
    [TestCase("topologies: three-zone", "did you mean three-zones?")]
    public void Suite_WithAWrongLine_IsRefused(string line, string message) =>
        Assert.That(ProblemsOf($"scenarios: lose-the-controller\n{line}"), Has.Some.Contains(message));

    [Test]
    public void Suite_WithAMistypedScenario_SaysWhichWasMeant() =>
        Assert.That(ProblemsOf("scenarios: lose-the-controler").Single(), Does.EndWith("did you mean lose-the-controller?"));

    [TestCase("{ zone: q, harm: outage }", "the topology has no such zone")]
    [TestCase("{ zone: x, harm: possible-loss }", "a run can accept only an outage")]
    public void Scenario_WithALineThatCouldAcceptNothing_IsRefused(string line, string message)
    {
        var scenario = $"question: Does it?\ntopology:\n  {TwoBuildings.ReplaceLineEndings("\n  ")}\n"
            + $"steps: [{{ after: 1s, restart: {{ zone: x }} }}]\nexpect: {{ accepted: [{line}] }}";

        Assert.That(ScenarioReader.ReadText(scenario, "own.yaml").Problems.Select(problem => problem.Message), Has.Some.Contains(message));
    }

    [TestCase("scenarios: x", "scenarios: x\n# What")]
    [TestCase("scenarios: x\r\n", "accepted:\n  - { zone: \"$1: #\", harm: outage }\n")]
    [TestCase("accepted:\nscenarios: x\n", "accepted:\n  - { zone")]
    [TestCase("accepted: [] # none\nscenarios: x\n", "accepted: # none\n  - { zone")]
    [TestCase("scenarios: x\naccepted:\n# ours\n- { site: main, harm: outage }\n", "outage }\n# ours\n- { site: main")]
    [TestCase("scenarios: x\naccepted: [{ site: main, harm: outage }]\n", null)]
    [TestCase("{ scenarios: x }\n", null)]
    public void Lines_AddedToASuite_LeaveItReadableOrAreNotAdded(string suite, string? part)
    {
        var text = AcceptedLines.AddTo(new("nightly.yaml", suite), [new AcceptedHarm(Unit.Zone, "$1: #", PlaceHarm.Outage)]);

        Assert.That(text, part is null ? Is.Null : Does.Contain(part));
    }

    [TestCase("If each has its own, say --machines separate.", "If each has its own, say machines: [separate] in this line.")]
    [TestCase("Give your topics with --topics.", "Give your topics with the key topics in this line.")]
    [TestCase("Use --same-site a,b. Or --same-site none.", "Use same-site: [a,b] in this line. Or same-site: [none] in this line.")]
    [TestCase("say --zones NODE=ZONE for it", "say zones: [NODE=ZONE] in this line for it")]
    [TestCase("Give --zookeeper-version if you know it", "Give the key zookeeper-version in this line if you know it")]
    [TestCase("Give what kafka-topics --describe prints.", "Give what kafka-topics --describe prints.")]
    public void AdviceOfAnImport_InASuite_NamesKeysForOptions(string advice, string expected) =>
        Assert.That(OwnFilesReader.WithKeys(advice), Is.EqualTo(expected));

    [Test]
    public void Suite_HandsOnlyItsOutagesToTheScenariosOfItsLayout()
    {
        var plan = PlanOf($"scenarios: [lose-each-site-in-turn, {ReleaseVariant.Names[0]}]\nrotation: 14");

        var byIsOfRelease = plan.Order.Select(turn => turn.Item.Read).ToLookup(read => read.Required.TestsRelease);

        Assert.That(byIsOfRelease[true].Select(read => read.Required.Expect.Accepted), Is.Not.Empty.And.All.Empty);
        Assert.That(byIsOfRelease[false].Select(Stored), Is.Not.Empty.And.All.EqualTo("an outage when site west is lost"));

        static string Stored(ReadResult read) => $"{ScenarioReader.ReadText(read.Text, "stored.yaml").Required.Expect.Accepted.Single()}";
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
        BatchConsole.Write(StandardOutput.Plain(terminal), merged, kept.Page);
        string[] reports = [terminal.ToString(), BatchMarkdown.Of(merged), await File.ReadAllTextAsync(kept.Page)];
        folder.Delete(recursive: true);

        Assert.That(reports, Is.All.Contain("Accepted: an outage when site west is lost").And.All.Contain("no such site"));
    }

    private static BatchPlan PlanOf(string scenarios, string arguments = "")
    {
        const string Accepted = "{ site: west, harm: outage }, { site: west, harm: possible-loss }, { site: gone, harm: outage }";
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

    private static SurvivalDemand Demand(string text, string lines)
    {
        var topology = Read(text);
        return SurvivalDemand.Of(topology, topology.Plan(), Unit.Domain, Lines(lines));
    }
}

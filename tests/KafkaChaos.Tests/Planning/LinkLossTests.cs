using KafkaChaos.Model;
using KafkaChaos.Planning;
using KafkaChaos.Reports;
using KafkaChaos.Scenarios;
using KafkaChaos.Tool;
using NUnit.Framework;

namespace KafkaChaos.Tests.Planning;

internal sealed class LinkLossTests
{
    private const string Both = "{ zookeeper: 1, kafka: 1 }";
    private const string Combined = "{ combined: 1 }";
    private const string ThreeSites = $"east: {Both}, west: {Both}, north: {Both}";
    private const string ThreeKRaftSites = $"east: {Combined}, west: {Combined}, north: {Combined}";
    private const string Witness =
        "east: { zookeeper: 1, kafka: 2 }, west: { zookeeper: 1, kafka: 2 }, north: { zookeeper: 1 }";
    private const string Depends = "depends on who leads";

    [TestCase(ThreeSites, "3.9.2", 3, 2, Depends, Description = "The controller may be at one end.")]
    [TestCase(ThreeSites, "2.6.3", 3, 2, "yes", Description = "Leaders write the ISR to ZooKeeper themselves.")]
    [TestCase(ThreeSites, "3.9.2", 2, 2, "no", Description = "No replica can be spared.")]
    [TestCase(ThreeSites, "3.9.2", 1, 1, "yes", Description = "Nothing crosses the link.")]
    [TestCase(Witness, "3.9.2", 4, 2, "no", Description = "The controller is always at one end.")]
    [TestCase(ThreeKRaftSites, "3.9.2", 3, 2, Depends, Description = "Without pre-vote, the two ends depose each other.")]
    [TestCase(ThreeKRaftSites, "4.3.1", 3, 2, "yes", Description = "The far end is fenced, or dropped for its lag.")]
    public void Link_WithASiteThatReachesBothEnds_KeepsTheQuorum(
        string zones, string version, int replicas, int minInSync, string writable)
    {
        var link = PlanOf(zones, version, replicas, minInSync).Links[0];

        Assert.That(link.Sites, Is.EqualTo((string[])["east", "west"]));
        Assert.That((link.Quorum.Answer, link.Writable!.Verdict), Is.EqualTo((Answer.Yes, writable)));
    }

    [Test]
    public void Link_ToAWitness_StopsNothing()
    {
        var links = PlanOf(Witness, "3.9.2", 4, 2).Links.Where(link => link.Sites.Contains("north"));

        Assert.That(links.Select(link => link.Writable!.Answer), Is.EqualTo((Answer[])[Answer.Yes, Answer.Yes]));
    }

    [TestCase("east: { zookeeper: 2, kafka: 2 }, west: { zookeeper: 1, kafka: 2 }", Answer.Yes)]
    [TestCase("east: { zookeeper: 2, kafka: 2 }, west: { zookeeper: 2, kafka: 2 }", Answer.No)]
    public void Link_BetweenTheOnlyTwoSites_CostsTheSideWithoutAMajority(string zones, Answer expected)
    {
        var link = PlanOf(zones, "3.9.2", 4, 2).Links.Single();

        Assert.That((link.Quorum.Answer, link.Writable!.Answer), Is.EqualTo((expected, expected)));
    }

    [Test]
    public void Plan_OnTheTerminal_SaysWhereItDependsOnWhoLeads()
    {
        using var terminal = new StringWriter();
        var plan = PlanOf(ThreeSites, "3.9.2", 3, 2);

        TerminalRenderer.Write(StandardOutput.Plain(terminal), new PlanDocument(plan, plan.Target.Today).Of(isBrief: false), isVerbose: true);

        Assert.That(
            terminal.ToString().ReplaceLineEndings(" "),
            Does.Contain("If the link between any two sites is cut, the quorum survives, and writing depends on who leads."));
    }

    private static Plan PlanOf(string zones, string version, int replicas, int minInSync)
    {
        var isKRaft = zones.Contains("combined", StringComparison.Ordinal);
        var text = $$"""
            question: Which links matter?
            topology:
              zones: { {{zones}} }
              {{(isKRaft ? "" : "zookeeper: { version: 3.9.4 }")}}
              kafka: { version: {{version}}, metadata: {{(isKRaft ? "kraft" : "zookeeper")}} }
              topics: { ledger: { partitions: 12, replication: {{replicas}}, min.insync.replicas: {{minInSync}} } }
            load: { rate: 10/s }
            steps: [{ after: 1s, restart: { zone: east } }]
            """;
        return Plans.Of("links", ScenarioReader.ReadText(text, "links.yaml").Required.Topology, Acks.All, new(false, false));
    }
}

using KafkaChaos.Model;
using KafkaChaos.Runs;
using KafkaChaos.Scenarios;
using KafkaChaos.Tool;
using NUnit.Framework;

namespace KafkaChaos.Tests.Commands;

/// <summary>The table of known bugs agrees with their scenarios and the manual, and an upgrade's plan reads it.</summary>
internal sealed class KnownBugTests
{
    private static readonly string Folder = Path.Combine(Repository.Root, "scenarios", KnownBug.Folder);

    [Test]
    public void Table_AndTheFolder_HaveTheSameScenarios() => Assert.That(
        Directory.GetFiles(Folder, "*.yaml").Select(Path.GetFileNameWithoutExtension),
        Is.EquivalentTo(KnownBug.Shown.Select(bug => bug.Scenario)));

    [Test]
    public void Scenario_OfEachBug_HasTheAffectedReleaseAndFitsTheFixedOne()
    {
        foreach (var bug in KnownBug.Shown)
        {
            var own = BatchInput.Read([Path.Combine(Folder, $"{bug.Scenario}.yaml")]).Items.Single();
            var versions = bug.Fixed is null ? [VersionWord.Of(new(bug.Rule.Software, bug.Affected))] : bug.Arguments[^1].Split(',');
            var variants = BatchVariants.WithVersions([own], versions);
            bool[] expected = bug.Fix is null ? [true] : [true, false];

            var releases = variants.Select(item => item.Read.Required.Topology.Releases.Single(release => release.Kind == bug.Rule.Software));
            Assert.That(own.Read.Required.Tags, Does.Contain(KnownBug.Tag), bug.Id);
            Assert.That(variants[0].Read, Is.SameAs(own.Read), bug.Id);
            Assert.That(variants.Select(item => item.Skipped), Is.All.Null, bug.Id);
            Assert.That(releases.Select(release => bug.Rule.Holds(release.Version)), Is.EqualTo(expected), bug.Id);
            Assert.That(TestScenario.Named(bug.Scenario).Name, Is.EqualTo(bug.Scenario));
        }
    }

    [TestCase("kraft", "3.6.0", "3.9.2", true)]
    [TestCase("kraft", "7.5.1", "7.9.0", true)]
    [TestCase("kraft", "3.5.0", "3.6.2", false)]
    [TestCase("kraft", "3.7.0", "4.3.1", false)]
    [TestCase("zookeeper", "3.6.0", "4.3.1", false)]
    public void Plan_AcrossTheFixOfAKRaftBug_NamesItForKRaftClusters(string metadata, string from, string to, bool isNamed) =>
        Assert.That(UpgradePlanTests.Of(metadata, from, "", to).FixedBugs.Any(bug => bug.Id == "KAFKA-15489"), Is.EqualTo(isNamed));

    [TestCase("3.9.2", false)]
    [TestCase("4.3.1", true)]
    public void Plan_WithABugThatHasNoFix_NamesItOnlyIfKRaftEndsIt(string to, bool isNamed)
    {
        var plan = UpgradePlanTests.Of("zookeeper", "3.6.0", "", to);

        Assert.That(plan.FixedBugs.Any(bug => bug.Id == "ZOOKEEPER-2354"), Is.EqualTo(isNamed));
        Assert.That(plan.RemainingBugs.Select(bug => bug.Id), Has.No.Member("ZOOKEEPER-2354"));
    }

    [TestCase("3.8.6", "3.9.2", "ZooKeeper 3.9.3 fixed it, so it stays unless you upgrade ZooKeeper, too.")]
    [TestCase("3.8.6", "4.3.1", "ZooKeeper 3.9.3 fixed it, and the move to KRaft ends it, too.")]
    [TestCase("3.9.3", "4.3.1", null)]
    [TestCase("3.8.6", "3.9.2,zookeeper:3.9.4", "ZooKeeper 3.9.3 fixed it.", "kafka")]
    public void Plan_OfAClusterOnZooKeeper_SaysWhatEndsItsBug(
        string zooKeeper, string to, string? fix, string platform = "strimzi")
    {
        var topology = ScenarioReader.ReadTopologyText($$"""
            zones: { a: { zookeeper: 1, kafka: 1 } }
            zookeeper: { version: {{zooKeeper}} }
            kafka: { version: 3.6.0, metadata: zookeeper }
            topics: { orders: { partitions: 1, replication: 1, min.insync.replicas: 1 } }
            """, "old.yaml").Topology!;

        var plan = UpgradePlan.Of("old", topology, to, UpgradePlatform.Named(platform));
        var stays = fix?.Contains("stays", StringComparison.Ordinal) == true;
        var bug = (stays ? plan.RemainingBugs : plan.FixedBugs).SingleOrDefault(found => found.Id == "ZOOKEEPER-2332");

        Assert.That(bug?.Fix, Is.EqualTo(fix));
        Assert.That((stays ? plan.FixedBugs : plan.RemainingBugs).Select(other => other.Id), Has.No.Member("ZOOKEEPER-2332"));
    }
}

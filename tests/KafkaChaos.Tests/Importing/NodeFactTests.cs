using KafkaChaos.Model;
using KafkaChaos.Planning;
using KafkaChaos.Tests.Commands;
using KafkaChaos.Tool;
using NUnit.Framework;
using static KafkaChaos.Tests.Importing.Imported;

namespace KafkaChaos.Tests.Importing;

/// <summary>Where nodes keep their data, and under which names they are reached.</summary>
internal sealed class NodeFactTests
{
    private const string Claim = "volumeClaimTemplates: [{ metadata: { name: data } }]";

    private static readonly ClusterInFormats Sound = new(3, "bus");

    [TestCase(Claim, Claim, ExpectedResult = null)]
    [TestCase("volumeMounts: [{ name: data, mountPath: /data }]", "", ExpectedResult = FactNames.NoDisk)]
    [TestCase("mountPath: /data", "mountPath: /elsewhere", ExpectedResult = FactNames.NoDisk)]
    [TestCase("mountPath: /data }]", "mountPath: /elsewhere }]\n          command: [start.sh]", ExpectedResult = FactNames.UnknownVolume)]
    [TestCase("value: '/data'", "value: '/data/$(POD)'", ExpectedResult = null)]
    [TestCase("value: '/data'", "value: '/dev/shm/data'", ExpectedResult = FactNames.NoDisk)]
    public string? DataFolder_OfAPod_HasThisRisk(string old, string edited)
    {
        var text = TextOf(Sound, "StatefulSet").Replace(old, edited, StringComparison.Ordinal);

        return Of(ThreeSites, ("pods.yaml", text)).Topology.Original!.Facts.FirstOrDefault(fact => fact.Value == "Kafka")?.Name;
    }

    [Test]
    public void Services_OnOneVolume_AreNamedWithBothLinesUnlessTheyAreApart()
    {
        var text = TextOf(Sound with { SharesDataFolder = true }, "Compose");
        var inSubfolders = string.Join("DIRS: '/data/0'", text.Split("DIRS: '/data'", 2));

        Assert.That(
            Of(ThreeSites, ("compose.yaml", text)).Unconfirmed,
            Has.One.Contain("bus-0, bus-1 have the same data folder (compose.yaml:4, compose.yaml:19)"));
        Assert.That(Of(ThreeSites, ("compose.yaml", inSubfolders)).Unconfirmed, Is.Empty);
        Assert.That(Of(ThreeSites with { Machines = ["separate"] }, ("compose.yaml", text)).Unconfirmed, Is.Empty);
    }

    [TestCase("  keeper3:", "  third:", ExpectedResult = Answer.Conditional)]
    [TestCase("  keeper3:", "  third:\n    hostname: keeper3", ExpectedResult = Answer.Yes)]
    [TestCase("3=keeper3:2888:3888", "3=keeper2:2889:3889", ExpectedResult = Answer.Conditional)]
    [TestCase("=keeper", "=machine", ExpectedResult = Answer.Yes)]
    public Answer Ensemble_AfterAnEditOfNames_HasThisGate(string old, string edited) =>
        Of(OnlySites, ("compose.yaml", TeamRepository.Ensemble(1, 2, 3).Replace(old, edited, StringComparison.Ordinal))).Survival.Answer;

    [Test]
    public void Upgrade_OfAnEnsembleWithARenamedService_CannotTell()
    {
        var text = TeamRepository.Ensemble(1, 2, 3).Replace("  keeper3:", "  third:", StringComparison.Ordinal);

        var plan = UpgradePlan.Of("team", Of(OnlySites, ("compose.yaml", text)).Topology, "zookeeper:3.9.5", UpgradePlatform.Kafka);

        Assert.That(plan.Obstacles.Where(obstacle => obstacle.Urgency == UpgradeUrgency.Unknown).Select(obstacle => obstacle.What),
            Has.One.StartWith("A node may be unable"));
    }

    [Test]
    public void Upgrade_OfStrimziWithEphemeralZooKeepers_IsNotReady()
    {
        var (name, text) = TeamFiles.Strimzi();
        var edited = text.Replace("zookeeper: {", "zookeeper: { storage: { type: ephemeral },", StringComparison.Ordinal);

        var plan = UpgradePlan.Of("team", Of(ThreeSites, (name, edited)).Topology, "3.9.1", UpgradePlatform.Strimzi);

        Assert.That(plan.Obstacles[0].What, Does.StartWith("A data folder of ZooKeeper"));
        Assert.That(plan.Readiness, Is.EqualTo(UpgradeReadiness.NotReady));
    }

    internal static string TextOf(ClusterInFormats cluster, string format) =>
        cluster.Formats().Single(written => written.Format == format).Files[0].Item2;
}

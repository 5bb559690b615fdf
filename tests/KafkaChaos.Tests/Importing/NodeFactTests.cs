using System.Text.RegularExpressions;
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

    [TestCase("ZOO_DATA_LOG_DIR", ExpectedResult = null)]
    [TestCase("ZOO_DATA_DIR", ExpectedResult = FactNames.NoDisk)]
    public string? ZooKeeperPod_WithOneVolume_KeepsItsLogOnlyIfThatIsMovedThere(string variable)
    {
        var text = TextOf(Sound with { Quorum = NodeRole.Voter }, "StatefulSet").Replace("ZOO_DATA_LOG_DIR", variable, StringComparison.Ordinal);

        return Of(ThreeSites, ("pods.yaml", text)).Topology.Original!.Facts.FirstOrDefault(fact => fact.Value == "ZooKeeper")?.Name;
    }

    [Test]
    public void Services_OnOneVolume_CountAsOneAndAreNamedWithBothLinesUnlessTheyAreApart()
    {
        var text = TextOf(Sound, "Compose").Replace("'bus-1:/data'", "'bus-0:/data'", StringComparison.Ordinal);
        var inSubfolders = string.Join("DIRS: '/data/0'", text.Split("DIRS: '/data'", 2));

        var gate = Of(ThreeSites, ("compose.yaml", text)).Survival;

        Assert.That(gate.Answer, Is.EqualTo(Answer.No));
        Assert.That(gate.Reasons, Has.One.Contain("the quorum is lost"));
        Assert.That(gate.Reasons, Has.One.Contain("same data folder (compose.yaml:4, compose.yaml:18), so they count as one"));
        Assert.That(gate.Reasons, Has.One.Contain("--machines separate"));
        Assert.That(Of(ThreeSites, ("compose.yaml", inSubfolders)).Survival.Answer, Is.EqualTo(Answer.Yes));
        Assert.That(Of(ThreeSites with { Machines = ["separate"] }, ("compose.yaml", text)).Survival.Answer, Is.EqualTo(Answer.Yes));
    }

    // Of four voters, three are left, and the majority is still three.
    [TestCase(4, ExpectedResult = Answer.No)]
    [TestCase(5, ExpectedResult = Answer.Conditional)]
    public Answer Controllers_OnOneVolume_KeepTheirVotesInTheMajorityAndNeverPass(int voters)
    {
        var text = TextOf(Sound with { Quorum = NodeRole.Controller, Voters = voters }, "Compose")
            .Replace("'bus-quorum-1:", "'bus-quorum-0:", StringComparison.Ordinal);

        return Of(ThreeSites with { Zones = ["a", "b", "c", "d", "e"] }, ("compose.yaml", text)).Survival.Answer;
    }

    [TestCase("apache/kafka")]
    [TestCase("confluentinc/cp-kafka")]
    public void Gate_ServicesWithoutANamedVolume_PassesAndSaysSo(string image)
    {
        var text = TextOf(Sound, "Compose").Replace("apache/kafka:3.8.1", $"{image}:latest", StringComparison.Ordinal);

        var gate = Of(ThreeSites, ("compose.yaml", Regex.Replace(text, " +volumes:.*", ""))).Survival;

        Assert.That(Of(ThreeSites, ("compose.yaml", text)).Survival.Caveats, Is.Empty);
        Assert.That(gate.Verdict("it", Unit.Zone), Does.Match(@"^it survives .* may be on no lasting volume \(compose.yaml:3"));
    }

    [Test]
    [SecondTier]
    public async Task Gate_OfASuiteAfterTheVolumesWereRemoved_IsInDoubtUntilThatIsAccepted()
    {
        using var team = new TeamRepository().With(("compose.yaml", TextOf(Sound, "Compose")));
        await team.TypeAsync($"kafkachaos init {TeamRepository.Places} --topics orders:6:3:2 --ci none; {TeamRepository.Gate}");

        var (code, output) = await team.TryAsync($"sed -i /volumes:/d compose.yaml; {TeamRepository.Gate}");

        Assert.That(code, Is.EqualTo(2), output);
        Assert.That(output, Does.Match("no lasting volume .* That storage is new"));
        await team.TypeAsync($"kafkachaos init --accept; {TeamRepository.Gate}");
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

using KafkaChaos.Planning;
using NUnit.Framework;

namespace KafkaChaos.Tests.Planning;

/// <summary>What the planner calls certain, against the two placers in the jars of Kafka 3.9.2.</summary>
/// <remarks>
/// Each digit is for one of the <see cref="Topics"/>. It counts the lost replicas of the partition that was hit hardest,
/// in the luckiest of 1,000 placements by AdminUtils.assignReplicasToBrokers or by StripedReplicaPlacer.
/// </remarks>
internal sealed class KafkasPlacementTests
{
    private static readonly (int Replication, int Partitions)[] Topics =
        [(2, 2), (2, 3), (3, 1), (3, 2), (3, 3), (3, 6), (4, 2), (4, 3), (4, 6)];

    // Each word is a rack, and an x is a broker that is lost.
    [TestCase("x. .. ..", "000001011", "010111111")]
    [TestCase("xx .. ..", "111111122", "111111122")]
    [TestCase("x. x. ..", "000011112", "010111112")]
    [TestCase("x. x. x.", "010112123", "110222223")]
    [TestCase("xx x. ..", "111112223", "111222223")]
    [TestCase("x.. . .", "000001001", "000011111")]
    [TestCase("xx. . .", "110111112", "010111122")]
    [TestCase("xxx . ..", "111111112", "111111122")]
    [TestCase("x ... ..", "001111111", "111111111")]
    [TestCase("x . ...", "111111111", "111111111")]
    [TestCase(". x ...", "001111111", "111111111")]
    [TestCase(". . xx.", "000011122", "010111122")]
    [TestCase("x.. x..", "000012112", "010112122")]
    [TestCase("xx. ...", "010112112", "110112122")]
    [TestCase("x ...", "111111111", "111111111")]
    [TestCase("x. ....", "000001001", "110111111")]
    [TestCase("x x . .", "111122222", "111122222")]
    [TestCase("x . x .", "111222222", "111222222")]
    [TestCase("xx. x. .", "010112112", "010112122")]
    [TestCase(".x. . x.", "000012122", "010112112")]
    [TestCase("xx.. x .", "111122223", "111122223")]
    public void Certain_ForTheseRacks_IsWhatKafkaNeverAvoids(string racks, string onZooKeeper, string onKRaft)
    {
        Assert.That(CertainHits(Placer(racks, isKRaft: false), racks), Is.EqualTo(onZooKeeper), "on ZooKeeper");
        Assert.That(CertainHits(Placer(racks, isKRaft: true), racks), Is.EqualTo(onKRaft), "on KRaft");
    }

    [Test]
    public void Certain_AfterALossThatOnlyLooksAlike_IsComputedAnew()
    {
        var placer = Placer(". . ...", isKRaft: true);
        string[] losses = ["x . ...", ". x ...", ". . x..", ". . .x.", "x x ...", "x . x..", ". x x.."];

        var inTurn = losses.Select(loss => CertainHits(placer, loss)).ToList();

        Assert.That(inTurn, Is.EqualTo(losses.Select(loss => CertainHits(Placer(loss, isKRaft: true), loss))));
    }

    [TestCase("x", 1)]
    [TestCase("x x", 3)]
    public void Certain_WithOneBrokerOrTooFew_ClaimsNothing(string racks, int replication) =>
        Assert.That(Placer(racks, isKRaft: false).Certain(replication, 6, LostIn(racks)), Is.Zero);

    // In racks of 2 and 3 brokers, each rack has one of four replicas, and the other two may be anywhere.
    [TestCase(new[] { 2, 3 }, new[] { 0, 3 }, 4, 3, 2)]
    [TestCase(new[] { 1, 4, 4 }, new[] { 0, 4, 0 }, 4, 2, 1)]
    [TestCase(new[] { 1, 4, 4 }, new[] { 0, 4, 4 }, 4, 3, 3)]
    [TestCase(new[] { 2, 4, 4 }, new[] { 0, 4, 4 }, 4, 3, 2)]
    [TestCase(new[] { 2, 2, 2 }, new[] { 2, 0, 0 }, 6, 2, 2)]
    [TestCase(new[] { 3, 3, 3 }, new[] { 3, 0, 0 }, 6, 3, 1)]
    public void RackSpread_OfMoreReplicasThanRacks_LeavesOneInEachRack(
        int[] sizes, int[] lost, int replication, int most, int fewest) =>
        Assert.That(RackSpread.On(sizes, lost, replication), Is.EqualTo((most, fewest)));

    private static Assignments Placer(string racks, bool isKRaft)
    {
        var next = 0;
        return new Assignments([.. racks.Split(' ').Select(rack => rack.Select(_ => next++).ToList())], isKRaft);
    }

    private static bool[] LostIn(string racks) => [.. racks.Where(mark => mark != ' ').Select(mark => mark == 'x')];

    private static string CertainHits(Assignments placer, string racks) =>
        string.Concat(Topics.Select(topic => placer.Certain(topic.Replication, topic.Partitions, LostIn(racks))));
}

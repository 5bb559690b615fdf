using KafkaChaos.Clusters;
using KafkaChaos.Histories;
using KafkaChaos.Workloads;
using NUnit.Framework;

namespace KafkaChaos.Tests.Workloads;

public sealed class TreeComparisonTests
{
    private const string Path = "/brokers/ids/1";

    private static readonly ZnodeCopy Steady = new(1, "version 0");

    [Test]
    public async Task Compare_EqualTrees_ReadsEachOnce()
    {
        var server = new FakeServerZnodes("a", _ => Steady);
        var compared = await CompareAsync(server, new("b", _ => Steady));
        Assert.That((compared.Differing, compared.Changing, server.Reads), Is.EqualTo((0L, 0L, 1)));
        Assert.That(compared.Servers.Select(tree => tree.Znodes), Is.All.EqualTo(1));
    }

    [Test]
    public async Task Compare_OneServerLacksAZnode_IsADifference()
    {
        var compared = await CompareAsync(new("a", _ => Steady), new("b", _ => null), new("c", _ => Steady));
        Assert.That(compared.Differences.Single().Copies.Keys.Order(), Is.EqualTo(["a", "c"]));
        Assert.That(compared.Lost, Is.Empty);
    }

    [Test]
    public async Task Difference_InTheData_HasTheLatestWriteOfAnyCopy()
    {
        FakeServerZnodes[] servers = [new("a", _ => Steady), new("b", _ => Versioned(1) with { Modified = 7 })];

        var compared = await new TreeComparison(servers, TimeSpan.Zero).RunAsync([], TimeSpan.Zero, CancellationToken.None);

        Assert.That(compared.Differences.Single().Mzxid, Is.EqualTo(7));
    }

    [TestCase(Path, true)]
    [TestCase("/brokers/ids/2", false)]
    [TestCase("/trail/1", null)]
    public async Task Difference_AmongTheCreatedZnodes_TellsWhetherItWasAcknowledged(string created, bool? acknowledged)
    {
        FakeServerZnodes[] servers = [new("a", _ => Steady), new("b", _ => null)];

        var compared = await new TreeComparison(servers, TimeSpan.Zero).RunAsync([created], TimeSpan.Zero, CancellationToken.None);

        Assert.That(compared.Differences.Single().Acknowledged, Is.EqualTo(acknowledged));
        Assert.That(compared.Differences.Single().Czxid, Is.EqualTo(Steady.Created));
    }

    [Test]
    public async Task Compare_OneServerLacksAZnodeThatIsWrittenAllTheTime_IsADifference() =>
        Assert.That((await CompareAsync(new("a", Versioned), new("b", _ => null))).Differing, Is.EqualTo(1));

    [Test]
    public async Task Compare_OneServerStaysAtAnOldVersion_IsADifference() =>
        Assert.That(
            (await CompareAsync(new("a", round => Versioned(round + 5)), new("b", _ => Steady))).Differing, Is.EqualTo(1));

    [Test]
    public async Task Compare_ZnodeThatNoServerHas_IsLost() =>
        Assert.That((await CompareAsync(new("a", _ => null), new("b", _ => null))).Lost, Is.EqualTo([Path]));

    [Test]
    public async Task Compare_ServerDoesNotAnswer_HasAnErrorAndNothingIsLost()
    {
        var compared = await CompareAsync(
            new("a", _ => null), new("b", _ => throw new WaitException("b", TimeSpan.Zero, "nothing")));
        Assert.That(
            compared.Servers[1], Has.Property(nameof(ServerTree.Znodes)).Null.And.Property(nameof(ServerTree.Error)).Not.Null);
        Assert.That(compared.Lost, Is.Empty);
    }

    [Test]
    public async Task Compare_WritesBetweenAllReads_AreOnlyCounted()
    {
        var compared = await CompareAsync(
            new("a", round => Versioned(2 * round)), new("b", round => Versioned((2 * round) + 1)));
        Assert.That((compared.Differing, compared.Changing), Is.EqualTo((0L, 1L)));
    }

    [Test]
    public async Task Compare_HealthyServersUnderRandomWrites_NeverDiffer()
    {
        var random = new Random(1);
        for (var attempt = 0; attempt < 2_000; attempt++)
        {
            // Before each read of any server, the one true znode may be created, written or deleted.
            var (truth, zxid) = (default(ZnodeCopy), 0);
            ZnodeCopy? Read(int round) => truth = random.Next(3) switch
            {
                0 => truth,
                1 => null,
                _ => new(truth?.Created ?? ++zxid, $"mzxid {++zxid}"),
            };

            Assert.That((await CompareAsync(new("a", Read), new("b", Read), new("c", Read))).Differing, Is.Zero);
        }
    }

    [TestCase(0, 200)]
    [TestCase(4_999, 200)]
    [TestCase(10_000, 800)]
    public void Trail_ManyZnodes_SlowsDown(int znodes, int milliseconds) =>
        Assert.That(ZnodeTrail.PauseAfter(znodes).TotalMilliseconds, Is.EqualTo(milliseconds));

    private static ZnodeCopy Versioned(int version) => new(1, $"version {version}");

    private static Task<ZnodesCompared> CompareAsync(params FakeServerZnodes[] servers) =>
        new TreeComparison(servers, TimeSpan.Zero).RunAsync([Path], TimeSpan.Zero, CancellationToken.None);

    private sealed class FakeServerZnodes(string node, Func<int, ZnodeCopy?> copyInRound) : IServerZnodes
    {
        public string Node => node;

        public int Reads { get; private set; }

        public async Task<IReadOnlyDictionary<string, ZnodeCopy>> ReadAsync(
            IReadOnlyList<string>? paths, CancellationToken token)
        {
            var copy = await Task.FromResult(copyInRound(Reads++));
            return copy is null ? [] : new Dictionary<string, ZnodeCopy> { [Path] = copy };
        }
    }
}

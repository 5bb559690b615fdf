using KafkaChaos.Model;
using KafkaChaos.Tool;
using NUnit.Framework;

namespace KafkaChaos.Tests.Commands;

/// <summary>
/// Takes each key with several values from a <c>zoo.cfg</c> to the plan, and asks <c>QuorumPeerConfig</c>.
/// </summary>
[SecondTier]
internal sealed class ZooKeeperOracleTests
{
    private static readonly string[] Values = ["yes", "true", "10"];

    // The parser would look these up as hosts, files or classes.
    private static readonly string[] LookedUp =
        ["clientPortAddress", "secureClientPortAddress", "dynamicConfigFile", "metricsProvider.className"];

    [Test]
    public async Task Plan_ForEveryKeyThatAnOlderReleaseAccepts_AgreesWithEachLaterOne()
    {
        List<string> lines =
        [
            .. ZooKeeperKeys.Table.Names.Except(LookedUp).SelectMany(_ => Values, (key, value) => $"{key}={value}"),
            "electionAlg=0", "electionAlg=3", "electionAlg=0\nserver.3=127.0.0.13:2888",
            "server.3=127.0.0.13:2888:2888",
            "maxSessionTimeout=3999", "maxSessionTimeout=4000", "syncEnabled=TRUE", "syncEnabled=true # on",
            "syncEnabled=",
        ];
        var accepted = new Dictionary<Version, List<bool>>();
        foreach (var release in ZooKeeperKeys.Table.Releases)
        {
            accepted[release] = await AskAsync(release, lines);
        }

        var judged = (
            from line in lines.Index()
            where accepted.Values.Any(answers => answers[line.Index])
            let imported = new TeamEnsemble(line.Item).Topology()
            from older in accepted.Keys.Where(release => accepted[release][line.Index])
            from newer in accepted.Keys.Where(release => release > older)
            let topology = imported with { ZooKeeper = imported.ZooKeeper! with { Version = $"{older}" } }
            let isRefused = ZooKeeperUpgradeChecks.Of(topology, $"{newer}").Any(IsRefusal)
            select (Case: $"{line.Item} from {older} to {newer}", Ours: isRefused,
                Theirs: !accepted[newer][line.Index])).ToList();

        await TestContext.Out.WriteLineAsync(string.Join(", ", judged.CountBy(answer => answer.Theirs)));
        Assert.That(string.Join('\n', judged.Where(answer => answer.Ours != answer.Theirs)), Is.Empty);
        Assert.That(judged.Count(answer => answer.Theirs), Is.InRange(100, judged.Count - 5000));
    }

    private static bool IsRefusal(UpgradeObstacle obstacle) =>
        obstacle.Urgency == UpgradeUrgency.MustChange
            && obstacle.What.Contains("doesn't start", StringComparison.Ordinal);

    private static async Task<List<bool>> AskAsync(Version release, List<string> lines)
    {
        var files = lines.Select(line => new TeamEnsemble(line).Configuration);
        var output = await ZooKeeperProgram.RunAsync("Commands/Upgrade/ZooKeeperOracle.java", $"{release}", files);
        return [.. output.Where(word => word is "accepted" or "refused").Select(word => word == "accepted")];
    }
}

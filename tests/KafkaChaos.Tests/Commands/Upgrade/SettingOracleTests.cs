using System.Text.RegularExpressions;
using KafkaChaos.Clusters;
using KafkaChaos.Model;
using KafkaChaos.Tool;
using NUnit.Framework;

namespace KafkaChaos.Tests.Commands;

/// <summary>Takes each value at a setting's bounds from a team's file to the plan, and asks Kafka's own classes.</summary>
[SecondTier]
internal sealed class SettingOracleTests
{
    // Kafka holds these against other settings, so SettingRuleOracleTests has them.
    private static readonly string[] Combined =
    [
        "broker.id", "node.id", "process.roles", "zookeeper.connect", "controller.quorum.voters", "controller.listener.names",
        "listener.security.protocol.map", "group.share.partition.max.record.locks",
    ];

    [Test]
    public async Task Plan_ForEveryBoundOfEveryOlderRelease_AgreesWithTheNextRelease()
    {
        var releases = SettingTable.Brokers.Releases.Select(release => $"{release}").ToList();
        var answers = await AskAsync(releases[0], []);
        List<string> disagreements = [];
        List<OracleAnswer> judged = [];
        foreach (var (older, newer) in releases.Zip(releases.Skip(1)))
        {
            answers = await AskAsync(
                newer, answers.Where(answer => answer.Word == "bound" && !Combined.Contains(answer.Name)));

            // A distribution without a codec's library can't judge that codec.
            var asked = answers.FindAll(answer => answer.Word != "bound" && !answer.LacksLibrary);

            // A missed refusal would be a wrong "Ready", so only the accepted values are sampled.
            var planned = asked.Where((answer, index) => RandomCases.AreAll || answer.Word != "accepted" || index % 8 == 0);
            disagreements.AddRange(
                from answer in planned
                let ours = PlanOf(answer, older, newer)
                where ours != answer.Word
                select $"{older} to {newer}: {answer}, but the plan says {ours}");
            judged.AddRange(asked);
        }

        var counts = judged.CountBy(answer => answer.Word).ToDictionary();
        await TestContext.Out.WriteLineAsync(string.Join(", ", counts));
        Assert.That(disagreements, Is.Empty, string.Join('\n', disagreements));
        Assert.That(counts["accepted"], Is.GreaterThan(4000));
        Assert.That(Math.Min(counts["refused"], counts["unknown"]), Is.GreaterThan(30));
    }

    private static string PlanOf(OracleAnswer asked, string older, string newer)
    {
        var line = $"{asked.Name}={asked.Value}";
        var cluster = asked.Owner == "topic" ? new TeamCluster { Topics = [line] } : new TeamCluster(line);
        var plan = (cluster with { Version = older, IsKRaft = VersionRule.NoZooKeeper.Holds(older) }).Plan(newer);
        var text = string.Join('\n', plan.Obstacles.Select(obstacle => obstacle.What));
        if (text.Contains("doesn't start with", StringComparison.Ordinal) && plan.Readiness == UpgradeReadiness.NotReady)
        {
            return "refused";
        }

        return Regex.IsMatch(text, $@"(no longer acts on|ignores).* {Regex.Escape(asked.Name)}\b") ? "unknown" : "accepted";
    }

    /// <summary>The lines that SettingOracle.java prints with a release's jars.</summary>
    internal static async Task<string[]> RunOracleAsync(string release, string mode, string input)
    {
        var jars = Distributions.Of(Repository.Root).Find(NodeKind.Kafka, release);
        Assume.That(jars, Is.Not.Null, $"Set {Distributions.Variable} to a folder with kafka-{release}/libs.");
        var program =
            Path.Combine(Repository.Root, "tests", "KafkaChaos.Tests", "Commands", "Upgrade", "SettingOracle.java");
        string[] arguments = ["-XX:TieredStopAtLevel=1", "-cp", $"{jars}/*", program, mode];
        var ended = await ChildProcess.RunAsync(new("java", arguments), input, CancellationToken.None);
        Assert.That(ended.ExitStatus.ExitCode, Is.Zero, ended.StandardError);
        return ended.StandardOutput.Split('\n');
    }

    private static async Task<List<OracleAnswer>> AskAsync(string release, IEnumerable<OracleAnswer> bounds)
    {
        var mode = VersionRule.NoZooKeeper.Holds(release) ? "kraft" : "zookeeper";
        var input = string.Concat(bounds.Select(bound => $"{bound.Owner}\t{bound.Name}\t{bound.Value}\n"));
        return
        [
            .. from line in await RunOracleAsync(release, mode, input)
               let parts = line.Split('\t')
               where parts.Length >= 4
               select new OracleAnswer(parts[0], parts[1], parts[2], parts[3], parts.ElementAtOrDefault(4) ?? ""),
        ];
    }

    private sealed record OracleAnswer(string Word, string Owner, string Name, string Value, string Refusal)
    {
        public bool LacksLibrary => Refusal.Contains("NoClassDefFoundError", StringComparison.Ordinal);
    }
}

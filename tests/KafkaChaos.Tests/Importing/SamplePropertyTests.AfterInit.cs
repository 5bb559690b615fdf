using System.Text.RegularExpressions;
using KafkaChaos.Tests.Commands;
using KafkaChaos.Runs;
using NUnit.Framework;
using static KafkaChaos.Tests.Importing.Imported;

namespace KafkaChaos.Tests.Importing;

// A team runs init, follows the hints until its gate is green, and edits its files long afterward.
public sealed partial class SamplePropertyTests
{
    private const int MostHints = 4;

    private static readonly (string Pattern, string Weaker)[] WeakerDefaults =
    [
        (@"(?i)(?<=min.?insync.?replicas\W+)2\b", "1"),
    ];

    // A Compose service, or a host of an inventory, whose name ends in a number. The lists of voters stay as they are.
    private static readonly (string Pattern, string Weaker)[] DeletedNodes =
    [
        (@"(?m)^  [\w-]*(kafka|broker|keeper|zoo|zk|controller)[\w-]*[23]:[^\n]*\n(    [^\n]*\n|\n)+", ""),
    ];

    private static readonly (string Name, string Text)[] SecondClusters =
    [
        ("tools/dev/docker-compose.yml", "services: { kafka: { image: 'apache/kafka:3.9.0' } }"),
        ("staging/compose.yml", TeamRepository.Combined()),
        ("staging/kafka.yaml", TeamFiles.SpreadStrimzi().Replace("shop", "trial", StringComparison.Ordinal)),
    ];

    [Seeded(20270102), SecondTier]
    public async Task Gate_AfterInitAndItsHints_PassesNoHarmfulEdit_AndStaysWithItsCluster(int seed)
    {
        var random = new Random(seed);
        var samples = Green.DistinctBy(sample => sample.Name).Where(HasReleaseThatRuns).ToArray();
        random.Shuffle(samples);
        var tried = 0;
        foreach (var sample in samples.Take(RandomCases.AreAll ? 6 : 3))
        {
            using var team = new TeamRepository().With(sample.Files);
            await FollowHintsAsync(team, $"seed {seed}, {sample.Name}");

            var second = SecondClusters[random.Next(SecondClusters.Length)];
            var (code, output) = await team.With(second).TryAsync(TeamRepository.Gate);
            Assert.That(code, Is.Zero, $"seed {seed}, {sample.Name} beside {second.Name}\n{output}");

            foreach (var (name, text) in HarmfulEdits(sample, random))
            {
                (code, output) = await team.With((name, text)).TryAsync(TeamRepository.Gate);
                Assert.That(code, Is.AnyOf(ExitCode.Failed, ExitCode.Inconclusive, ExitCode.BadInput),
                    $"seed {seed}, {sample.Name}\n{Show([(name, text)])}\n{output}");
                team.With(sample.Files.Last(file => file.Name == name));
                tried++;
            }
        }

        Assert.That(tried, Is.Positive, $"seed {seed}");
    }

    // For an older release, init has no night to set up, and says so.
    private static bool HasReleaseThatRuns(Sample sample) =>
        !Regex.IsMatch($"{OfFolder(sample.Answers, sample.Files).Topology.Kafka?.Version}", @"^([01]\.|2\.[01]\.)");

    private static async Task FollowHintsAsync(TeamRepository team, string story)
    {
        Dictionary<string, string> answers = new()
        {
            ["same-site"] = "[none]", ["zones"] = "[x, y, z]", ["topics"] = "[parcels:6:3:2]", ["version"] = "3.9.2",
            ["brokers"] = "3", ["zookeepers"] = "3", ["controllers"] = "3",
        };
        var (code, output) = await team.TryAsync($"kafkachaos init {TeamRepository.Places} --ci none; {TeamRepository.Gate}");
        for (var hint = 0; code != 0 && hint < MostHints; hint++)
        {
            var next = Regex.Match(output, @"(?m)^Next, .* with (?<keys>.*) in (?<file>\S+):(?<line>\d+)$");
            Assert.That(next.Success, Is.True, $"{story}: no hint names a key\n{output}");
            var keys = Regex.Matches(next.Groups["keys"].Value, @"([a-z-]+): ").Select(key => key.Groups[1].Value).Distinct();
            var added = string.Concat(keys.Select(key => $", {key}: {answers[key]}"));
            (code, output) = await team.TryAsync(
                $"sed -i '{next.Groups["line"]}s/ }}$/{added} }}/' {next.Groups["file"]}; {TeamRepository.Gate}");
        }

        Assert.That(code, Is.Zero, $"{story}\n{output}");
    }

    // One of each kind that the sample has. A lower minimum does harm only where no topic states its own, and a
    // rule that the scheduler may ignore can't get weaker.
    private static IEnumerable<(string Name, string Text)> HarmfulEdits(Sample sample, Random random)
    {
        var files = sample.Files.Reverse().DistinctBy(file => file.Name).ToList();
        var hasOwnTopics = OfFolder(sample.Answers with { Topics = [] }, sample.Files).Topology.HasUnknownTopics is false;
        var hasHardRule = files.Exists(file => file.Text.Contains("DoNotSchedule", StringComparison.Ordinal));
        (string Pattern, string Weaker)[][] kinds =
            [FewerNodes, hasHardRule ? WeakerRules : [], DeletedNodes, hasOwnTopics ? [] : WeakerDefaults];
        foreach (var ways in kinds)
        {
            var edits = (
                from way in ways
                from file in files
                from match in Regex.Matches(file.Text, way.Pattern)
                select (file.Name, file.Text.Remove(match.Index, match.Length).Insert(match.Index, way.Weaker))).ToList();
            if (edits.Count > 0)
            {
                yield return edits[random.Next(edits.Count)];
            }
        }
    }
}

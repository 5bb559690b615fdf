using System.Text.RegularExpressions;
using KafkaChaos.Model;
using KafkaChaos.Planning;
using KafkaChaos.Tool;
using NUnit.Framework;
using static KafkaChaos.Tests.Importing.Imported;
using static KafkaChaos.Tests.Importing.TeamFiles;

namespace KafkaChaos.Tests.Importing;

// One edit to each sample that passes its gate, as a pull request makes it.
public sealed partial class SamplePropertyTests
{
    private static readonly string[] WordsOfPaths =
        ["local", "dev", "test", "qa", "ci", "staging", "live", "vendor", "target", "license", "changelog", "portal", "docs"];

    private static readonly (string Pattern, string Weaker)[] FewerNodes =
    [
        (@"(?i)(?<=(?<![\w.])(replicas|replicaCount|brokers|servers|number_?of_?broker_?nodes) *[:=] *)[3-9]\b", "1"),
        (@"(?i)(?<=offsets.?topic.?replication.?factor\W+)3\b", "1"),
        (@"(?<=\[1:)3(?=\])", "2"),
        (@"(,[0-9]+@[\w.-]+:[0-9]+){2,}", ""),
    ];

    private static readonly (string Pattern, string Weaker)[] WeakerRules =
    [
        ("maxSkew: 1", "maxSkew: 3"),
        ("DoNotSchedule", "ScheduleAnyway"),
        (@"topologySpreadConstraints: \[.*", "priorityClassName: high"),
    ];

    private static IEnumerable<Sample> Green => Decided.Where(sample => sample.Answer == Answer.Yes)
        .Concat(new[] { OnlySites, OnlySites with { Zones = [] } }.Select(answers => new Sample(
            "spread", [("cluster.yaml", SpreadStrimzi()), ("carts.yaml", StrimziTopic("replicas: 3"))], answers, Answer.Yes)))
        .Select(sample => sample with { Files = [.. sample.Files.Select(file => ($"prod/{file.Name}", file.Text))] });

    [Seeded(20270101)]
    [Slow]
    public void MustSurvive_FewerNodesOrAWeakerRule_NeverPassesInSilence(int seed)
    {
        using var all = Assert.EnterMultipleScope();
        foreach (var sample in Green)
        {
            var commented = sample.Files.Select(file => (file.Name, $"{file.Text}\n# replicas: 1\n"));
            Assert.That(OfFolder(sample.Answers, [.. commented]).Survival.Reasons, Is.Empty, sample.Name);
            foreach (var (after, story) in Edited(sample, FewerNodes, seed))
            {
                Assert.That(after.Answer, Is.Not.EqualTo(Answer.Yes), story);
            }

            foreach (var (after, story) in Edited(sample, WeakerRules, seed))
            {
                var verdict = sample.Answers.Zones.Count > 0 ? "no rule spreads the pods" : "doesn't tell";
                Assert.That(after.Verdict("it", Unit.Zone), Does.Contain(verdict), story);
            }
        }
    }

    [Seeded(20270101)]
    [Slow]
    public void MustSurvive_NewTopicUnderARandomPath_PassesOnlyIfItIsHarmless(int seed)
    {
        var random = new Random(seed);
        using var all = Assert.EnterMultipleScope();
        foreach (var sample in Enumerable.Repeat(Green, RandomCases.AreAll ? 8 : 1).SelectMany(samples => samples))
        {
            var words = random.GetItems(WordsOfPaths, 3);
            var (ending, weak) = NewTopic(OfFolder(sample.Answers, sample.Files));
            var path = $"{words[0]}/{words[1]}{"/-"[random.Next(2)]}{words[2]}{ending}";
            var story = $"seed {seed}, {sample.Name}, {path}: {weak}";

            Assert.That(With(path, weak), Is.Not.EqualTo(Answer.Yes), story);
            Assert.That(With(path, weak.Replace(" 1 ", " 3 ", StringComparison.Ordinal)), Is.EqualTo(Answer.Yes), story);
            Assert.That(With($"{path}.md", weak), Is.EqualTo(Answer.Yes), story);
            Assert.That(With($"overlays/dev/topic{ending}", weak), Is.EqualTo(Answer.Yes), story);

            Answer With(string name, string text) =>
                OfFolder(sample.Answers, [.. sample.Files, (name, text)]).Survival.Answer;
        }
    }

    private static IEnumerable<(SurvivalDemand After, string Story)> Edited(
        Sample sample, (string Pattern, string Weaker)[] ways, int seed)
    {
        var edits = (
            from way in ways
            from file in sample.Files
            from match in Regex.Matches(file.Text, way.Pattern)
            select (file.Name, file.Text.Remove(match.Index, match.Length).Insert(match.Index, way.Weaker))).ToArray();
        new Random(seed).Shuffle(edits);
        return edits.Take(RandomCases.AreAll ? edits.Length : 4).Select(edit =>
            (OfFolder(sample.Answers, [.. sample.Files, edit]).Survival, $"seed {seed}, {sample.Name}\n{Show([edit])}"));
    }

    private static (string Ending, string Text) NewTopic(Imported found)
    {
        var cluster = Regex.Match(found.Result.Text, "The cluster (.+?), from").Groups[1].Value;
        return found.Topology.Deployment.Operator switch
        {
            Deployment.Strimzi =>
                (".yaml", StrimziTopic("topicName: new, replicas: 1 , config: { min.insync.replicas: 2 }", cluster)),
            Deployment.Msk => (".tf", "resource \"kafka_topic\" \"new\" {\n  name = \"new\"\n  replication_factor = 1 \n}"),
            _ => (".sh", $"kafka-topics --create --replication-factor 1 --topic new --bootstrap-server {cluster}:9092"),
        };
    }
}

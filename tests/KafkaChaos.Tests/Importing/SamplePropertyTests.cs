using System.Text.RegularExpressions;
using KafkaChaos.Importing;
using KafkaChaos.Planning;
using KafkaChaos.Runs;
using KafkaChaos.Tool;
using NUnit.Framework;
using static KafkaChaos.Tests.Importing.Imported;

namespace KafkaChaos.Tests.Importing;

/// <summary>Whatever is done to the files of a cluster whose gate says yes or no, no guess turns that answer around.</summary>
public sealed partial class SamplePropertyTests
{
    private static readonly ImportAnswers[] Answers = [ThreeSites, ThreeSites with { Topics = ["orders:6:3"] }, OnlySites];

    private static readonly (string Name, string Text)[] Unrelated =
    [
        ("web/deployment.yaml", "apiVersion: apps/v1\nkind: Deployment\nmetadata: { name: web }\nspec: { replicas: 1 }"),
        ("web/texts.json", """{ "broker": { "title": "Agent" }, "zookeeper": "Keeper" }"""),
        ("alerts.yaml", "rules:\n  - text: Kafka: down"),
        ("server.log.1", "offsets.topic.replication.factor = 1"),
        ("notes.md", "min.insync.replicas=3"),
        ("proxy.cfg", "global\n  maxconn: 4: 5"),
        ("image.bin", "\0\0kafka min.insync.replicas=3"),
    ];

    private static List<Sample> Decided => field ??=
    [
        .. from files in StoredSamples().Concat(PlantedValueTests.Sound.Select(sound => (sound.Key, sound.Value)))
           from answers in Answers
           let answer = OfFolder(answers, files.Item2).Survival.Answer
           where answer != Answer.Conditional
           select new Sample(files.Item1, files.Item2, answers, answer),
    ];

    [Test]
    public void Samples_WithAllAnswers_HaveBothOutcomes() =>
        Assert.That(Decided.CountBy(sample => sample.Answer).Select(alike => alike.Value), Has.Exactly(2).GreaterThan(10));

    [Seeded(20261230)]
    [BothTiers]
    [Slow]
    public void MustSurvive_SplitIntoLayers_StaysOrDoesNotTell(int seed)
    {
        var layers = new SampleLayers(new Random(seed));
        var (all, same) = (0, 0);
        var repeated = Enumerable.Repeat(Decided, RandomCases.AreAll ? 20 : 2).SelectMany(samples => samples);
        foreach (var sample in RandomCases.From(repeated, seed))
        {
            if (layers.Split(sample.Files) is { } files)
            {
                var answer = OfFolder(sample.Answers, files).Survival.Answer;
                Assert.That(answer, Is.AnyOf(sample.Answer, Answer.Conditional), $"seed {seed}, {sample.Name}\n{Show(files)}");
                (all, same) = (all + 1, same + (answer == sample.Answer ? 1 : 0));
            }
        }

        TestContext.Out.WriteLine($"{same} of {all} kept their answer");
        Assert.That(same, Is.GreaterThan(all * 3 / 4), "most layers are merged");
    }

    [Seeded(20261230)]
    [BothTiers]
    [Slow]
    public void MustSurvive_OneValueUnreadable_StaysOnlyIfNoValueChangesIt(int seed)
    {
        var random = new Random(seed);
        var outcomes = new HashSet<Answer>();

        // With --topics, the user answers for a described topic that can't be read, but not for one that can.
        foreach (var sample in RandomCases.From(Decided, seed).Where(sample =>
            sample.Name != "described topics" || sample.Answers.Topics.Count == 0))
        {
            var places = sample.Files
                .SelectMany(file => DecidingValue().Matches(file.Text).Select(match => (file.Name, match))).ToArray();
            random.Shuffle(places);
            foreach (var (name, match) in places.Take(RandomCases.AreAll ? places.Length : 3))
            {
                var answer = AnswerWith(sample, name, match, Unreadable(sample, name));
                outcomes.Add(answer ?? Answer.Conditional);
                string[] values = char.IsDigit(match.Groups["value"].Value[0]) ? ["1", "2", "3", "5"] : ["true", "false"];
                foreach (var value in values.Where(_ => answer is Answer.Yes or Answer.No))
                {
                    Assert.That(AnswerWith(sample, name, match, value), Is.AnyOf(answer, Answer.Conditional, null),
                        $"seed {seed}, {sample.Name} with {string.Join(',', sample.Answers.Topics)}: {match.Value} as {value}");
                }
            }
        }

        Assert.That(outcomes, Is.SupersetOf([Answer.No, Answer.Conditional]));
    }

    [Test, Slow]
    public void Plan_UnrelatedFilesAdded_ChangesOnlyTheirCount()
    {
        foreach (var sample in Decided.DistinctBy(sample => sample.Name))
        {
            var (alone, among) = (OfFolder(sample.Answers, sample.Files), OfFolder(sample.Answers, [.. sample.Files, .. Unrelated]));

            Assert.That(Printed(among), Is.EqualTo(Printed(alone)), sample.Name);
            Assert.That(among.Result.Skipped, Is.GreaterThan(alone.Result.Skipped), sample.Name);
        }

        static string Printed(Imported found) =>
            FolderName().Replace(string.Join('\n', [found.Result.Text, .. found.Brief, .. new DecidingTable(found.Topology, found.Result.Origins).All().Quote(), .. found.Remarks]), "");
    }

    [Test, Slow]
    public void Plan_TopologyOfInitBesideTheFiles_ChangesNothing()
    {
        foreach (var sample in Decided.DistinctBy(sample => sample.Name))
        {
            var topology = OfFolder(sample.Answers, sample.Files).Result.Text;

            var again = OfFolder(sample.Answers, [.. sample.Files, ("resilience/my-cluster.yaml", topology)]);

            Assert.That(again.Survival.Answer, Is.EqualTo(sample.Answer), sample.Name);
        }
    }

    private static IEnumerable<(string, (string Name, string Text)[])> StoredSamples() =>
        from folder in Directory.GetDirectories(Path.Combine(Repository.Root, "tests", "KafkaChaos.Tests", "Importing", "Samples"))
        orderby folder
        let paths = Directory.GetFiles(folder, "*", SearchOption.AllDirectories)
            .Where(path => Path.GetFileName(path) != "expected.yaml")
        select (Path.GetFileName(folder), paths.OrderBy(path => Path.GetFileName(path)[0] == '.')
            .ThenBy(path => path, StringComparer.Ordinal)
            .Select(path => (Path.GetRelativePath(folder, path), File.ReadAllText(path))).ToArray());

    private static string Unreadable(Sample sample, string file) => Path.GetExtension(file) switch
    {
        ".tf" => "data.external.size.result",
        _ when sample.Name.Contains("ansible", StringComparison.Ordinal) => "{{ unset }}",
        _ => "$UNSET",
    };

    // Returns null if the files are refused with that value.
    private static Answer? AnswerWith(Sample sample, string name, Match match, string value)
    {
        var old = match.Groups["value"];
        var files = sample.Files.Select(file =>
            file.Name == name ? (name, file.Text.Remove(old.Index, old.Length).Insert(old.Index, value)) : file);
        try
        {
            return OfFolder(sample.Answers, [.. files]).Survival.Answer;
        }
        catch (ScenarioException)
        {
            return null;
        }
    }

    private static string Show((string Name, string Text)[] files) =>
        string.Concat(files.Select(file => $"--- {file.Name}\n{file.Text}\n"));

    [GeneratedRegex(
        @"(replicas|replicaCount|factor|brokers|servers|broker_nodes|election.enable)""?\s*[:=]\s*[""']?(?<value>[0-9]\b(?![@.])|true|false)",
        RegexOptions.IgnoreCase)]
    private static partial Regex DecidingValue();

    [GeneratedRegex(@"import-\w+")]
    private static partial Regex FolderName();

    private sealed record Sample(string Name, (string Name, string Text)[] Files, ImportAnswers Answers, Answer Answer);
}

using System.Text.RegularExpressions;
using KafkaChaos.Importing;
using KafkaChaos.Runs;
using KafkaChaos.Scenarios;
using NUnit.Framework;

namespace KafkaChaos.Tests.Importing;

/// <summary>Files as people break them become a topology or a message, never a failure of the program.</summary>
public sealed partial class FuzzTests
{
    private const int Mutations = 4_000;

    private static readonly string[] Pieces = ["", "0", "-1", "3", "99999999999", "a", "b,c", "~", "[]", "{}", "true", "latest", "${X}", "{{ x }}", "kafka:", "1@a:1", "  ", "\"", ":", "=", "é", "x y", "none", "a.b"];

    private static (string Name, string Text)[][] Samples { get; } =
    [
        .. Directory.GetDirectories(Path.Combine(Repository.Root, "tests", "KafkaChaos.Tests", "Importing", "Samples")).Order(StringComparer.Ordinal)
            .Select(folder => Directory.GetFiles(folder).Where(file => Path.GetFileName(file) != "expected.yaml").Order(StringComparer.Ordinal).Select(file => (Path.GetFileName(file), File.ReadAllText(file))).ToArray())
            .Where(files => files.Length > 0),
    ];

    [Seeded(20261223)]
    [Slow]
    public void AnyFileIsImportedOrRefused(int seed)
    {
        var random = new Random(seed);
        var imported = 0;
        for (var i = 0; i < RandomCases.Of(Mutations); i++)
        {
            var files = Samples[random.Next(Samples.Length)].Select(file => (file.Name, Mutated(random, file.Text))).ToArray();
            try
            {
                Imported.Read(new ImportAnswers(), files);
                imported++;
            }
            catch (ScenarioException refused) when (!TopologyKey().IsMatch(refused.Message))
            {
                Assert.That(refused.Message, Is.Not.Empty);
            }
            catch (Exception surprise)
            {
                Assert.Fail($"seed {seed}, mutation {i}: {surprise}\n---\n{string.Join("\n---\n", files.Select(file => $"{file.Name}\n{file.Item2}"))}");
            }
        }

        Assert.That(imported, Is.GreaterThan(RandomCases.Of(Mutations) / 4), "most changes leave something to read");
    }

    // Lines are dropped, repeated or moved, and words replaced.
    private static string Mutated(Random random, string text)
    {
        var lines = text.Split('\n').ToList();
        for (var times = random.Next(1, 4); times > 0 && lines.Count > 0; times--)
        {
            var (at, to) = (random.Next(lines.Count), random.Next(lines.Count));
            switch (random.Next(6))
            {
                case 0:
                    lines.RemoveAt(at);
                    break;
                case 1:
                    lines.Insert(to, lines[at]);
                    break;
                case 2:
                    (lines[at], lines[to]) = (lines[to], lines[at]);
                    break;
                default:
                    var words = Word().Matches(lines[at]);
                    if (words.Count > 0)
                    {
                        var word = words[random.Next(words.Count)];
                        lines[at] = lines[at].Remove(word.Index, word.Length).Insert(word.Index, Pieces[random.Next(Pieces.Length)]);
                    }

                    break;
            }
        }

        return string.Join('\n', lines);
    }

    // Only groups of voters can be wrong in a file from which a topology was made.
    [GeneratedRegex(@"^[^:\n]+: (zones|kafka|topics|unknown|unconfirmed|sites|zookeeper\.(version|settings))\b")]
    private static partial Regex TopologyKey();

    [GeneratedRegex(@"[\w.-]+|[^\w\s]")]
    private static partial Regex Word();
}

using KafkaChaos.Checking;
using KafkaChaos.Histories;
using KafkaChaos.Reports;
using KafkaChaos.Tests.Checking;
using KafkaChaos.Tests.Promises;
using KafkaChaos.Tool;
using NJsonSchema;
using NUnit.Framework;

namespace KafkaChaos.Tests.Commands;

/// <summary>Verdicts against their schema, by a validator that knows nothing of how they are written.</summary>
public sealed class VerdictSchemaTests
{
    [Test]
    public async Task EveryKindOfVerdictSatisfiesIt()
    {
        var lost = new Story();
        lost.Remove<ReadRecord>(read => read is { Partition: 1, Sequence: 30 });
        var died = new Story();
        died.Remove<RunEnded>();
        foreach (var judgement in new[] { new Story().Judge(), lost.Judge(), died.Judge(), KRaftStory.Of().Judge(), (await RecordedRun.ReadAsync(FirstVersion.Run, CancellationToken.None)).Judge() })
        {
            Assert.That(await ProblemsAsync(VerdictFile.Of([judgement])), Is.Empty, judgement.ToString());
        }
    }

    [Test]
    public async Task SoDoesAVerdictOfTheFirstVersion() =>
        Assert.That(await ProblemsAsync(await File.ReadAllTextAsync(Path.Combine(FirstVersion.Run, "verdict.json"))), Is.Empty);

    [TestCase("\"verdict\": \"passed\"", "\"verdict\": \"perhaps\"")]
    [TestCase("\"statement\"", "\"sentence\"")]
    [TestCase("\"format\": 29", "\"format\": \"29\"")]
    [Slow]
    public async Task AnotherFileDoesNot(string right, string wrong)
    {
        var text = VerdictFile.Of([new Story().Judge()]);
        Assert.That(text, Does.Contain(right));
        Assert.That(await ProblemsAsync(text.Replace(right, wrong, StringComparison.Ordinal)), Is.Not.Empty);
    }

    private static async Task<IEnumerable<string>> ProblemsAsync(string text) => (await JsonSchema.FromJsonAsync(VerdictSchema.Text)).Validate(text).Select(problem => problem.ToString());
}

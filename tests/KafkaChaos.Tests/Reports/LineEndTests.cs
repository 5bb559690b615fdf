using KafkaChaos.Checking;
using KafkaChaos.Reports;
using NUnit.Framework;

namespace KafkaChaos.Tests.Reports;

public sealed class LineEndTests
{
    private static readonly Judgement Judgement = Sample.Judgement(
        new("lost", Verdict.Failed, string.Join(' ', Enumerable.Repeat("Many records were lost.", 12)), [], [new(null, "log", string.Join(' ', Enumerable.Repeat("A line.", 30)))]) { Cause = string.Join(' ', Enumerable.Repeat("Both copies were there.", 12)) },
        new("recovery", Verdict.Inconclusive, string.Join(' ', Enumerable.Repeat("It came back.", 20)), [], []));

    [Test]
    public void NoLineOfAResultEndsInSpaces() => Check(writer => Shown.Result(StandardOutput.Plain(writer), Judgement, "runs/x"), "Both copies were there.");

    [Test]
    public void NorDoesOneOfAllChecks() => Check(writer => Shown.Checks(StandardOutput.Plain(writer), Judgement, "runs/x", 1), "It came back.");

    private static void Check(Action<TextWriter> write, string sentence)
    {
        using var text = new StringWriter { NewLine = "\n" };
        write(text);
        var lines = text.ToString().Split('\n');
        Assert.That(lines.Where(line => line.EndsWith(' ')), Is.Empty);
        Assert.That(string.Join(' ', lines.Select(line => line.Trim())), Does.Contain($"{sentence} {sentence} {sentence}"), "spaces between words stay");
    }
}

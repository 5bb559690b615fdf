using KafkaChaos.Checking;
using KafkaChaos.Runs;
using KafkaChaos.Tool;
using NUnit.Framework;

namespace KafkaChaos.Tests.Commands;

public sealed class UpCommandTests
{
    [TestCase(0, Verdict.Passed, false, 0)]
    [TestCase(0, Verdict.Inconclusive, false, 0)]
    [TestCase(0, Verdict.Failed, false, 1)]
    [TestCase(7, Verdict.Passed, false, 7)]
    [TestCase(7, Verdict.Failed, false, 7)]
    [TestCase(0, Verdict.Inconclusive, true, 3)]
    public void ExitCode_OfCommandAndVerdict_PutsTheCommandFirst(int command, Verdict verdict, bool wasAborted, int expected)
    {
        var run = new RunResult(new(verdict, "run", "up", "?", []), new("folder"), Cancelled: false);

        Assert.That(UpVerb.ExitCodeOf(command, run, wasAborted, canPass: true), Is.EqualTo(expected));
    }

    [TestCase(0, Verdict.Inconclusive, ExpectedResult = 2)]
    [TestCase(0, Verdict.Failed, ExpectedResult = 1)]
    [TestCase(7, Verdict.Inconclusive, ExpectedResult = 7)]
    public int ExitCode_AfterAFailedRequest_IsNeverZero(int command, Verdict verdict)
    {
        var run = new RunResult(new(verdict, "run", "up", "?", []), new("folder"), Cancelled: false);

        return UpVerb.ExitCodeOf(command, run, wasAborted: false, canPass: false);
    }

    [Test]
    [Platform("Linux")]
    public async Task Run_CommandLeavesAChild_EndsItAndKeepsTheExitCode()
    {
        var file = Path.GetTempFileName();
        try
        {
            string[] command = ["sh", "-c", "sleep 600 & echo $! > \"$FILE\"; exit 7"];

            var variables = new Dictionary<string, string> { ["FILE"] = file };
            var code = await UpCommand.RunAsync(command, variables, _ => { }, CancellationToken.None);

            // A process that has ended has no folder, also while nobody has collected it.
            var child = (await File.ReadAllTextAsync(file)).Trim();
            Assert.That((code, child.Length > 0), Is.EqualTo((7, true)));
            Assert.That(Directory.Exists($"/proc/{child}/cwd"), Is.False);
        }
        finally
        {
            File.Delete(file);
        }
    }
}

using KafkaChaos.Checking;
using KafkaChaos.Reports;
using KafkaChaos.Runs;
using NUnit.Framework;

namespace KafkaChaos.Tests.Promises;

/// <summary>What the first version recorded is judged as it was, by the program and by those that were written against its library.</summary>
public sealed class ProgramTests
{
    [Test]
    public async Task AStoredRunGetsTheVerdictThatItHad()
    {
        var before = await VerdictFile.ReadAsync(new RunFolder(FirstVersion.Run).Verdict, CancellationToken.None);
        var now = await Recheck.RunAsync(StoredRun.Find(FirstVersion.Run, null, out _)!, CancellationToken.None);
        var verdicts = now.Findings.ToLookup(finding => finding.Property, finding => finding.Verdict);
        Assert.Multiple(() =>
        {
            Assert.That(now.Verdict, Is.EqualTo(before.Verdict).And.EqualTo(Verdict.Passed));
            Assert.That(before.Findings.Where(finding => !verdicts[finding.Property].Contains(finding.Verdict)).Select(finding => finding.Property), Is.Empty, "judged otherwise than before");
        });
    }

    [Test, SecondTier]
    public async Task AProgramWrittenAgainstTheFirstVersionRuns()
    {
        var (code, output, errors) = await FirstVersion.RunAsync("KafkaChaos.OldProgram.dll", FirstVersion.Run);
        Assert.That(errors, Is.Empty);
        Assert.That(code, Is.EqualTo(ExitCode.Passed));
        Assert.That(output.Split('\n'), Is.EqualTo((string[])
        [
            "judged again: Passed, before: Passed, lost: 0",
            "planned: 7 losses, quorum without zookeeper-a-1: False",
            "own history: Passed by completed, any-sent; derived: True; sent: 1",
            "",
        ]));
    }
}

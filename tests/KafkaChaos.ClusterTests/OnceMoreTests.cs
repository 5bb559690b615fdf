using KafkaChaos.Checking;
using KafkaChaos.Runs;
using NUnit.Framework;

namespace KafkaChaos.ClusterTests;

internal sealed class OnceMoreTests
{
    [TestCase("quorum", Verdict.Inconclusive, ReasonCodes.HostOverloaded, true)]
    [TestCase("duplicated", Verdict.Failed, ReasonCodes.KnownDefect, true)]
    [TestCase("duplicated", Verdict.Failed, null, false)]
    [TestCase("bite", Verdict.Inconclusive, ReasonCodes.CheckerError, false)]
    [TestCase("leftovers", Verdict.Inconclusive, null, false)]
    public void Run_WithOurOwnBug_IsNotRepeated(string check, Verdict verdict, string? code, bool isRepeated)
    {
        var finding = new Finding(check, verdict, "", [], []) { ReasonCode = code };

        Assert.That(OnceMore.MayRepeat(ExitCode.Of(verdict), [finding]), Is.EqualTo(isRepeated));
    }
}

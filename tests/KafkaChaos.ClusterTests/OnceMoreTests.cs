using KafkaChaos.Checking;
using NUnit.Framework;

namespace KafkaChaos.ClusterTests;

internal sealed class OnceMoreTests
{
    [TestCase(true, ReasonCodes.HostOverloaded)]
    [TestCase(true, ReasonCodes.HostOverloaded, ReasonCodes.KnownDefect)]
    [TestCase(false, ReasonCodes.KnownDefect, null)]
    [TestCase(false, ReasonCodes.HostOverloaded, ReasonCodes.CheckerError)]
    [TestCase(false)]
    public void Run_IsRepeated_OnlyIfEveryObjectionIsExcused(bool isRepeated, params string?[] codes)
    {
        var objections = codes.Select(code => new Finding("", Verdict.Inconclusive, "", [], []) { ReasonCode = code });

        Assert.That(OnceMore.MayRepeat([.. objections]), Is.EqualTo(isRepeated));
    }

    [Test]
    public void Run_WithDuplicatesOfLibrdkafka_IsNotRepeated()
    {
        var duplicated = new Finding("duplicated", Verdict.Failed, "", [], []) { ReasonCode = ReasonCodes.KnownDefect };

        Assert.That(OnceMore.MayRepeat([duplicated]), Is.False);
    }
}

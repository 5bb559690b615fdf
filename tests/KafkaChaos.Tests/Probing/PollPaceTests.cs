using KafkaChaos.Probing;
using NUnit.Framework;

namespace KafkaChaos.Tests.Probing;

internal sealed class PollPaceTests
{
    [TestCase(false, 90, 90, 90, 90, 90, 90, 90)]
    [TestCase(false, 400, 10, 400, 10, 400)]
    [TestCase(true, 10, 300, 300, 300)]
    [TestCase(true, 10, 10, 700)]
    public void Pace_OnlyLatePollsInARow_AddUp(bool isBehind, params int[] milliseconds)
    {
        var pace = new PollPace();
        foreach (var duration in milliseconds)
        {
            pace.BeginPoll();
            pace.AddRead(TimeSpan.FromMilliseconds(duration));
        }

        Assert.That(pace.IsBehind, Is.EqualTo(isBehind));
    }
}

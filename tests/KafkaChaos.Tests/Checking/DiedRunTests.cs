using KafkaChaos.Checking;
using NUnit.Framework;

namespace KafkaChaos.Tests.Checking;

/// <summary>A history that ends early never passes, and the cluster is not blamed for what it had no time to do.</summary>
public sealed class DiedRunTests
{
    [Test, BothTiers]
    [Slow]
    public void HistoryThatPasses_CutOffAnywhere_IsInconclusive()
    {
        var story = new Story();
        var events = story.History.Events.ToList();
        Assert.That(story.Judge().Verdict, Is.EqualTo(Verdict.Passed));
        story.AddsContents = false;

        // The longest ones come closest to a pass, so every sample has them.
        var lengths = Enumerable.Range(0, events.Count).ToList();
        foreach (var length in RandomCases.From(lengths, seed: 1).Union(lengths.TakeLast(20)))
        {
            story.Keep(events.Take(length));

            var judgement = story.Judge();

            Assert.That(judgement.Verdict, Is.EqualTo(Verdict.Inconclusive), () => $"after {length} events: {judgement}");
        }
    }
}

using System.Text.RegularExpressions;
using NUnit.Framework;

namespace KafkaChaos.Tests.Architecture;

/// <summary>A busy machine must not fail the first tier.</summary>
internal sealed class ClockTests
{
    [TestCase(@"Stopwatch\.(StartNew|GetElapsedTime)|\bMaxTime\(", "var watch = Stopwatch.StartNew();")]
    [TestCase(@"Now\)\.Within\(", "Is.EqualTo(DateTimeOffset.UtcNow).Within(Soon)")]
    [TestCase(@"After\([1-5]?\d_?\d{3}\b", "[CancelAfter(10_000)]")]
    [TestCase(@"(\.Wait|\.WaitAsync|SpinUntil)\((.*, )?TimeSpan\.From(S|Millis)", "task.Wait(TimeSpan.FromSeconds(5))")]
    public void Tests_WithoutASecondTier_MeasureNoTimeAndWaitAMinuteForAHang(string pattern, string example)
    {
        var found =
            from file in Directory.GetFiles(Path.Combine(Repository.Root, "tests", "KafkaChaos.Tests"), "*.cs", SearchOption.AllDirectories)
            let lines = File.ReadAllLines(file)
            where Path.GetFileName(file) != "ClockTests.cs"
            where !lines.Any(line => line.Contains("SecondTier", StringComparison.Ordinal))
            from line in lines
            where Regex.IsMatch(line, pattern)
            select $"{Path.GetFileName(file)}: {line.Trim()}";

        Assert.That(example, Does.Match(pattern));
        Assert.That(found, Is.Empty, "Count the work, or measure in a [SecondTier] test.");
    }
}

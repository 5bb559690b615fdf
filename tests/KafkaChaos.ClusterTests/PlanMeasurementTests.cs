using KafkaChaos.Checking;
using KafkaChaos.Runs;
using KafkaChaos.Scenarios;
using KafkaChaos.Tests;
using NUnit.Framework;

namespace KafkaChaos.ClusterTests;

/// <summary>Holds each cell of <c>plan</c>'s row for a loss against what that loss does to a real cluster.</summary>
[OnlyWithAll]
internal sealed class PlanMeasurementTests : ClusterTest
{
    private const int FixedSeed = 1;

    [Test]
    public Task Loss_InALayoutOfTheFixedSeed_GoesAsPlanned([Range(0, 19)] int index) => CompareAsync(FixedSeed, index);

    [Test, NewSeed]
    public Task Loss_InALayoutOfANewSeed_GoesAsPlanned([Range(0, 3)] int index) =>
        CompareAsync(NewSeedAttribute.Value, index);

    private async Task CompareAsync(int seed, int index)
    {
        var text = WeakLayout.Draw(seed, index);
        await TestContext.Out.WriteLineAsync(text);
        var scenario = ScenarioReader.Read(Scenario(text));

        var (code, output) = await OnceMore.IfInDoubtAsync(() => RunHereAsync(scenario), clear: KeepRepeatedRun);

        var columns = MeasuredColumn.Of((await RecordedRun.ReadAsync(RunFolder, CancellationToken.None)).Judge());
        await TestContext.Out.WriteLineAsync(string.Join('\n', columns.OrderBy(column => !column.IsTested)));
        Assert.That(columns.Where(column => column.Differs), Is.Empty, output);

        // A slow start of the lost nodes can outlast a transaction, which leaves its records in doubt.
        Assert.That(code, Is.AnyOf(ExitCode.Passed, ExitCode.Inconclusive), output);
    }
}

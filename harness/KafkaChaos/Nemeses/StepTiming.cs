using System.Globalization;
using KafkaChaos.Clusters;
using KafkaChaos.Model;

namespace KafkaChaos.Nemeses;

/// <summary>Waits for the time or the condition that makes a step due.</summary>
internal sealed class StepTiming(
    TargetResolver targets, Func<Condition, CancellationToken, Task<Look>> conditions, TimeProvider time)
{
    /// <param name="step">Completes "before ...".</param>
    /// <exception cref="WaitException">The condition did not hold within its time.</exception>
    public async Task WaitAsync(Await? when, TimeSpan delay, string step, CancellationToken token)
    {
        await DelayAsync(delay, token);
        if (when is var (awaited, within))
        {
            await Wait.UntilAsync($"{Describe(awaited)}, before {step}", within, timeout => PollAsync(awaited, timeout), token);
        }
    }

    public async Task<Look> PollAsync(Condition condition, CancellationToken token) => condition is Condition.IsrShrunk shrunk
        ? await conditions(shrunk with { Leader = await targets.PartitionOfAsync(shrunk.Leader, token) }, token)
        : await conditions(condition, token);

    // A timer may fire some milliseconds early.
    public async Task DelayAsync(TimeSpan delay, CancellationToken token)
    {
        var began = time.GetTimestamp();
        for (var left = delay; left > TimeSpan.Zero; left = delay - time.GetElapsedTime(began))
        {
            await Task.Delay(left, time, token);
        }
    }

    public static string Describe(Condition condition) => condition switch
    {
        Condition.FullInSync => "all replicas to be in sync",
        Condition.QuorumWhole => "every voter to lead or follow",
        Condition.EveryNodeServes => "every node to serve",
        Condition.WritesSucceed or Condition.WritesAsPredicted => "every partition and the quorum to accept a write",
        Condition.IsrShrunk { To: { } size } => $"the ISR to shrink to {Plurals.Count(size, "replica")}",
        Condition.IsrShrunk => "the ISR to shrink",
        Condition.Acknowledged records =>
            string.Create(CultureInfo.InvariantCulture, $"{records.Records} acknowledged records"),
        Condition.GroupSize or Condition.HealthyWithout or Condition.InMoment =>
            throw new InvalidOperationException($"{condition} has a wait of its own."),
    };
}

using System.Globalization;
using KafkaChaos.Histories;
using KafkaChaos.Model;

namespace KafkaChaos.Checking;

/// <summary>The network faults that stood between clients and a partition's leader at a moment.</summary>
internal static class NetworkCauses
{
    /// <returns>Null if there was none.</returns>
    public static Reason? Of(Trial trial, PartitionName partition, TimeSpan at)
    {
        var timeline = Timeline.Of(trial);
        if (timeline.StateAt(partition, at) is not { } state || !timeline.IsUp(state.Leader, at))
        {
            return null;
        }

        var leader = timeline.NameOf(state.Leader);
        var applied = trial.History.Of<FaultApplied>().Where(fault => fault.Node == leader && fault.Effect <= at).ToList();
        var effects = applied.Skip(applied.FindLastIndex(fault => fault.Fault == Fault.Heal) + 1)
            .Select(fault => Describe(trial.Scenario.Steps.ElementAtOrDefault(fault.Step)?.Options, fault.Step + 1))
            .OfType<string>()
            .ToList();
        return effects.Count == 0 ? null : new($"{leader} led {partition} and {string.Join(", and ", effects)}.");
    }

    private static string? Describe(FaultOptions? options, int step) => options switch
    {
        FaultOptions.Isolation isolation when isolation.From.HasFlag(Peers.Clients) =>
            $"was cut off from clients (step {step}, isolate)",
        FaultOptions.Slowness { BytesPerSecond: { } rate } =>
            string.Create(CultureInfo.InvariantCulture, $"was limited to {rate / 125.0:0.#} kbit/s (step {step}, slow)"),
        _ => null,
    };
}

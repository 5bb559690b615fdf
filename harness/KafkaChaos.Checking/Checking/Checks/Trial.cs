using KafkaChaos.Histories;
using KafkaChaos.Model;
using KafkaChaos.Planning;

namespace KafkaChaos.Checking;

/// <summary>What the checks judge: the analysis of a run, and what must hold.</summary>
/// <param name="scenario">As read.</param>
/// <param name="history">As recorded, by this program or another.</param>
/// <param name="expect">The scenario's expectations with the absent ones filled from the planner; no member is null.</param>
internal sealed class Trial(Scenario scenario, History history, Expectations expect) : RunAnalysis(scenario, history)
{
    /// <summary>With the expectations that it states, which the analysis doesn't see.</summary>
    public new Scenario Scenario { get; } = scenario;

    public Expectations Expect { get; } = expect;

    /// <summary>What each topic may suffer by itself, where the scenario does not say; null where nobody derived it.</summary>
    public Stalls? Stalls => Bounds is [var only] ? only.Stalls : null;

    /// <summary>The limits that follow from the settings, for each metadata mode of the run, whatever the scenario states.</summary>
    public IReadOnlyList<Bounds> Bounds { get; init; } = [];

    public NamedOutages NamedOutages => field ?? Keep(ref field, new(this));
    public AcceptedOutages AcceptedOutages => field ?? Keep(ref field, new(this));
    public AcceptedLosses AcceptedLosses => field ?? Keep(ref field, new(this));
    public Exposure Exposure => field ?? Keep(ref field, new(this));
    public IReadOnlyList<HiddenOutage> HiddenOutages => field ?? Keep(ref field, HiddenOutage.All(this));
    public IReadOnlyList<Overload> Overloads => field ?? Keep(ref field, Checking.Overloads.Find(this));
    public IReadOnlyList<LeaderElections> LeaderElections =>
        field ?? Keep(ref field, Checking.LeaderElections.Measure(this));

    /// <summary>The same run, in which any number of records may be lost.</summary>
    public Trial AllowingLosses() =>
        new(Scenario, History, Expect with { Lost = new Limit<long>(Comparison.AtLeast, 0) }) { Bounds = Bounds };

    public override StallLimit? DeliveryLimitOf(ConsumerLoad? consumer, string topic) =>
        WaitLimits.OfConsumers(this, consumer, topic);
}

using KafkaChaos.Histories;
using KafkaChaos.Model;

namespace KafkaChaos.Checking;

/// <summary>A step that aims at a moment.</summary>
/// <param name="Awaited">Null if the run did not get so far.</param>
internal sealed record StepAtMoment(int Index, Step Step, MomentAwaited? Awaited)
{
    public ProtocolMoment Moment => Step.Moment!.Moment;
}

/// <summary>Which faults fell inside their moments.</summary>
/// <param name="Rounds">The steps of each round. A step that is in none stands by itself.</param>
internal sealed record MomentsFact(Verdict Verdict, IReadOnlyList<IReadOnlyList<StepAtMoment>> Rounds)
    : Fact(Moments.Property, Verdict)
{
    public int Hits => Rounds.Count(Moments.HasHit);

    public IEnumerable<StepAtMoment> Steps => Rounds.SelectMany(round => round);
}

/// <summary>
/// Each fault that aims at a <see href="scenarios.md#moments">moment</see> took effect before that moment was over. In a
/// scenario with <c>tests: release</c>, one round that hit all of its moments is enough. A miss proves nothing, so it is
/// inconclusive.
/// </summary>
/// <group>The test itself</group>
/// <pass>A fault inside its moment.</pass>
/// <events><c>moment-awaited</c></events>
internal static class Moments
{
    public const string Property = "moments-hit";

    public static IEnumerable<MomentsFact> Check(Trial trial)
    {
        var awaited = trial.History.Of<MomentAwaited>().ToList();
        var steps =
            from step in trial.Scenario.Steps.Index()
            where step.Item.Moment is not null
            select new StepAtMoment(step.Index, step.Item, awaited.Find(moment => moment.Step == step.Index));
        List<IReadOnlyList<StepAtMoment>> rounds =
            [.. steps.GroupBy(aimed => aimed.Step.RoundEnd ?? ~aimed.Index, (_, round) => round.ToList())];
        if (rounds.Count == 0)
        {
            return [];
        }

        var isProved = trial.Scenario.TestsRelease ? rounds.Exists(HasHit) : rounds.TrueForAll(HasHit);
        return [new(isProved ? Verdict.Passed : Verdict.Inconclusive, rounds)];
    }

    public static bool HasHit(IReadOnlyList<StepAtMoment> round) => round.All(step => step.Awaited is { Inside: true });
}

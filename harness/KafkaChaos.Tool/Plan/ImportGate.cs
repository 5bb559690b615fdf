using KafkaChaos.Importing;

namespace KafkaChaos.Tool;

/// <summary>Decides <c>--must-survive</c> for a team's files, which may say more than the topology that was imported.</summary>
/// <param name="unit">What may be lost.</param>
/// <param name="acks">Of the producers.</param>
/// <param name="accepted">The harms that don't count.</param>
internal sealed class ImportGate(Unit unit, TopicAcks acks, params IReadOnlyList<AcceptedHarm> accepted)
{
    private const int MostClustersNamed = 3;

    public Unit Unit => unit;

    /// <param name="demand">The answer for the imported topology alone.</param>
    /// <param name="imported">Knows the other clusters of the files, and the values that options overrule.</param>
    public SurvivalDemand Decide(SurvivalDemand demand, ImportResult imported)
    {
        var caveats = imported.Remarks.Where(remark => remark.IsCaveat).Select(remark => remark.Text)
            .Prepend(unit == Unit.Machine ? null : imported.LoosePods);
        demand = demand with { Caveats = [.. demand.Caveats, .. caveats.OfType<string>()] };
        if (imported.Candidates.Count > 0)
        {
            return SharedFailure(imported) ?? demand;
        }

        if (demand.Answer == Answer.No || imported.Contradictions.Count == 0)
        {
            return demand;
        }

        var contradictions = imported.Contradictions.Select(contradiction => contradiction.Text).Distinct();
        var outcome = demand;
        foreach (var stated in Contradiction.TopologiesOf(imported))
        {
            if (stated is null)
            {
                outcome = new(Answer.Conditional, [.. contradictions, "The other options don't fit the values of the files."]);
            }
            else if (DemandOf(stated) is { Answer: Answer.No } failure)
            {
                return new(Answer.No, [.. contradictions, .. failure.Reasons]);
            }
        }

        return outcome;
    }

    public SurvivalDemand DemandOf(Topology topology) => SurvivalDemand.Of(topology, Plans.OfLosses(topology, acks), unit, accepted);

    // Options that fit one reading of the files may be refused for another.
    private static ImportResult? TryImport(Func<ImportResult> import)
    {
        try
        {
            return import();
        }
        catch (ScenarioException)
        {
            return null;
        }
    }

    private SurvivalDemand? SharedFailure(ImportResult imported)
    {
        var reasons = new List<string>();
        foreach (var (name, import) in imported.Candidates)
        {
            if (TryImport(import) is not { } candidate
                || Decide(DemandOf(candidate.Topology), candidate) is not { Answer: Answer.No } failure)
            {
                return null;
            }

            reasons.Add($"{name}: {string.Join(' ', failure.Reasons)}");
        }

        return new(Answer.No, [$"None of its {reasons.Count} clusters does.", .. reasons.Take(MostClustersNamed)]);
    }
}

using KafkaChaos.Histories;

namespace KafkaChaos.Checking;

/// <summary>Runs the checkers and takes the most severe verdict.</summary>
internal static class Judge
{
    public static Judgement Of(Trial trial, bool wasDiskFull = false) => Of(trial, Property.Of(trial), wasDiskFull);

    public static Judgement Of(Trial trial, IEnumerable<Property> checks, bool wasDiskFull = false)
    {
        // 1. Run each check, excuse what its row allows, and tell each outage once.
        var chosen = checks.ToList();
        var findings = RepeatedOutages.Remove([.. chosen.SelectMany(check => CheckRunner.Run(check, trial))]);

        // 2. Take back each pass for which nothing was at risk.
        findings = Untested.MarkAll(trial, chosen, findings);

        // 3. Point out the losses that the plan predicts.
        findings = PredictedHarm.Mark(trial, findings);

        // 4. Take back the failures that a flawed history can't prove, and say why checks are inconclusive.
        findings = HistoryDoubts.WithdrawFailures(trial.History, findings);
        findings = HistoryDoubts.DoubtDeletedTopics(trial, findings);
        findings = HistoryDoubts.Explain(trial.History, findings);

        // 5. Name the known bugs that the evidence fits, and the other guarantees that the software broke.
        findings = [.. findings.SelectMany(finding => CheckRunner.Guard(
            finding.Property, () => [BugSighting.Attribute(trial, finding) ?? Guarantee.Attribute(trial, finding)]))];

        // 6. Take the most severe verdict, and add what the clients suffered, the line that would allow it, and the summary.
        return Finish(trial, LostEnding.Explain(Conclude(trial, findings), trial.History, wasDiskFull));
    }

    private static Judgement Conclude(Trial trial, IReadOnlyList<Finding> findings)
    {
        var run = trial.History.Of<RunStarted>().FirstOrDefault()?.Run ?? "unknown";
        var verdict = findings.Count == 0 ? Verdict.Inconclusive : findings.Max(finding => finding.Verdict);
        return new(verdict, run, trial.Scenario.Name, trial.Scenario.Question, findings)
        {
            Trial = trial,
            LeftOut = LeftOutSteps.Of(trial, findings),
        };
    }

    // No change of a setting would have helped, whatever the faults suggest.
    private static RunImpact WithBrokenGuarantee(RunImpact impact, Judgement judgement) =>
        LeadFinding.Of(judgement) switch
        {
            { BreaksGuarantee: true, Property: Lost.Property } lost =>
                impact with { LossCause = lost.Cause, UnexplainedRecords = 0, Remedy = lost.Remedy, Change = lost.Change },
            { BreaksGuarantee: true } other => impact with { Remedy = other.Remedy, Change = other.Change },
            _ => impact,
        };

    private static Judgement Finish(Trial trial, Judgement judgement)
    {
        try
        {
            var story = RunStory.Of(trial);
            var damage = new DamageText(trial, story);
            var measured = judgement with
            {
                Findings = OutageLine.Offer(trial, judgement.Findings),
                Outage = damage.Outage,
                OutageCause = damage.OutageCause,
                Impact = WithBrokenGuarantee(damage.Impact, judgement),
                Workaround = new Interventions(trial).Workaround,
            };
            return measured with { Summary = new SummaryWriter(measured, story).Write() };
        }
        catch (Exception bug)
        {
            IReadOnlyList<Finding> findings = [.. judgement.Findings, CheckRunner.Crashed(Survival.Property, bug)];
            return Conclude(trial, findings).With(findings);
        }
    }
}

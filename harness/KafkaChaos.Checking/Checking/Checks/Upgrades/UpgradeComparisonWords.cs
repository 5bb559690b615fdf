using KafkaChaos.Histories;
using KafkaChaos.Planning;
using static KafkaChaos.Model.Plurals;

namespace KafkaChaos.Checking;

/// <summary>The words of <see cref="UpgradeComparison"/>.</summary>
internal static class UpgradeComparisonWords
{
    public static Property Row => Property.Row(UpgradeComparison.Property, "upgrade", CheckRank.Loss(11),
        PassNeed.OwnProof, ExcusedBy.Nothing, CheckTraits.None,
        "In each stage of an upgrade, every node started, and what was stated stayed.", UpgradeComparison.Check,
        Describe);

    public static Finding Describe(UpgradeFact fact, Trial trial)
    {
        var finding = fact switch
        {
            { Refusal: { } refusal } => OfRefusal(fact, refusal, trial),
            { Losses: [var first, ..] } => OfLosses(fact, first, trial),
            { Gaps: [var gap, ..] } => OfGap(fact, gap, trial),
            { NotTested: true } => fact.Say("No step was a stage of an upgrade."),
            _ => OfPass(fact),
        };
        Evidence[] evidence = [.. finding.Evidence, .. Shown(fact.Losses, "stated"), .. Shown(fact.ChangedDefaults, "default")];
        return finding with { Evidence = [.. evidence.Take(Finding.MostEvidence)], Note = NoteOf(fact) };
    }

    private static Finding OfPass(UpgradeFact fact)
    {
        var always = $"No stage changed what was stated of {Names.And(fact.Subjects.Select(NameOf))}.";
        var partly =
            from steps in fact.PartlyCompared
            let numbers = Names.And(steps.Select(step => $"{step + 1}"))
            group NameOf(steps.Key) by $"{Noun(steps.Count(), "step")} {numbers}" into alike
            select $"Of {Names.And(alike)}, that was checked only after {alike.Key}.";
        return fact.Say(FactText.Sentences([always, .. partly]));
    }

    private static Finding OfRefusal(UpgradeFact fact, StartRefused refusal, Trial trial)
    {
        var (what, how) = refusal.KeptRunning == true
            ? ("could not join its quorum", "failed at each attempt")
            : ("refused to start", "exited at each start");
        var refused = $"{refusal.Node} {what} in {StepOf(refusal.Step, trial)}";
        var quote = refusal.Error is { } error ? $"\"{ExitError.Innermost(error)}\"" : $"exit code {refusal.ExitCode}";
        var cause = $"It {how}, with {quote}.";
        var remedy = $"Fix that before you upgrade. The whole error is at the end of logs/{refusal.Node}.log.";
        var reason = new Reason(cause, remedy, ReasonCodes.StartRefused) { Gist = ShortText.Gist(cause) };
        var statement = FactText.Sentences($"{refused}: {quote}.", LossesOf(fact, trial));
        return fact.Say(statement, evidence: [new(refusal.At, refusal.Node, quote) { On = [refusal] }]).For(reason) with
        {
            Brief = $"{refused}.",
            Nodes = [refusal.Node],
        };
    }

    private static Finding OfLosses(UpgradeFact fact, SurveyChange first, Trial trial)
    {
        var reason = first switch
        {
            { BrokerSetting: { } setting, After: not null } => new Reason(
                $"Your brokers state {setting}, but that value no longer holds.",
                $"Give the controllers the same {setting} as the brokers."),
            { First.Subject: SurveySubject.Broker or SurveySubject.Topic } => new Reason(
                "The cluster no longer has what you stated.",
                "If the new release has removed the setting, replace or delete it before you upgrade."),
            { First.Subject: SurveySubject.Session } => new Reason(
                "The session did not outlive the step, so clients would lose their locks and registrations.",
                "Restart one server at a time, and give maxSessionTimeout room for an election."),
            { First.Subject: SurveySubject.Znodes } => new Reason(
                "At least one ZooKeeper server no longer has what it had.",
                "Don't upgrade this way. Read the servers' logs in the run folder."),
            { First.Subject: SurveySubject.TopicAfterRollback } => new Reason(
                "It was created after a rollback, and the next migration did not copy it.",
                "In a rollback, erase the controllers' disks and delete the znode /migration."),
            _ => new Reason(
                "The stage did not carry it over.",
                "Compare the files of the brokers and the controllers with what the plan lists for this stage."),
        };
        return fact.Say(LossesOf(fact, trial)).For(reason) with
        {
            Brief = ShortText.Brief($"After {StepOf(first.Survey.Step!.Value, trial)}, {Told(Alike(fact.Losses)[0])}."),
        };
    }

    private static string LossesOf(UpgradeFact fact, Trial trial)
    {
        var losses = Alike(fact.Losses);
        var sentences =
            from alike in losses.Take(FindingText.MostListed)
            group Told(alike) by alike[0].Survey.Step!.Value into ofStep
            select $"After {StepOf(ofStep.Key, trial)}, {string.Join("; ", ofStep)}.";
        var rest = losses.Count > FindingText.MostListed ? $"The run's report has {losses.Count - FindingText.MostListed} more." : null;
        return FactText.Sentences([.. sentences, rest]);
    }

    private static Finding OfGap(UpgradeFact fact, SurveyGap gap, Trial trial)
    {
        var when = gap.Step is { } step ? $"after {StepOf(step, trial)}" : "before the upgrade";
        if (gap.Question is not { } question)
        {
            var unasked = new Reason("The run did not get so far.", "See what the other checks say.");
            return fact.Say($"The cluster was not asked what it has {when}.").For(RunCauses.Of(trial.History) ?? unasked);
        }

        var cause = question.Error is { } error ? $"KafkaChaos {error}." : "The history lacks the answer.";
        return fact.Say($"The cluster gave no answer about {question.Name ?? NameOf(question.Subject)} {when}.")
            .For(new(cause, "Read the nodes' logs in the run folder.") { Gist = ShortText.Gist(cause) });
    }

    // Clients feel the defaults of topics, so those come first.
    private static string? NoteOf(UpgradeFact fact)
    {
        var names = fact.ChangedDefaults.OrderBy(change => change.First.Subject == SurveySubject.Broker)
            .Select(change => change.Key)
            .Distinct()
            .ToList();
        return names.Count == 0 ? null : $"{Count(names.Count, "default")} changed: {Names.Some(names)}";
    }

    private static IEnumerable<Evidence> Shown(IEnumerable<SurveyChange> changes, string source) =>
        Alike(changes).Select(alike => new Evidence(alike[0].Survey.At, source, Told(alike)) { On = [alike[0].Survey] });

    /// <summary>Groups the same change of several brokers and topics.</summary>
    private static List<List<SurveyChange>> Alike(IEnumerable<SurveyChange> changes) =>
        [.. changes.GroupBy(change => (change.Key, change.Before, change.After), (_, alike) => alike.ToList())];

    private static string Told(List<SurveyChange> alike)
    {
        var change = alike[0];
        var owners = alike.GroupBy(other => other.First.Subject, other => other.First.Name!).SelectMany(OwnersOf).ToList();
        var subject = owners.Count == 0 ? change.Key : $"{change.Key} of {Names.And(owners)}";
        return change.After is { } after
            ? $"{subject} went from {Value(change.Before)} to {Value(after)}"
            : $"{subject} is gone";
    }

    private static IEnumerable<string> OwnersOf(IGrouping<SurveySubject, string> names) => names.Key switch
    {
        SurveySubject.Broker => [LimitText.NamedOrCounted(names, "broker")],
        SurveySubject.Topic => [LimitText.NamedOrCounted(names, "topic")],
        SurveySubject.NewTopic => [NameOf(names.Key)],
        _ => [],
    };

    private static string Value(string value) => value.Length == 0 ? "empty" : value;

    internal static string StepOf(int index, Trial trial) =>
        $"step {index + 1} ({FindingText.Fault(trial.Scenario.Steps[index].Fault)})";

    private static string NameOf(SurveySubject subject) => subject switch
    {
        SurveySubject.Acl => "an ACL",
        SurveySubject.Login => "a SCRAM login",
        SurveySubject.Quota => "a quota",
        SurveySubject.Offsets => "committed offsets",
        SurveySubject.Records => "the sample records",
        SurveySubject.Broker => "the brokers",
        SurveySubject.Topic => "the topics",
        SurveySubject.Znodes => "znodes with their ACLs",
        SurveySubject.Session => "a ZooKeeper session",
        SurveySubject.TopicAfterRollback => "a topic from after the rollback",
        _ => "a new topic",
    };
}

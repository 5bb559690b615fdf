using KafkaChaos.Model;
using static KafkaChaos.Model.Durations;
using static KafkaChaos.Model.Plurals;

namespace KafkaChaos.Checking;

/// <summary>The words of <see cref="ServiceRisk"/>.</summary>
internal static class ServiceRiskWords
{
    private const string AimedKill = "Isolate its output-leader from clients, and give the kill after: commit, as run service does.";
    private const string Skip = "leave this scenario out with --skip.";

    private static readonly TimeSpan StockRetries = TimeSpan.FromSeconds(300);

    public static Property Row => Property.Row(ServiceRisk.Property, "at risk", CheckRank.Unranked, PassNeed.OwnProof,
        ExcusedBy.Nothing, CheckTraits.OfService,
        "Each failure put inputs of your service at risk.", ServiceRisk.Check, Describe);

    public static Finding Describe(ServiceRiskFact fact, Trial trial)
    {
        var states = trial.ServiceStates;
        var words = WordsOf(fact.Decisive, states);
        var evidence = fact.Dangers.OrderBy(danger => danger.At)
            .Select(danger => new Evidence(danger.At, "service", WordsOf(danger, states).Text));
        var finding = fact.Say($"{words.Text}.", Figures(fact.Decisive), evidence) with
        {
            // Only an outage's statement grows with the cluster.
            Brief = fact is { NotTested: true, Decisive: OutageDanger } ? $"{words.Short}." : null,
        };
        if (fact.Verdict != Verdict.Passed)
        {
            return finding.For(words.WhyMissed);
        }

        // The inputs at risk are a lower bound that backs a pass. Beside a loss, they would read as a second count of it.
        var hasLost = trial.InputFates is { Lost.Count: > 0 } fates && !ServiceLoss.IsInDoubt(trial, fates);
        return hasLost && fact.Decisive is KillDanger ? finding : finding with { Note = words.Short };
    }

    private static string NameDatabase(TeamService service) => service.OutputContainer is { } named
        ? $"Check that {named} is the database that it writes to, or {Skip}"
        : $"Name its database with --output-container, or {Skip}";

    private static Figure[] Figures(ServiceDanger danger) => danger switch
    {
        KillDanger { AtRisk: { Risk: KillRisk.Real } atRisk } => [new("at-risk", atRisk.Waiting + atRisk.Refused, "inputs")],
        OutageDanger { HasMissed: false, Reach: { HasHit: not false } reach } => [new("at-risk", reach.Inputs, "inputs")],
        OutlivedDanger { Reach.Inputs: var inputs } => [new("at-risk", inputs, "inputs")],
        _ => [],
    };

    private static DangerText WordsOf(ServiceDanger danger, ServiceStates states) => danger switch
    {
        KillDanger { AtRisk: { Risk: KillRisk.Spared, EarlyCommits: { } early } } => LuckyKill(early, states.Service.Name),
        KillDanger { HasMissed: true } kill => MissedKill(kill, states),
        KillDanger { AtRisk: { Risk: KillRisk.Real } atRisk } => RealKill(atRisk, states),
        KillDanger => new($"No input was waiting when {states.Service.Name} was killed, although it could reach no broker")
        {
            Short = $"No input was waiting when {states.Service.Name} was killed without a broker",
        },
        StartDanger start => Start(start),
        OutlivedDanger(var reach, var wait) => Outlived(reach.Outage, wait),
        NoDatabaseDanger =>
            new(
                $"Nothing blocked the output of {states.Service.Name}",
                new("No other container could be cut off.", NameDatabase(states.Service))),
        OutageDanger { HasMissed: true, Reach: var reach } => MissedOutage(reach, states.Service),
        OutageDanger { Reach: var reach } => Outage(reach, states.Service.Name),
        DowntimeDanger(var fault, var inputs) =>
            new($"{Count(inputs, "input")} came during the {FindingText.Fault(fault.Fault)} of {fault.Instance}"),
    };

    private static DangerText RealKill(InputsAtRisk atRisk, ServiceStates states)
    {
        var (name, refused, wait) = (states.Service.Name, Count(atRisk.Refused, "input"), Seconds(atRisk.Wait));
        var waiting = $"{Count(atRisk.Waiting, "input")} {Agree(atRisk.Waiting, "was", "were")} waiting when {name} was killed";
        if (atRisk.EarlyCommits is { Missing: > 0 and var committed } && !states.IsInChain)
        {
            waiting += $", with {Count(committed)} committed";
        }

        var held = (atRisk.Waiting, atRisk.Refused) switch
        {
            (0, _) => $"{name} had not accepted {refused} that it couldn't write when it was killed",
            (_, 0) => waiting,
            _ => $"{waiting}, and it had not accepted {refused} that it couldn't write",
        };
        var committer = states.IsGroupAssumed ? $"Group {states.Group}" : "It";
        var commits = (states.Group, atRisk.Commit, states.Learned?.CommitInterval) switch
        {
            (not null, { } commit, _) => $"{committer} had committed at {Seconds(commit.At)}, during the outage.",
            (not null, _, { } interval) when atRisk.Wait > interval =>
                $"{committer} usually commits within {Seconds(interval)}.",
            _ => null,
        };

        // A pass must never hide this limit, because a service may give up a write only after a longer wait.
        var untested = $"What it does when a write waits over {wait} was not tested";
        var recent = $"The last {Seconds(LongWaits.Notable)} before the kill doesn't count.";
        return new(FactText.Sentences($"{held}.", recent, commits, KilledConnections(atRisk, states), untested))
        {
            Short = $"{(atRisk.Waiting == 0 ? held : waiting)}. {untested}",
        };
    }

    private static string? KilledConnections(InputsAtRisk atRisk, ServiceStates states) =>
        states.FirstEnd(atRisk.Outage.Span)?.Connections is > 0 and var held
            ? $"The killed processes held {Count(held, "connection")} to Kafka, and no other process held one."
            : null;

    private static DangerText Outlived(ServiceOutage outage, TimeSpan wait)
    {
        var (writes, untested) = outage switch
        {
            { ResetsConnections: true } => ("Writes to the database failed", "Longer retries"),
            { Step: null } => ("Writes to the database hung", "Its errors and longer retries"),
            _ when wait < StockRetries => ("Writes were blocked", "Longer retries, as in librdkafka and KafkaJS,"),
            _ => ("Writes were blocked", "Longer retries"),
        };
        return new($"{writes} for {Seconds(wait)}. {untested} were not tested; --outage sets the time");
    }

    private static DangerText LuckyKill(EarlyCommits early, string service)
    {
        const string Remedy = "Run it again. If a relay or the next service writes that output, name this one's own output first.";
        var cause = early.TurnedUp > 0
            ? $"{Count(early.TurnedUp, "input")} that it had committed without an output turned up before its restart."
            : "It usually commits before its output is there, but held no such input then.";
        return new($"By lucky timing, the kill of {service} put no committed input at risk", new(cause, Remedy, ReasonCodes.LuckyKill));
    }

    private static DangerText MissedKill(KillDanger kill, ServiceStates states)
    {
        var interval = Seconds(states.Learned?.CommitInterval ?? TimeSpan.Zero);
        var isAfterCommit = states.Service.Steps.Any(step => step.IsAfterCommit);
        var isAimed = isAfterCommit && kill.AtRisk is { Outage.BlocksWrites: true };
        var aim = isAimed ? $"Check that its first output is one that it writes itself, or {Skip}" : AimedKill;
        var raise = isAfterCommit ? "Raise" : "Give the kill after: commit, and raise";
        var (lack, cause, remedy) = kill.AtRisk switch
        {
            null => (
                "nothing blocked its output",
                "No fault of the cluster was open, and no other container was cut off.",
                $"Isolate its output before the kill. If that is in the service's own container, {Skip}"),
            { Risk: KillRisk.NotWorking } => (
                "it had not worked since its last start",
                $"It wrote no output between that start and the kill at {Seconds(kill.At)}.",
                "Give the start before the outage wait: outputs."),
            { Risk: KillRisk.NothingWaiting, Outage: var outage } => (
                "no input was waiting when it was killed",
                $"No input was held up by {outage.Name}.",
                outage.Step is null ? NameDatabase(states.Service) : aim),
            { Risk: KillRisk.CommitNotDue, Wait: var wait } => (
                "no commit was due before the kill",
                $"It commits every {interval}, and inputs had waited for {Seconds(wait)}.",
                isAimed ? "Raise --pause-at-most, so that the kill waits longer." : AimedKill),
            { Risk: KillRisk.CommitsBlocked, Outage: var outage } => (
                "it could not commit either",
                $"The coordinator of group {string.Join(" or ", states.Groups)} was in {outage.Name}.",
                $"{(isAimed ? "Cut off only a broker that is not the coordinator." : AimedKill)} "
                    + "That needs three brokers, and Kafka 2.4 or later."),
            _ => (
                "it is unknown when it commits",
                $"Group {states.Group} didn't commit twice in the warm-up, and not in the outage.",
                $"{raise} --pause-at-most above its commit interval. If it never commits, {Skip}"),
        };
        return new($"A kill while {states.Service.Name} can't write was not tested: {lack}", new(cause, remedy))
        {
            Short = $"A kill was not tested: {lack}",
        };
    }

    private static DangerText Start(StartDanger danger)
    {
        var (instance, rest) = (danger.Start.Instance, Seconds(danger.Rest));
        if (!danger.HasMissed)
        {
            return new($"{instance} started while all brokers were down, and they stayed down for {rest}");
        }

        var untested = $"A start of {instance} while Kafka is down was not tested";
        var reason = new Reason(
            $"It takes {Seconds(danger.Startup!.Value)} to start, and the brokers were started after {rest}.",
            "Give its start wait: startup, as run service does.");
        return new($"{untested}: it may not have needed Kafka yet", reason) { Short = untested };
    }

    private static DangerText Outage(OutageReach reach, string service)
    {
        var (inputs, heldUp) = (Count(reach.Inputs, "input"), Count(reach.HeldUp));
        var text = $"{inputs} came during {reach.Outage.Name}, which held up {heldUp} of them";
        var outage = ShortName(reach.Outage);
        return reach.HasHit == false
            ? new($"{text}. It hit no leader or coordinator that {service} used")
            {
                Short = $"The {outage} hit nothing that {service} used",
            }
            : new(text) { Short = $"The {outage} held up {heldUp} of {inputs}" };
    }

    private static DangerText MissedOutage(OutageReach reach, TeamService service)
    {
        Reason reason = reach switch
        {
            { Inputs: 0 } => new("No input came while it lasted.", "Let it last longer."),
            { BlockedNothing: true, HasHit: not false } => new("It held up no input.", $"Name the output that it writes itself, or {Skip}"),
            { Outage.Step: null } => new("No packet was sent there.", NameDatabase(service)),
            _ => new(
                "That hit neither its coordinator nor the leader of a partition that it used.",
                $"Aim the step at output-leader: {service.Name}."),
        };
        var untested = $"{service.Name} was not tested by";
        return new($"{untested} {reach.Outage.Name}", reason) { Short = $"{untested} the {ShortName(reach.Outage)}" };
    }

    private static string ShortName(ServiceOutage outage) =>
        $"{FindingText.Fault(outage.Step?.Fault ?? Fault.Isolate)} of {LimitText.NamedOrCounted(outage.Hit, "node")}";

    /// <summary>One danger in words.</summary>
    /// <param name="Text">Sentences, without the last period.</param>
    /// <param name="WhyMissed">Null if it didn't miss the service.</param>
    private sealed record DangerText(string Text, Reason? WhyMissed = null)
    {
        /// <summary>The same in at most 14 words, for a summary.</summary>
        public string Short { get; init; } = Text;
    }
}

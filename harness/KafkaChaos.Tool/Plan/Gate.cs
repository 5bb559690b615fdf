using KafkaChaos.Importing;

namespace KafkaChaos.Tool;

/// <summary><c>plan --must-survive</c>: the verdict, and only what somebody has to act on.</summary>
/// <param name="planned">The plan, and what it was made of.</param>
/// <param name="file">The text of its topology.</param>
/// <param name="answers">Knows the suite, if one was planned.</param>
/// <param name="question">What may be lost, and what is accepted.</param>
/// <param name="sends">Of the team's producers.</param>
internal sealed class Gate(PlanDocument planned, SourceFile file, AnswerOptions answers, TargetQuestion question, ExpiringSends sends)
{
    private readonly Topology _topology = planned.Topology;
    private readonly ImportResult? _imported = planned.Imported;

    public SurvivalDemand Demand => field ??= Decide();

    /// <summary>A suite's files may contradict its answers, and then each reading counts.</summary>
    private List<Topology> Readings => field ??=
    [
        _topology,
        .. answers.IsSuite && _imported is not null ? Contradiction.TopologiesOf(_imported).OfType<Topology>() : [],
    ];

    /// <param name="hint">Gives what would settle some unknown values, if anything does.</param>
    public Document Describe(Func<Deciding, string?> hint)
    {
        var isInDoubt = Demand.Answer == Answer.Conditional;
        var (inForce, idle) = AcceptedLines(isInDoubt);

        // The edit that fails a gate may also make a line needless, which it is no longer once that edit is undone.
        var isFailed = Demand.Answer == Answer.No;
        var sound = question.Accepted.Where(line => !line.HasExpired && line.IsIn(_topology)).ToList();
        List<string> deferred = isFailed ? [.. idle.Intersect(SuiteAcceptance.Idle(sound, Readings, question.Acks, isInDoubt))] : [];
        var asksZonesOfSuite = answers.IsSuite && question.Unit == Unit.Zone;
        string?[] notes =
        [
            .. Demand.Reasons.Count > 1 ? Demand.Reasons : [],
            .. isInDoubt ? planned.Unconfirmed : [],
        ];
        string?[] warnings =
        [
            .. isFailed ? PlanWarnings.ControllerMinimum(_topology) : [],
            asksZonesOfSuite ? SurvivalDemand.BeyondZones(_topology, planned.Plan, question.Accepted) : null,
            .. idle.Except(deferred),
            .. sends.Warnings,
        ];
        var next = Demand.Next ?? hint(Demand.Unknown);
        if (_imported is not null && isInDoubt && Demand.Next is null)
        {
            next = SnapshotGate.WithConfirming(next, ConfirmedValues.OpenIn(_topology) & Demand.Unknown, file.Path, answers.OfSuite);
        }

        return new Document()
            .Heading(new(Demand.Verdict(planned.Plan.Name, question.Unit), EmphasisOf(Demand.Answer)))
            .List(notes.OfType<string>())
            .Append(isFailed ? Diagnosis() : null)
            .Append(isInDoubt ? planned.Values?.Open() : null)
            .List(warnings.OfType<string>())
            .Verbatim([.. new[] { next, HowToAccept() }.OfType<string>().SelectMany(text => text.Split('\n'))])
            .Details(Plurals.Count(inForce.Count + deferred.Count, "accepted risk"), new Document().List([.. inForce, .. deferred]))
            .Details("each loss with its reasons", planned.Details(warnings));
    }

    private static Emphasis EmphasisOf(Answer answer) =>
        answer switch { Answer.Yes => Emphasis.Good, Answer.No => Emphasis.Bad, _ => Emphasis.Doubtful };

    private SurvivalDemand Decide()
    {
        var gate = new ImportGate(question.Unit, question.Acks, question.Accepted);
        var demand = SurvivalDemand.Of(_topology, planned.Plan, question.Unit, question.Accepted);
        demand = _imported is null ? demand : gate.Decide(demand, _imported);
        return new SnapshotGate(file, answers.OfSuite, gate).Decide(demand, _imported).With(sends);
    }

    // It asks only for what would open this gate, and not for what ends the accepted harm, too.
    private Document Diagnosis()
    {
        var target = new TargetLayout(_topology, question with { Unit = CertainHarm.LargestKnown(_topology, question.Unit) });
        var causes = new DecidingLines(file, _imported).ChangedBy(target, question.Unit);
        return new Document().Diagnosis(Join(causes), Join([.. PlanDocument.StepsOf(target, _imported), _imported?.MissingBrokers]));

        static string? Join(IEnumerable<string?> sentences) =>
            string.Join(' ', sentences.OfType<string>()) is { Length: > 0 } text ? text : null;
    }

    private (List<string> InForce, List<string> Idle) AcceptedLines(bool isInDoubt)
    {
        var bugs = answers.AcceptedLines.OfType<AcceptedBug>();
        List<string> idle =
        [
            .. SuiteAcceptance.Idle(question.Accepted, Readings, question.Acks, isInDoubt),
            .. sends.DescribeIdle(),
            .. bugs.Select(line => BugAcceptance.WhyIdle(line, [_topology], isInDoubt)).OfType<string>(),
        ];
        IEnumerable<string> all =
        [
            .. SuiteAcceptance.Describe(question.Accepted, Readings, question.Acks, isInDoubt),
            .. sends.DescribeAccepted(),
            .. BugAcceptance.Describe(answers.AcceptedLines, [_topology], isInDoubt),
        ];
        return ([.. all.Except(idle)], idle);
    }

    // The command adds nothing for a line that has expired, and knows only acks=all.
    private string? HowToAccept()
    {
        if (answers.Suite is not { Path: var suite } || (Demand.Answer != Answer.No && sends.Doubts.Count == 0))
        {
            return null;
        }

        var gate = new ImportGate(Unit.Domain, Acks.All, [.. question.Accepted.Select(line => line with { Until = null })]);
        return sends.MissingIn(suite).Count > 0 || Readings.Exists(reading => gate.DemandOf(reading).Answer == Answer.No)
            ? $"To live with that for now, run {SuiteLinesReader.CommandFor(suite)}"
            : null;
    }
}

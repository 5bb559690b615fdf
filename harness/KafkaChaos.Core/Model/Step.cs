namespace KafkaChaos.Model;

/// <summary>What a step may wait for.</summary>
public closed record Condition
{
    private Condition()
    {
    }

    /// <summary>Every in-sync set is full.</summary>
    internal sealed record FullInSync : Condition;

    /// <summary>Every voter of the quorum leads or follows.</summary>
    internal sealed record QuorumWhole : Condition;

    /// <summary>Every node serves.</summary>
    internal sealed record EveryNodeServes : Condition;

    /// <summary>A test's own consumer group has settled with so many members. No scenario can name this.</summary>
    internal sealed record GroupSize(string Group, int Members) : Condition;

    /// <summary>Every partition and the quorum took a write since the last fault or undo.</summary>
    internal sealed record WritesSucceed : Condition;

    /// <summary>Every client has carried on, except those that the plan rules out and that have had the time of a failover.</summary>
    internal sealed record WritesAsPredicted : Condition;

    /// <summary>So many records were acknowledged since the load began.</summary>
    internal sealed record Acknowledged(long Records) : Condition;

    /// <summary>A partition's ISR lacks a replica.</summary>
    /// <param name="Leader">Names the partition, as in <see cref="Target.FollowersOf"/>.</param>
    /// <param name="To">The most replicas that may be left in it; null for any number.</param>
    internal sealed record IsrShrunk(Target Leader, int? To) : Condition;

    /// <summary>The quorum and all ISRs are as full as the open faults let them be.</summary>
    /// <param name="Absent">The nodes that can't take part until a later step.</param>
    internal sealed record HealthyWithout(IReadOnlySet<string> Absent) : Condition;

    /// <summary>A moment has begun since the step before was requested. No poll could see it in time.</summary>
    internal closed record InMoment : Condition
    {
        /// <summary>The nodes whose moment counts; null for all.</summary>
        public Target? Of { get; init; }

        internal abstract ProtocolMoment Moment { get; }
    }

    /// <summary>One of <see cref="ProtocolMoment.All"/>.</summary>
    internal sealed record NamedMoment(string Name) : InMoment
    {
        internal override ProtocolMoment Moment => ProtocolMoment.Named(Name);
    }

    /// <summary>A node has logged a line with this text, and none with the text of <paramref name="Until"/> since.</summary>
    internal sealed record LoggedLine(string Text, string? Until) : InMoment
    {
        internal override ProtocolMoment Moment => ProtocolMoment.OfLines(Text, Until);
    }
}

/// <summary>A condition, and how long it may take.</summary>
internal sealed record Await(Condition Condition, TimeSpan Within)
{
    /// <summary>The time before the first poll. It is no part of <see cref="Within"/>.</summary>
    internal TimeSpan Delay { get; init; }
}

/// <summary>One fault at one time.</summary>
/// <param name="Name">For <see cref="Target.SameAs"/> of later steps; null where none refers to it.</param>
/// <param name="After">Counted from the completion of the step before, or from the start of the load; zero where the step waits for a condition.</param>
/// <param name="Fault">What is done.</param>
/// <param name="Target">Where.</param>
internal sealed record Step(string? Name, TimeSpan After, Fault Fault, Target Target)
{
    /// <summary>What it waits for in place of a time; null where it waits for <see cref="After"/>.</summary>
    public Await? When { get; init; }

    /// <summary>Null for faults that have none.</summary>
    public FaultOptions? Options { get; init; }

    /// <summary>Most that may lie between the first and the last process to stop; null for no limit.</summary>
    public TimeSpan? SkewBudget { get; init; }

    /// <summary>The moment that it aims at; null if it aims at none.</summary>
    internal Condition.InMoment? Moment => When?.Condition as Condition.InMoment;

    /// <summary>The same step with another target in place of each reference to an earlier step, wherever that stands.</summary>
    internal Step WithReferences(Func<Target.SameAs, Target> replace) => this with
    {
        Target = Target.WithReference(replace),
        When = Moment is { Of: { } watched } ? When! with { Condition = Moment with { Of = watched.WithReference(replace) } } : When,
        Options = Options switch
        {
            FaultOptions.Slowness { Toward: { Innermost: Target.SameAs } toward } slowness =>
                slowness with { Toward = toward.WithReference(replace) },
            FaultOptions.Isolation { Others: { Innermost: Target.SameAs } others } isolation =>
                isolation with { Others = others.WithReference(replace) },
            _ => Options,
        },
    };

    /// <summary>The index at which the steps go on if it misses its moment; null if they don't skip any.</summary>
    internal int? RoundEnd { get; init; }

    /// <summary>The time that it always waits, before any condition.</summary>
    internal TimeSpan Delay => When?.Delay ?? After;

    /// <summary>The longest that it may wait before it is taken.</summary>
    internal TimeSpan LongestWait => Delay + (When?.Within ?? TimeSpan.Zero);

    /// <summary>Whether it ends a fault as soon as the outcome is known.</summary>
    internal bool UndoesOnOutcome => Fault.IsUndo() && When?.Condition is Condition.WritesAsPredicted;

    /// <summary>Whether it only delays packets by as little as the zones of one region are apart without any fault.</summary>
    internal bool IsTinyDelay => Options is FaultOptions.Slowness { Loss: null, BytesPerSecond: null } slowness
        && slowness.Delay.GetValueOrDefault() + slowness.Jitter.GetValueOrDefault() <= TimeSpan.FromMilliseconds(2);

    /// <summary>The actions that make a change of the members; null if the run makes it in its own way.</summary>
    internal RunbookPart? Runbook { get; init; }
}

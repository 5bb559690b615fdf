using System.Text.Json.Serialization;
using KafkaChaos.Model;
using KafkaChaos.Planning;

namespace KafkaChaos.Checking;

/// <summary>What clients suffered in a run, whatever its verdict. Every report shows these values.</summary>
public sealed record RunImpact
{
    /// <summary>The most entries that <see cref="Stalls"/> has.</summary>
    internal const int MostStalls = 200;

    /// <summary>How many records Kafka acknowledged.</summary>
    public long AcknowledgedRecords { get; init; }

    /// <summary>How many of them are proven to be gone; null if none is, but some could not be looked for.</summary>
    public long? LostRecords { get; init; }

    /// <summary>How many of them could not be read, although nothing shows that they are gone.</summary>
    public long UnreadRecords { get; init; }

    /// <summary>The longest time in which a producer got no acknowledgement from a partition; null without one.</summary>
    /// <remarks>The waits of a test's tracked producers count, too.</remarks>
    public TimeSpan? LongestWriteStall { get; init; }

    /// <summary>The longest time for which an acknowledged record waited for a consumer; null without one.</summary>
    public TimeSpan? LongestReadStall { get; init; }

    /// <summary>The longest time in which the quorum took no write; null unless it was lost, or outlasted an election.</summary>
    public TimeSpan? QuorumOutage { get; init; }

    /// <summary>The longest time in which a group, or a consumer without one, got no record; null if none had to wait.</summary>
    public TimeSpan? LongestConsumerGap { get; init; }

    /// <summary>Who had that gap.</summary>
    public string? StarvedConsumer { get; init; }

    /// <summary>The longest gap of a reader in a partition that had an outage of writing; null without one.</summary>
    public PartitionGap? LongestPartitionGap { get; init; }

    /// <summary>How often consumers got a record again because they had gone back to an older offset.</summary>
    public long RecordsReadAgain { get; init; }

    /// <summary>The producers and consumers of which a client failed for good.</summary>
    public IReadOnlyList<string> FailedClients { get; init; } = [];

    /// <summary>The sum of all stalls, of every client and partition.</summary>
    public TimeSpan StalledTime { get; init; }

    /// <summary>The part of that for which the history shows no cause.</summary>
    public TimeSpan UnexplainedTime { get; init; }

    /// <summary>The lost records for which the history shows no cause.</summary>
    public long UnexplainedRecords { get; init; }

    /// <summary>Why records were lost; null if none was.</summary>
    public string? LossCause { get; init; }

    /// <summary>A change that would have avoided lost records or an outage; null if none is known.</summary>
    public string? Remedy { get; init; }

    /// <summary>The <see cref="Remedy"/> with its edit; null if it was read from a file.</summary>
    internal Change? Change { get; init; }

    /// <summary>The stalls of more than a second, the longest first.</summary>
    public IReadOnlyList<StallResult> Stalls { get; init; } = [];

    /// <summary>What became of each fault, in order.</summary>
    public IReadOnlyList<FaultResult> Faults { get; init; } = [];

    /// <summary>What KafkaChaos did although no step asked for it, in order.</summary>
    public IReadOnlyList<Intervention> Interventions { get; init; } = [];

    /// <summary>What the team's own service did with its inputs; null if the scenario has none.</summary>
    public ServiceResult? Service { get; init; }

    /// <summary>Whether the cluster has no brokers, and so no records.</summary>
    [JsonInclude, JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    internal bool IsQuorumOnly { get; init; }

    /// <summary>Whether the scenario tests a release, so that its stalls say nothing about a layout.</summary>
    [JsonInclude, JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    internal bool AreStallsIntended { get; init; }

    /// <summary>How many records had been acknowledged before the last power failure; null without one.</summary>
    internal long? AcknowledgedBeforePowerFailure => Faults.Max(fault => fault.AcknowledgedBefore);

    /// <summary>The three numbers and whatever else clients suffered, after the numbers of a service.</summary>
    public override string ToString() => Beside(null);

    /// <summary>The same without the numbers that a sentence has told, and without those that were not measured.</summary>
    internal string Beside(string? told)
    {
        if (Service is not null)
        {
            return FactText.Sentences(Service.Beside(told), AcknowledgedRecords == 0 ? null : DescribeLoad(told));
        }

        if (AreStallsIntended)
        {
            return FactText.Sentences(IsQuorumOnly ? null : LossBeside(told), "The scenario causes outages on purpose.");
        }

        var hasLoad = AcknowledgedRecords > 0 || LongestWriteStall is not null || LongestReadStall is not null;
        return hasLoad ? DescribeLoad(told) : DescribeWithoutLoad(told);
    }

    // Of ZooKeeper alone, the three numbers would read as if nothing had been measured.
    private string DescribeWithoutLoad(string? told)
    {
        var records = IsQuorumOnly ? null : "No acknowledged Kafka record was at risk.";
        return Stalls.FirstOrDefault(stall => stall.Kind == StallKind.Quorum) switch
        {
            null => records ?? "No stall of the quorum was seen.",
            var longest when IsTold(told, longest.Length) => records ?? "",
            var longest => FactText.Sentences(records, $"Longest stall of the quorum: {Describe(longest.Length, StallKind.Quorum)}."),
        };
    }

    private string DescribeLoad(string? told)
    {
        var commits = Stalls.FirstOrDefault(stall => stall is { Kind: StallKind.Commit, IsDamage: true });
        var gap = GapInPlaceOfReadStall();
        (string Name, TimeSpan? Length, StallKind Kind, bool IsShown)[] stalls =
        [
            ("writing", LongestWriteStall, StallKind.Write, true),
            ("reading", LongestReadStall, StallKind.Read, gap is null),
            ("committing", commits?.Length, StallKind.Commit, commits is not null),
            ("quorum", QuorumOutage, StallKind.Quorum, QuorumOutage is not null),
        ];
        var untold = stalls.Where(stall => stall.IsShown && !IsTold(told, stall.Length))
            .Select(stall => $"{stall.Name} {Describe(stall.Length, stall.Kind)}")
            .ToList();
        return FactText.Sentences(
            LossBeside(told),
            RecordsReadAgain == 0 ? null : $"Read again: {Plurals.Count(RecordsReadAgain)}.",
            untold.Count == 0 ? null : $"Longest stall: {string.Join(", ", untold)}.",
            gap,
            FailedClients.Count == 0 ? null : $"A client of {Names.Some(FailedClients)} failed for good.");
    }

    private static bool IsTold(string? told, TimeSpan? stall) =>
        told is not null && (stall is not { } length || Brevity.Has(told, Durations.Seconds(length)));

    private string? LossBeside(string? told)
    {
        var lost = LostRecords ?? 0;
        string[] counts = [$"{Plurals.Count(lost)} of {Plurals.Count(AcknowledgedRecords)}", Plurals.Count(lost)];
        var isTold = lost > 0 && UnreadRecords == 0
            && counts.Any(count => Brevity.Has(told ?? "", $"{count} acknowledged records were lost"));
        return isTold ? null : $"Records lost: {DescribeLoss()}.";
    }

    // A record waits only from its acknowledgement, so the stall of reading lacks the time in which nothing was written.
    private string? GapInPlaceOfReadStall()
    {
        // A summary tells an outage of readers by their stall, unless they only waited in the wake of writers.
        var outages = Stalls.Where(stall => stall.IsDamage).Select(stall => stall.Kind).ToHashSet();
        var readersWaitedLonger = LongestReadStall > LongestWriteStall + LongWaits.Notable;
        if (outages.Contains(StallKind.Read) && (readersWaitedLonger || !outages.Contains(StallKind.Write)))
        {
            return null;
        }

        // In an ordinary failover, the stall of writing says as much as the gap.
        var told = outages.Count > 0 ? LongestReadStall : new[] { LongestReadStall, LongestWriteStall }.Max();
        var ofAll = LongestConsumerGap > told + LongWaits.Notable ? LongestConsumerGap : null;

        // Other partitions must not hide one that delivered nothing. But a gap in all says more, unless it is much shorter.
        var least = (1.5 * ofAll) ?? (told + LongWaits.Notable);
        if (LongestPartitionGap is { } gap && gap.Length > least)
        {
            return $"{gap.Consumer} got nothing from {gap.Partition} for {Durations.Seconds(gap.Length)}.";
        }

        return ofAll is null ? null : $"{StarvedConsumer} got nothing for {Durations.Seconds(ofAll.Value)}.";
    }

    private string DescribeLoss()
    {
        var (all, unread) = (Plurals.Count(AcknowledgedRecords), Plurals.Count(UnreadRecords));
        return (LostRecords, UnreadRecords) switch
        {
            (null, 0) => "unknown",
            (null, _) => $"unknown. {unread} of {all} were not read back",
            ({ } lost, 0) => $"{Plurals.Count(lost)} of {all}{DescribeRisk()}",
            ({ } lost, _) => $"{Plurals.Count(lost)} of {all}{DescribeRisk()}, and {unread} more were not read back",
        };
    }

    // The total alone overstates what a power failure could have taken.
    private string DescribeRisk() => Faults.Select(fault => fault.AcknowledgedBefore).OfType<long>().Distinct().ToList() switch
    {
        [] => "",
        [var only] => $" ({Plurals.Count(only)} acknowledged before the power failure)",
        [var first, .., var last] =>
            $" ({Plurals.Count(first)} acknowledged before the first power failure, {Plurals.Count(last)} before the last)",
    };

    private string Describe(TimeSpan? longest, StallKind kind)
    {
        var isOpen = Stalls.Any(stall => stall.Kind == kind && stall.Length == longest && stall.IsOpen);
        return longest is { } length ? (isOpen ? "at least " : "") + Durations.Seconds(length) : "not measured";
    }
}

/// <summary>A time in which a client waited, and why.</summary>
/// <param name="Kind">For what it waited.</param>
/// <param name="Client">A producer, a group, a consumer without one, or the quorum probe.</param>
/// <param name="Partition">Such as <c>orders/0</c>; null for the quorum.</param>
/// <param name="From">Since the run began.</param>
/// <param name="Length">How long it waited.</param>
/// <param name="Why">The main causes with their times, in sentences.</param>
public sealed record StallResult(StallKind Kind, string Client, string? Partition, TimeSpan From, TimeSpan Length, string Why)
{
    /// <summary>Whether it lasted to the end of the load.</summary>
    public bool IsOpen { get; init; }

    /// <summary>How long an ordinary failover may stall this client. A longer stall is damage.</summary>
    public TimeSpan OrdinaryFailover { get; init; }

    /// <summary>Whether it was longer than that, or lasted until an undo.</summary>
    public bool IsDamage { get; init; }

    /// <summary>The part of it for which the history shows no cause.</summary>
    public TimeSpan Unexplained { get; init; }

    /// <summary>Every cause, the longest first. With <see cref="Unexplained"/>, they add up to <see cref="Length"/>.</summary>
    public IReadOnlyList<StallCause> Causes { get; init; } = [];

    /// <summary>Such as <c>writing to orders/0 by billing</c>.</summary>
    internal string Subject => Kind switch
    {
        StallKind.Write => $"writing to {Partition} by {Client}",
        StallKind.Read => $"reading of {Partition} by {Client}",
        StallKind.SlowWrite => $"a slow write to {Partition} by {Client}",
        StallKind.Service => $"an input of {Client}",
        StallKind.Commit => $"a commit of {Client}",
        _ => "writing to the quorum",
    };
}

/// <summary>A time in which a reader got no record from one partition.</summary>
/// <param name="Consumer">A group, or a consumer without one.</param>
/// <param name="Partition">Such as <c>orders/0</c>.</param>
/// <param name="Length">How long it got none.</param>
public sealed record PartitionGap(string Consumer, string Partition, TimeSpan Length);

/// <summary>One cause of a stall.</summary>
/// <param name="Length">How much of the stall it explains.</param>
/// <param name="Text">The node or link that was in the way, and the faults that were on it.</param>
public sealed record StallCause(TimeSpan Length, string Text);

/// <summary>What became of one step's fault.</summary>
/// <param name="Step">From 1, as reports count steps.</param>
/// <param name="Fault">Such as <c>disk wipe of kafka-a-1</c>.</param>
/// <param name="Outcome">What it cost, and how it ended, in sentences.</param>
/// <param name="CausedDamage">Whether it took records, or had a part in an outage.</param>
public sealed record FaultResult(int Step, string Fault, string Outcome, bool CausedDamage)
{
    /// <summary>How many records had been acknowledged when the power failed; null for any other fault.</summary>
    /// <remarks>Later records were not at risk from it.</remarks>
    public long? AcknowledgedBefore { get; init; }
}

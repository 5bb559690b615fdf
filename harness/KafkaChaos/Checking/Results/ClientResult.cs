namespace KafkaChaos.Checking;

/// <summary>How long a producer or a consumer group had to wait.</summary>
public sealed class ClientResult
{
    private ClientResult(TimeSpan longestPause, bool stoppedUntilUndo) =>
        (LongestPause, StoppedUntilUndo) = (longestPause, stoppedUntilUndo);

    /// <summary>
    /// For a producer, the longest time without an acknowledgement from one of its partitions. A pause that never ended
    /// counts until the end of the load. For a group, the longest time from a record's acknowledgement to its arrival.
    /// </summary>
    public TimeSpan LongestPause { get; }

    /// <summary>Whether a pause lasted until an undo. A longer fault could then have made it longer.</summary>
    public bool StoppedUntilUndo { get; }

    /// <summary>
    /// The part of a producer's longest pause in which the partition could not be written. Null for a group, and if
    /// nothing explains that pause.
    /// </summary>
    public TimeSpan? ClusterFailover => Shares?.Failover;

    /// <summary>The rest of that pause, which the client added; null as above.</summary>
    public TimeSpan? ExtraWait => Shares?.ExtraWait;

    /// <summary>The client's setting behind the extra wait, such as <c>request.timeout.ms=30000</c>; null if none is known.</summary>
    public string? Setting => Shares?.Setting;

    private PauseShares? Shares { get; init; }

    /// <summary>The main values, with their names.</summary>
    public override string ToString() => ResultScope.Print(
        (nameof(LongestPause), () => LongestPause),
        (nameof(StoppedUntilUndo), () => StoppedUntilUndo));

    internal static ClientResult WorstOf(IReadOnlyList<ClientResult> clients)
    {
        var worst = clients.MaxBy(client => client.LongestPause)!;
        return new(worst.LongestPause, clients.Any(client => client.StoppedUntilUndo)) { Shares = worst.Shares };
    }

    internal static Dictionary<string, ClientResult> OfProducers(ResultScope scope)
    {
        const string Subject = "the producers";
        scope.RequireConclusive(Subject, Availability.Property);

        // A producer that gave up sends nothing more, so its pauses would look short.
        scope.RequirePassed(Subject, Producer.Property);
        var writers = ProducerPauses.Of(scope.Trial, out var whyNone);
        if (whyNone is not null)
        {
            throw scope.NotMeasured(Subject, whyNone);
        }

        var standstills = Standstills.Of(scope.Trial).Producers;
        return writers.GroupBy(writer => writer.Writer.Load.Name).ToDictionary(producer => producer.Key, producer =>
        {
            var (writer, pause, length) = producer
                .SelectMany(pauses => pauses.All, (pauses, pause) => (pauses.Writer, Pause: pause, Length: scope.LengthOf(new(pause.From, pause.To))))
                .MaxBy(measured => measured.Length);
            return new ClientResult(length, HasStopped(scope, standstills, producer.Key))
            {
                Shares = length == pause.Length ? PauseShares.Of(scope.Trial, writer, pause) : null,
            };
        });
    }

    internal static Dictionary<string, ClientResult> OfGroups(ResultScope scope)
    {
        const string Subject = "the consumer groups";
        scope.RequireConclusive(Subject, ConsumerDelay.Property);

        // A record that never arrived has no delay, so the others would understate the wait.
        scope.RequirePassed(Subject, ConsumerActivity.Property, Undelivered.Property);
        var groups = Consumption.Of(scope.Trial).Delays.GroupBy(delays => delays.Reader.Name).ToList();
        if (groups.Count == 0)
        {
            throw scope.NotMeasured(Subject, "The scenario has no consumers.");
        }

        var standstills = Standstills.Of(scope.Trial).Consumers;
        return groups.ToDictionary(group => group.Key, group =>
        {
            var longest = scope.Step is null
                ? group.Max(delays => delays.Longest)
                : scope.Longest(group.SelectMany(delays => delays.LongestBetweenSteps.Concat(delays.Waits.All)));
            return new ClientResult(longest, HasStopped(scope, standstills, group.Key));
        });
    }

    private static bool HasStopped(ResultScope scope, IEnumerable<Standstill> standstills, string client) =>
        standstills.Any(standstill => standstill.Client == client && scope.Includes(standstill.Undo.Requested));
}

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

    internal static ClientResult WorstOf(IReadOnlyList<ClientResult> clients) =>
        new(clients.Max(client => client.LongestPause), clients.Any(client => client.StoppedUntilUndo));

    internal static Dictionary<string, ClientResult> OfProducers(ResultScope scope)
    {
        const string Subject = "the producers";
        scope.RequireConclusive(Subject, "availability");

        // A producer that gave up sends nothing more, so its pauses would look short.
        scope.RequirePassed(Subject, "producer");
        var writers = ProducerPauses.Of(scope.Trial, out var whyNone);
        if (whyNone is not null)
        {
            throw scope.NotMeasured(Subject, whyNone);
        }

        var standstills = Standstills.Of(scope.Trial).Producers;
        return writers.GroupBy(writer => writer.Writer.Load.Name).ToDictionary(producer => producer.Key, producer =>
        {
            var pauses = producer.SelectMany(writer => writer.All).Select(pause => new Span(pause.From, pause.To));
            return new ClientResult(scope.Longest(pauses), HasStopped(scope, standstills, producer.Key));
        });
    }

    internal static Dictionary<string, ClientResult> OfGroups(ResultScope scope)
    {
        const string Subject = "the consumer groups";
        scope.RequireConclusive(Subject, "consumer-delay");

        // A record that never arrived has no delay, so the others would understate the wait.
        scope.RequirePassed(Subject, "consumer", "undelivered");
        var groups = Consumption.Of(scope.Trial).Delays.GroupBy(delays => delays.Reader.Name).ToList();
        if (groups.Count == 0)
        {
            throw scope.NotMeasured(Subject, "The scenario has no consumers.");
        }

        var standstills = Standstills.Of(scope.Trial).Consumers;
        return groups.ToDictionary(group => group.Key, group =>
        {
            var longest = scope.Step is null
                ? group.Max(delays => delays.All.Most)
                : scope.Longest(group.SelectMany(delays => delays.LongestBetweenSteps.Concat(delays.Pauses)));
            return new ClientResult(longest, HasStopped(scope, standstills, group.Key));
        });
    }

    private static bool HasStopped(ResultScope scope, IEnumerable<Standstill> standstills, string client) =>
        standstills.Any(standstill => standstill.Client == client && scope.Includes(standstill.Undo.Requested));
}

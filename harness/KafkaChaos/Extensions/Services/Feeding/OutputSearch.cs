using System.Collections.Concurrent;
using System.Text;
using Confluent.Kafka;
using KafkaChaos.Clusters;
using KafkaChaos.Histories;
using KafkaChaos.Model;

namespace KafkaChaos.Extensions.Services;

/// <summary>Looks for the ids of inputs in a service's outputs: as they come, and once more at the end.</summary>
internal sealed class OutputSearch(
    TeamService service, ICluster cluster, IServiceContainers containers, ServiceLedger ledger, Recorder recorder)
{
    // A slow query gets a quarter of the time.
    private const int RestPerCommandTime = 3;

    private static readonly TimeSpan CommandInterval = TimeSpan.FromMilliseconds(500);
    private static readonly TimeSpan ReadTimeout = TimeSpan.FromMinutes(1);

    private readonly ConcurrentDictionary<string, byte[]> _lastSeen = [];

    private readonly Dictionary<string, (string Container, LogMentions Mentions)> _logs =
        service.OutputLogs.ToDictionary(TeamService.LogOutput, container => (container, new LogMentions(ledger.Ids)));

    // A topic is read once, and the output command anew with each poll.
    private readonly ConcurrentDictionary<string, RecordTally> _lastReads = [];

    private TaskCompletionSource _interrupted = new();

    // It is null during the warm-up.
    private Dictionary<string, RecordPattern?>? _patterns;

    public Task FollowAsync(CancellationToken stop) => Task.WhenAll(service.Outputs.Select(source =>
        service.OutputTopics.Contains(source) ? FollowTopicAsync(source, stop) : PollAsync(source, stop)));

    /// <summary>Ends the warm-up, which has shown the records of each input, and how often a log names it.</summary>
    public void Settle(int row)
    {
        _patterns = _lastReads.ToDictionary(read => read.Key, read => read.Value.Learn(ledger.FirstRow));
        foreach (var (_, mentions) in _logs.Values)
        {
            mentions.Settle(row);
        }
    }

    /// <summary>Gives up the command that runs now. One that met an isolated database may hang long after the heal.</summary>
    public void Interrupt() => Interlocked.Exchange(ref _interrupted, new()).SetResult();

    /// <summary>What was seen once may be gone. The input topic shows what Kafka itself lost or duplicated.</summary>
    public Task ReadAllAsync(CancellationToken cancellationToken) =>
        Task.WhenAll(service.Topics.Union(service.Outputs).Select(source => ReadAllAsync(source, cancellationToken)));

    /// <summary>What each output last showed, in sentences.</summary>
    public string Describe() => string.Join(' ', service.Outputs.Select(Describe));

    public TopicTail TailOf(string topic) =>
        new(cluster.Access, topic, cluster.Topology.Topics.Single(layout => layout.Name == topic).Partitions);

    /// <summary>Where a record may have an id.</summary>
    public static IEnumerable<byte[]?> PartsOf(Message<byte[]?, byte[]?> record) =>
        [record.Key, .. record.Headers.Select(header => header.GetValueBytes()), record.Value];

    internal static List<FoundInputs> Ranges(IReadOnlyList<int> times)
    {
        var ranges = new List<FoundInputs>();
        foreach (var (number, count) in times.Index().Where(entry => entry.Item > 0))
        {
            if (ranges is [.., var last] && last.First + last.Count == number && last.Times == count)
            {
                ranges[^1] = last with { Count = last.Count + 1 };
            }
            else
            {
                ranges.Add(new(number, 1, count));
            }
        }

        return ranges;
    }

    private string Describe(string source)
    {
        var secrets = containers.Secrets;
        if (_logs.TryGetValue(source, out var log))
        {
            return log.Mentions.LastError is { } line
                ? $"Errors in {source} don't count, such as: {secrets.Excerpt(line)}."
                : $"It looked for their ids in {source}.";
        }

        return _lastSeen.TryGetValue(source, out var last)
            ? $"The last in {source} was: {secrets.Excerpt(Encoding.UTF8.GetString(last))}."
            : $"Nothing was in {source}.";
    }

    private async Task ReadAllAsync(string source, CancellationToken cancellationToken)
    {
        var times = new int[ledger.Sent];
        string? error;
        if (_logs.TryGetValue(source, out var log))
        {
            error = await ReadLogAsync(source, _ => { }, cancellationToken);
            times = [.. Enumerable.Range(0, times.Length).Select(log.Mentions.TimesOf)];
        }
        else if (source == TeamService.CommandOutput)
        {
            error = await RunCommandAsync(Count, cancellationToken);
        }
        else
        {
            var tally = new RecordTally();
            error = await TailOf(source).ReadAllAsync(
                record => Count(Find(source, PartsOf(record.Message), tally)), ReadTimeout, cancellationToken);
        }

        recorder.Record(new ServiceRead(source, Ranges(times), error) { At = recorder.Now });

        void Count(ICollection<int> numbers)
        {
            foreach (var number in numbers.Where(number => number < times.Length))
            {
                times[number]++;
            }
        }
    }

    private async Task PollAsync(string source, CancellationToken stop)
    {
        while (!stop.IsCancellationRequested)
        {
            using var round = CancellationTokenSource.CreateLinkedTokenSource(stop);
            var running = ReadAndRestAsync(source, round.Token);
            await Task.WhenAny(running, _interrupted.Task);
            await round.CancelAsync();
            await running;
        }
    }

    private async Task ReadAndRestAsync(string source, CancellationToken cancellationToken)
    {
        var began = recorder.Now;
        var found = new List<int>();
        var error = await (_logs.ContainsKey(source)
            ? ReadLogAsync(source, found.AddRange, cancellationToken)
            : RunCommandAsync(found.AddRange, cancellationToken));
        foreach (var (number, times) in found.CountBy(number => number))
        {
            ledger.SetRecords(source, number, times);
        }

        if (source == TeamService.CommandOutput && !cancellationToken.IsCancellationRequested)
        {
            ledger.CommandError = error;
        }

        await Task.Delay(CommandInterval + (RestPerCommandTime * (recorder.Now - began)), cancellationToken)
            .ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
    }

    private async Task<string?> ReadLogAsync(string source, Action<ICollection<int>> take, CancellationToken cancellationToken)
    {
        var (container, mentions) = _logs[source];
        try
        {
            await containers.ReadNewLogAsync(container, line => take(mentions.Add(line)), cancellationToken);
            return null;
        }
        catch (Exception failed) when (failed is EnvironmentException or OperationCanceledException)
        {
            return (failed as EnvironmentException)?.Seen ?? "it was given up";
        }
    }

    private async Task<string?> RunCommandAsync(Action<ICollection<int>> take, CancellationToken cancellationToken)
    {
        using var limit = CancellationTokenSource.CreateLinkedTokenSource(cancellationToken);
        limit.CancelAfter(ReadTimeout);
        try
        {
            var tally = new RecordTally();
            var error = await containers.RunAsync(
                service.OutputPlace,
                service.OutputCommand!.Reveal(),
                line => take(Find(TeamService.CommandOutput, [Encoding.UTF8.GetBytes(line)], tally)),
                limit.Token);
            if (error is null)
            {
                _lastReads[TeamService.CommandOutput] = tally;
            }

            return error;
        }
        catch (OperationCanceledException)
        {
            return $"it had not ended, and may take {Durations.WholeSeconds(ReadTimeout)}";
        }
    }

    private Task FollowTopicAsync(string topic, CancellationToken stop)
    {
        var tally = _lastReads[topic] = new();
        return TailOf(topic).FollowAsync(Arrive, stop);

        void Arrive(ConsumeResult<byte[]?, byte[]?> record)
        {
            foreach (var number in Find(topic, PartsOf(record.Message), tally))
            {
                ledger.AddRecord(topic, number, record.Partition);
            }
        }
    }

    private ICollection<int> Find(string source, IEnumerable<byte[]?> parts, RecordTally tally)
    {
        // A record counts once. A command may print all of its rows in one line.
        ICollection<int> numbers = source == TeamService.CommandOutput ? new List<int>() : new HashSet<int>();
        foreach (var part in parts.OfType<byte[]>().Where(part => part.Length > 0))
        {
            ledger.Ids.Find(part, numbers);
            _lastSeen[source] = part;
        }

        if (_patterns is null)
        {
            return tally.Add(numbers, parts, pattern: null);
        }

        return _patterns.GetValueOrDefault(source) is { } pattern ? tally.Add(numbers, parts, pattern) : numbers;
    }
}

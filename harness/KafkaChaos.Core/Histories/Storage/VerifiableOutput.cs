namespace KafkaChaos.Histories;

/// <summary>Makes a history of what Kafka's own VerifiableProducer and VerifiableConsumer print: what was sent, and what consumers were handed as the final read.</summary>
internal sealed class VerifiableOutput
{
    // Java's logging may print something before the tool does.
    private const int MostForeignLines = 100;

    private readonly Dictionary<(string Producer, long Sequence), Sent> _sent = [];
    private readonly List<Found> _found = [];
    private long _toldSent;
    private long _toldFound;
    private bool _hasTotal;
    private bool _hasConsumer;
    private long? _zero;

    /// <summary>Whether a file is such output.</summary>
    public static bool Is(string path)
    {
        using var text = HistoryReader.Open(path);
        for (var line = 0; line < MostForeignLines && text.ReadLine() is { } next; line++)
        {
            if (next.StartsWith('{'))
            {
                return VerifiableLine.Parse(next) is { Timestamp: not null };
            }
        }

        return false;
    }

    public static async Task<History> ReadAsync(IEnumerable<string> paths, CancellationToken token)
    {
        var output = new VerifiableOutput();
        foreach (var path in paths)
        {
            using var text = HistoryReader.Open(path);
            while (await text.ReadLineAsync(token) is { } line)
            {
                // What is no event is the tool's log. Records that are missing show in its totals.
                if (VerifiableLine.Parse(line) is { Timestamp: { } wall } report)
                {
                    output.Add(report, wall);
                }
            }
        }

        return output.ToHistory();
    }

    private void Add(VerifiableLine line, long wall)
    {
        _zero = Math.Min(_zero ?? wall, wall);
        var (topic, partition, offset) = (line.Topic ?? "", line.Partition ?? 0, Math.Max(line.Offset ?? 0, 0));
        switch (line.Kind)
        {
            case VerifiableKind.Acknowledged when ValueOf(line) is { } value:
                _sent[value] = new Sent(topic, partition, offset, null, wall);
                break;
            case VerifiableKind.SendFailed when ValueOf(line) is { } value:
                _sent[value] = new Sent(topic, line.Partition, null, line.Error ?? "", wall);
                break;
            case VerifiableKind.Totals:
                (_hasTotal, _toldSent) = (true, _toldSent + Math.Max(line.Count ?? 0, 0));
                break;
            case VerifiableKind.Received:
                _found.Add(new(topic, partition, offset, ValueOf(line), wall));
                break;
            case VerifiableKind.Polled:
                (_hasConsumer, _toldFound) = (true, _toldFound + (line.Count ?? 0));
                break;
            case VerifiableKind.Assigned:
                _hasConsumer = true;
                break;
        }
    }

    private History ToHistory()
    {
        var log = new EventLog { Lacks = [.. Lacks()] };
        var (zero, sends) = (_zero ?? 0, Sends().ToList());
        var produced = sends.Select(send => send.At).DefaultIfEmpty().Max();

        // Without the producer's total, the output doesn't say what it contains, and neither does format 1.
        log.Add(new RunStarted("unknown", "verifiable", DateTimeOffset.FromUnixTimeMilliseconds(zero), "VerifiableProducer")
        {
            At = TimeSpan.Zero,
            Format = _hasTotal ? HistoryFormat.Version : 1,
        });
        log.Add(new PhaseBegan(Phase.Load) { At = TimeSpan.Zero });
        sends.ForEach(log.Add);
        log.Add(new PhaseBegan(Phase.FinalRead) { At = produced });
        foreach (var found in _found)
        {
            log.Add(new ReadRecord(found.Topic, found.Partition, found.Offset, found.Value?.Producer, found.Value?.Sequence) { At = Later(At(found.Wall), produced) });
        }

        var ended = log.Extent.Latest;
        foreach (var read in _found.GroupBy(found => (found.Topic, found.Partition)))
        {
            // Where the log ends nobody said: at least behind what was acknowledged.
            var position = read.Max(found => found.Offset) + 1;
            var end = Math.Max(position, sends.Where(send => send.Topic == read.Key.Topic && send.Partition == read.Key.Partition).Max(send => send.Offset) + 1 ?? 0);
            log.Add(new ReadEnded(read.Key.Topic, read.Key.Partition, produced, read.Min(found => found.Offset), end, position) { At = ended, EndAfter = end });
        }

        log.Add(new RunEnded(RunEnd.Completed, null) { At = ended });
        log.AddContents(ended, isLast: true);
        return new History(log);
    }

    /// <summary>Of sends that failed the partition is not told, and of a producer that was killed not even every send: both show where a consumer was handed the record.</summary>
    private IEnumerable<SendOperation> Sends()
    {
        var found = _found.Where(one => one.Value is not null).GroupBy(one => one.Value!.Value).ToDictionary(one => one.Key, one => one.First());
        var untold = _hasTotal || _sent.Count == 0 ? [] : found.Where(one => !_sent.ContainsKey(one.Key)).Select(one => (one.Key, Sent: new Sent(one.Value.Topic, one.Value.Partition, null, SendOperation.CutOff, one.Value.Wall)));
        return _sent.Select(one => (one.Key, Sent: one.Value)).Concat(untold).OrderBy(one => one.Sent.Wall).Select(one => new SendOperation(
            one.Key.Producer, one.Sent.Topic, one.Sent.Partition ?? found.GetValueOrDefault(one.Key)?.Partition ?? 0, one.Key.Sequence, At(one.Sent.Wall), At(one.Sent.Wall),
            one.Sent.Offset is null ? Outcome.Unknown : Outcome.Ok, one.Sent.Offset, one.Sent.Error)
        { At = At(one.Sent.Wall) });
    }

    private IEnumerable<string> Lacks()
    {
        if (_sent.Count == 0)
        {
            yield return "it is the output of Kafka's VerifiableConsumer alone; give the file with that of VerifiableProducer, too";
        }
        else if (!_hasConsumer && _found.Count == 0)
        {
            yield return "it is the output of Kafka's VerifiableProducer alone; give the file with that of VerifiableConsumer --verbose, too";
        }
        else if (_found.Count == 0)
        {
            yield return "VerifiableConsumer only counted the records; with --verbose it prints them";
        }
        else if (_found.Count < _toldFound)
        {
            yield return $"{_toldFound - _found.Count} of the {_toldFound} records that VerifiableConsumer counted are missing";
        }

        if (_hasTotal && _sent.Count != _toldSent)
        {
            yield return $"VerifiableProducer counted {_toldSent} sends, and {_sent.Count} are there";
        }
    }

    private TimeSpan At(long wall) => TimeSpan.FromMilliseconds(wall - (_zero ?? wall));

    private static TimeSpan Later(TimeSpan one, TimeSpan other) => one > other ? one : other;

    private static (string Producer, long Sequence)? ValueOf(VerifiableLine line) =>
        line.Numbered is var (prefix, number) ? (prefix is null ? "producer" : $"producer.{prefix}", number) : null;

    private sealed record Sent(string Topic, int? Partition, long? Offset, string? Error, long Wall);

    private sealed record Found(string Topic, int Partition, long Offset, (string Producer, long Sequence)? Value, long Wall);
}

using System.Collections.Concurrent;
using KafkaChaos.Histories;
using KafkaChaos.Model;

namespace KafkaChaos.Extensions.Services;

/// <summary>Records the inputs and outputs of a service, and knows which are open, so that a run can wait for them.</summary>
internal sealed class ServiceLedger(TeamService service, InputIds ids, Recorder recorder)
{
    // A service that writes a growing list names each input again and again.
    private const int MaxRecords = 100;

    // By output, how many records each input has there.
    private readonly Dictionary<string, List<int>> _seen = service.Outputs.ToDictionary(output => output, _ => new List<int>());
    private readonly List<bool> _accepted = [];
    private readonly ConcurrentDictionary<int, long> _lastOffsets = [];
    private readonly Lock _lock = new();
    private readonly Dictionary<int, int> _inputPartitions = [];
    private readonly List<(int Number, ServicePartition Partition)> _writes = [];
    private bool _isWarm;
    private int _answered;
    private int _lastArrived = -1;
    private ServiceWorked? _sample;
    private OutputRule? _rule;
    private int _first;
    private Dictionary<string, int>? _records;

    public InputIds Ids => ids;

    /// <summary>Takes each input and output for the history.</summary>
    public Action<HistoryEvent> Record { private get; init; } = recorder.Record;

    /// <summary>How many inputs were sent.</summary>
    public int Sent => _accepted.Count;

    /// <summary>How fast they are sent.</summary>
    public FeedPace Pace { get; set; } = new(0);

    /// <summary>How many were sent after the last one that has arrived.</summary>
    public int Backlog => Sent - 1 - _lastArrived;

    /// <summary>How many have no outcome yet.</summary>
    public int Unanswered => Sent - _answered;

    /// <summary>The inputs that show what is usual. The warm-up must have recorded them.</summary>
    public IEnumerable<int> FirstRow => Enumerable.Range(_sample!.First, _sample.Count);

    public bool HasOutput => _lastArrived >= 0;

    /// <summary>How many have reached the main output.</summary>
    public int InMainOutput { get; private set; }

    /// <summary>By partition, the offset of the last input that Kafka acknowledged.</summary>
    public IReadOnlyDictionary<int, long> LastOffsets => new Dictionary<int, long>(_lastOffsets.ToArray());

    /// <summary>Why the last input that was not accepted wasn't; null if all were.</summary>
    public string? LastRefusal { get; set; }

    /// <summary>Why the output command failed when it last ran; null if it didn't.</summary>
    public string? CommandError { get; set; }

    public int NextNumber()
    {
        lock (_lock)
        {
            _accepted.Add(false);
            foreach (var seen in _seen.Values)
            {
                seen.Add(0);
            }

            return _accepted.Count - 1;
        }
    }

    public void Add(ServiceInput input)
    {
        Record(input);
        lock (_lock)
        {
            _accepted[input.Number] = input.Outcome == Outcome.Ok;
            _answered++;
            if (!_isWarm && input.Partition is { } index)
            {
                _inputPartitions[input.Number] = index;
            }
        }

        if (input is { Partition: { } partition, Offset: { } offset })
        {
            _lastOffsets[partition] = offset;
        }
    }

    /// <summary>Counts one more record of an input in a topic.</summary>
    public void AddRecord(string topic, int number, int partition)
    {
        lock (_lock)
        {
            if (!_isWarm && number < Sent)
            {
                _writes.Add((number, new(topic, partition)));
            }

            SetRecords(topic, number, _seen[topic].ElementAtOrDefault(number) + 1);
        }
    }

    /// <summary>Notes how often an output has an input now.</summary>
    public void SetRecords(string source, int number, int times)
    {
        lock (_lock)
        {
            if (number >= Sent)
            {
                return;
            }

            var before = _seen[source][number];
            _seen[source][number] = Math.Min(times, MaxRecords);
            _lastArrived = Math.Max(_lastArrived, number);
            InMainOutput += before == 0 && source == service.MainOutput ? 1 : 0;
            if (times > before && before < (_records?[source] ?? MaxRecords))
            {
                Record(new ServiceOutput(source, number) { At = recorder.Now, Times = times > 1 ? times : null });
            }
        }
    }

    /// <summary>From now on, an input needs as many records in each output as every input of the first row has there.</summary>
    /// <returns>Those numbers; null if all are one.</returns>
    public IReadOnlyDictionary<string, int>? LearnRecords()
    {
        lock (_lock)
        {
            _records = _seen.ToDictionary(output => output.Key, output => Fewest(output.Value.Slice(_sample!.First, _sample.Count)));
            return _records.Values.Max() > 1 ? _records : null;
        }

        static int Fewest(List<int> row) => row.Where(times => times > 0).DefaultIfEmpty(1).Min();
    }

    /// <summary>How many inputs that count were accepted, and how many of those have arrived.</summary>
    public (int Accepted, int Arrived) Count() => Count(..);

    /// <summary>Whether all of these inputs that count, and were accepted, have arrived.</summary>
    public bool HaveArrived(Range numbers) => Count(numbers) is var (accepted, arrived) && accepted == arrived;

    /// <summary>Finds so many inputs in a row that have arrived, some of them in the main output.</summary>
    /// <returns>The first of them; null if there is no such row yet.</returns>
    public int? FindRow(int from, int count)
    {
        lock (_lock)
        {
            var main = _seen[service.MainOutput];
            for (var (number, row) = (from, 0); number < Sent; number++)
            {
                row = _accepted[number] && HasArrived(number) ? row + 1 : 0;
                if (row >= count && main.FindIndex(number - count + 1, count, times => times > 0) >= 0)
                {
                    return number - count + 1;
                }
            }

            return null;
        }
    }

    /// <summary>Records a row. The inputs before the first one don't count.</summary>
    public void RecordRow(int first, int count)
    {
        var worked = new ServiceWorked(ids.Prefix, first, count) { At = recorder.Now };
        lock (_lock)
        {
            _sample ??= worked;
            _first = _sample.First;
        }

        Record(worked);
    }

    /// <summary>Ends the warm-up, so that no more routes are kept.</summary>
    /// <returns>For each output record so far, in order, where its input was read and where it was written.</returns>
    public IReadOnlyList<OutputRoute> TakeRoutes()
    {
        lock (_lock)
        {
            _isWarm = true;
            return [.. _writes.Select(write => new OutputRoute(SourceOf(write.Number), write.Partition))];
        }

        ServicePartition? SourceOf(int number) =>
            _inputPartitions.TryGetValue(number, out var index) ? new(service.Input.Topic!, index) : null;
    }

    /// <summary>Settles which outputs an input must reach. By now, even a slow one has the first row.</summary>
    public void Settle()
    {
        lock (_lock)
        {
            _rule = new OutputRule(service.Outputs, _sample!, (output, number) => _seen[output][number] > 0);
        }
    }

    private (int Accepted, int Arrived) Count(Range numbers)
    {
        lock (_lock)
        {
            var accepted = Enumerable.Range(0, Sent).Take(numbers).Where(number => number >= _first && _accepted[number]);
            return (accepted.Count(), accepted.Count(HasArrived));
        }
    }

    private bool HasArrived(int number) => _rule is null
        ? _seen.Keys.Any(output => IsComplete(output, number))
        : _rule.Arrival(output => IsComplete(output, number) ? TimeSpan.Zero : null) is not null;

    private bool IsComplete(string output, int number) => _seen[output][number] >= (_records?[output] ?? 1);
}

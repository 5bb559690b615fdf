using System.Collections.Concurrent;
using KafkaChaos.Histories;
using KafkaChaos.Model;

namespace KafkaChaos.Workloads;

/// <summary>Records the inputs and outputs of a service, and knows which are open, so that a run can wait for them.</summary>
internal sealed class ServiceLedger(TeamService service, InputIds ids, Recorder recorder)
{
    private readonly Dictionary<string, List<bool>> _seen =
        service.Outputs.ToDictionary(output => output, _ => new List<bool>());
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

    public InputIds Ids => ids;

    /// <summary>How many inputs were sent.</summary>
    public int Sent => _accepted.Count;

    /// <summary>How fast they are sent.</summary>
    public FeedPace Pace { get; set; } = new(0);

    /// <summary>How many were sent after the last one that has arrived.</summary>
    public int Backlog => Sent - 1 - _lastArrived;

    /// <summary>How many have no outcome yet.</summary>
    public int Unanswered => Sent - _answered;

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
                seen.Add(false);
            }

            return _accepted.Count - 1;
        }
    }

    public void Add(ServiceInput input)
    {
        recorder.Record(input);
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

    /// <param name="partition">Null for an output that is no topic.</param>
    public void AddOutput(string source, int number, int? partition)
    {
        lock (_lock)
        {
            if (number >= Sent || _seen[source][number])
            {
                return;
            }

            _seen[source][number] = true;
            _lastArrived = Math.Max(_lastArrived, number);
            InMainOutput += source == service.MainOutput ? 1 : 0;
            if (!_isWarm && partition is { } index)
            {
                _writes.Add((number, new(source, index)));
            }
        }

        recorder.Record(new ServiceOutput(source, number) { At = recorder.Now });
    }

    /// <summary>How many inputs that count were accepted, and how many of those have arrived.</summary>
    public (int Accepted, int Arrived) Count()
    {
        lock (_lock)
        {
            var accepted = Enumerable.Range(_first, Sent - _first).Where(number => _accepted[number]);
            return (accepted.Count(), accepted.Count(HasArrived));
        }
    }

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
                if (row >= count && main.IndexOf(true, number - count + 1, count) >= 0)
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

        recorder.Record(worked);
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
            _rule = new OutputRule(service.Outputs, _sample!, (output, number) => _seen[output][number]);
        }
    }

    private bool HasArrived(int number) => _rule is null
        ? _seen.Values.Any(seen => seen[number])
        : _rule.Arrival(output => _seen[output][number] ? TimeSpan.Zero : null) is not null;
}

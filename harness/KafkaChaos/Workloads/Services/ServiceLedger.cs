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
    private ServiceWorked? _sample;
    private OutputRule? _rule;
    private int _first;

    public InputIds Ids => ids;

    /// <summary>How many inputs were sent.</summary>
    public int Sent => _accepted.Count;

    /// <summary>By partition, the offset of the last input that Kafka acknowledged.</summary>
    public IReadOnlyDictionary<int, long> LastOffsets => new Dictionary<int, long>(_lastOffsets.ToArray());

    /// <summary>Why the last input that was not accepted wasn't; null if all were.</summary>
    public string? LastRefusal { get; set; }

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
        }

        if (input is { Partition: { } partition, Offset: { } offset })
        {
            _lastOffsets[partition] = offset;
        }
    }

    public void AddOutput(string source, int number)
    {
        lock (_lock)
        {
            if (number >= Sent || _seen[source][number])
            {
                return;
            }

            _seen[source][number] = true;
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

    /// <summary>Records that so many inputs in a row have arrived, and some in the main output, if they have.</summary>
    public bool RecordIfWorking(int from, int count)
    {
        lock (_lock)
        {
            var main = _seen[service.MainOutput];
            for (var (number, row) = (from, 0); number < Sent; number++)
            {
                row = _accepted[number] && HasArrived(number) ? row + 1 : 0;
                if (row >= count && main.IndexOf(true, number - count + 1, count) >= 0)
                {
                    var worked = new ServiceWorked(ids.Prefix, number - count + 1, count) { At = recorder.Now };
                    _sample ??= worked;
                    recorder.Record(worked);
                    return true;
                }
            }

            return false;
        }
    }

    /// <summary>Settles which inputs count, and which outputs they must reach. By now, even a slow one has the first.</summary>
    public void Settle()
    {
        lock (_lock)
        {
            (_first, _rule) =
                (_sample!.First, new OutputRule(service.Outputs, _sample, (output, number) => _seen[output][number]));
        }
    }

    private bool HasArrived(int number) => _rule is null
        ? _seen.Values.Any(seen => seen[number])
        : _rule.Arrival(output => _seen[output][number] ? TimeSpan.Zero : null) is not null;
}

using KafkaChaos.Histories;

namespace KafkaChaos.Nemeses;

/// <summary>Tells when a partition or the quorum first acknowledged a write after some time.</summary>
/// <remarks>That write may come before the line that names its leader is read, so recent writes are remembered.</remarks>
internal sealed class FirstWrites : IDisposable
{
    /// <summary>Stands for the quorum, in place of a topic and a partition.</summary>
    public static readonly (string Topic, int Partition) Quorum = ("", -1);

    // A load has up to hundreds of thousands of writes a second, of which only one in each such time is kept.
    private static readonly TimeSpan Resolution = TimeSpan.FromMilliseconds(10);

    private readonly Lock _lock = new();
    private readonly Dictionary<(string, int), List<TimeSpan>> _times = [];
    private readonly List<((string, int) Log, TimeSpan After, Action<TimeSpan> Tell)> _awaited = [];
    private readonly Recorder _recorder;

    public FirstWrites(Recorder recorder)
    {
        _recorder = recorder;
        recorder.Acknowledged += Add;
        recorder.Recorded += Add;
    }

    /// <summary>Gives the time of the first write, at once if it has come already.</summary>
    public void WhenFirst((string Topic, int Partition) log, TimeSpan after, Action<TimeSpan> tell)
    {
        lock (_lock)
        {
            _awaited.Add((log, after, tell));
            _times.GetValueOrDefault(log)?.ForEach(at => TellOf(log, at));
        }
    }

    public void Forget()
    {
        lock (_lock)
        {
            _times.Clear();
            _awaited.Clear();
        }
    }

    public void Dispose()
    {
        _recorder.Acknowledged -= Add;
        _recorder.Recorded -= Add;
    }

    private void Add(Acknowledgement record) => Add((record.Topic, record.Partition), record.At);

    private void Add(HistoryEvent recorded)
    {
        if (recorded is QuorumWrite { Outcome: Outcome.Ok })
        {
            Add(Quorum, recorded.At);
        }
    }

    private void Add((string, int) log, TimeSpan at)
    {
        lock (_lock)
        {
            var times = _times.GetValueOrDefault(log) ?? (_times[log] = []);
            if (times.Count == 0 || at - times[^1] > Resolution)
            {
                times.Add(at);
                TellOf(log, at);
            }
        }
    }

    private void TellOf((string, int) log, TimeSpan at)
    {
        foreach (var awaited in _awaited.FindAll(awaited => awaited.Log == log && awaited.After < at))
        {
            _awaited.Remove(awaited);
            awaited.Tell(at);
        }
    }
}

using System.Diagnostics;
using KafkaChaos.Model;

namespace KafkaChaos.Histories;

/// <summary>The one place where a run writes its history, and the one clock that it uses.</summary>
/// <remarks>
/// Events are given to the kernel within <see cref="FlushInterval"/>, as far as the machine gives the writing thread its turns and the disk
/// keeps up. Whatever ends this program loses what was recorded since, and may cut off the last line; a machine that crashes may lose more,
/// for nothing is synced.
/// </remarks>
internal sealed class Recorder : IAsyncDisposable
{
    private readonly Lock _lock = new();
    private readonly EventLog _events = new();
    private readonly ManualResetEventSlim _end = new();
    private readonly long _zero = Stopwatch.GetTimestamp();
    private readonly WallClock _wall;
    private readonly CancellationTokenSource _broken = new();
    private readonly TaskCompletionSource _written = new(TaskCreationOptions.RunContinuationsAsynchronously);
    private EventRedaction? _redaction;
    private TimeSpan _latest;
    private bool _ended;

    // When the next line says what the history contains; null where it does not begin as one.
    private TimeSpan? _contentsDue;

    /// <param name="path">Where the history goes.</param>
    /// <param name="mode">A run never writes over another's.</param>
    /// <exception cref="IOException">The file cannot be made.</exception>
    public Recorder(string path, FileMode mode = FileMode.CreateNew)
    {
        Utc = DateTimeOffset.UtcNow;
        _wall = new WallClock(Utc);
        var file = new FileStream(path, mode, FileAccess.Write, FileShare.Read, bufferSize: 0);

        // A thread of its own: in the pool its turns would wait behind whoever blocks that.
        new Thread(() => Write(file)) { Name = "recorder", IsBackground = true }.Start();
    }

    public static TimeSpan FlushInterval => TimeSpan.FromMilliseconds(100);

    // A gap is found between two lines that say what the history contains.
    private static TimeSpan ContentsInterval { get; } = TimeSpan.FromSeconds(1);

    // Between two turns of the writing thread where much is recorded: a long one would hold up the clients and the nodes of this machine.
    private static TimeSpan Brief { get; } = TimeSpan.FromMilliseconds(5);

    /// <summary>Wall-clock time at zero of the run's clock.</summary>
    public DateTimeOffset Utc { get; }

    /// <summary>Now, on the run's clock.</summary>
    public TimeSpan Now => Stopwatch.GetElapsedTime(_zero);

    /// <summary>Cancelled when the disk refuses the history: a run that cannot be recorded need not go on.</summary>
    public CancellationToken Broken => _broken.Token;

    /// <summary>Why the disk refused the history; null where it did not.</summary>
    public Exception? Failure { get; private set; }

    /// <summary>No event has them, and whoever stores other text of the run hides them, too.</summary>
    internal KnownSecrets Secrets { get; init; } = new();

    /// <summary>The run's producers. Some write their place here into their records, in place of their name.</summary>
    internal IReadOnlyList<string> NumberedProducers { get; private set; } = [];

    /// <summary>Called with every event but sends, on the caller's thread; must be quick.</summary>
    public event Action<HistoryEvent>? Recorded;

    /// <summary>Called with every record that was acknowledged, on the thread that recorded it; must be quick.</summary>
    internal event Action<Acknowledgement>? Acknowledged;

    /// <summary>A wall-clock time of this machine that is over, on the run's clock, as far as <see cref="CompareClocks"/> was called meanwhile.</summary>
    public TimeSpan OnClock(DateTimeOffset wall)
    {
        // Where the wall clock was set forward since the last look, it would lie ahead.
        var (placed, now) = (_wall.Place(wall), Now);
        return placed < now ? placed : now;
    }

    /// <summary>A time of another program of this machine, on the run's clock.</summary>
    /// <param name="monotonic">As <see cref="Stopwatch.GetTimestamp"/> gave it in this boot of the machine.</param>
    public TimeSpan OnClock(long monotonic) => Stopwatch.GetElapsedTime(_zero, monotonic);

    /// <summary>Looks at how the wall clock goes against the run's, by which other programs' times are placed.</summary>
    /// <returns>How far it was set back since the last look, by which times of then may be misplaced; zero where it was not.</returns>
    public TimeSpan CompareClocks() => _wall.Look(Now, DateTimeOffset.UtcNow, Now);

    /// <summary>Adds a producer session to <see cref="NumberedProducers"/>, and returns its place there.</summary>
    internal int NumberProducer(string session)
    {
        lock (_lock)
        {
            NumberedProducers = [.. NumberedProducers, session];
            return NumberedProducers.Count - 1;
        }
    }

    /// <summary>Adds an event. Of threads that come at once, one may have looked at the clock before another and be recorded behind it: its time is then the other's, at most the time that it waited.</summary>
    public void Record(HistoryEvent one)
    {
        if (one is SendOperation send)
        {
            Record(RecordOrigin.Of(send), RecordFields.Of(send));
            return;
        }

        one = (_redaction ??= new(Secrets)).Of(one);
        lock (_lock)
        {
            if (_ended)
            {
                return;
            }

            if (!HistoryRules.IsByWallClock(one))
            {
                one = one.At < _latest ? one with { At = _latest } : one;
                _latest = one.At;
            }

            if (one is RunStarted start)
            {
                (one, _contentsDue) = (HistoryFormat.Stamp(start), _latest + ContentsInterval);
            }

            _events.Add(one);
            if (_latest >= _contentsDue)
            {
                _events.AddContents(_latest, isLast: false);
                _contentsDue = _latest + ContentsInterval;
            }
        }

        Recorded?.Invoke(one);
    }

    /// <summary>Adds a send as <see cref="Record(HistoryEvent)"/> would, without an object of its own.</summary>
    /// <param name="of">Whose it is, and where it went.</param>
    /// <param name="send">Its times, and what it came to.</param>
    internal void Record(in RecordOrigin of, RecordFields send)
    {
        send.Error = send.Error is null ? null : Secrets.Hide(send.Error);
        lock (_lock)
        {
            if (_ended)
            {
                return;
            }

            send.At = _latest = send.At < _latest ? _latest : send.At;
            _events.Add(of, send);
        }

        if (send.Outcome == Outcome.Ok)
        {
            Acknowledged?.Invoke(new Acknowledgement(of.Producer!, of.Topic, of.Partition, send.Transaction, send.At)
            {
                Latency = send.At - send.Invoked,
            });
        }
    }

    /// <summary>A way through all events, and on as more come.</summary>
    internal EventFollower Follow() => new(_events, () =>
    {
        lock (_lock)
        {
            return _events.Extent;
        }
    });

    /// <summary>What was recorded until now.</summary>
    public History Snapshot()
    {
        lock (_lock)
        {
            return new History(_events);
        }
    }

    /// <summary>Waits until all that was recorded is on disk, and gives it.</summary>
    /// <exception cref="IOException">The disk refused it: what was recorded after that is lost.</exception>
    public async Task<History> CompleteAsync()
    {
        End();
        await _written.Task;
        return Snapshot();
    }

    public async ValueTask DisposeAsync()
    {
        End();
        await _written.Task.ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        _broken.Dispose();
        _end.Dispose();
    }

    private void Write(FileStream file)
    {
        try
        {
            using (file)
            {
                Drain(file);
            }

            _written.SetResult();
        }
        catch (Exception problem)
        {
            Failure = problem;
            _ = _broken.CancelAsync().ContinueWith(_ => _written.SetException(problem), TaskScheduler.Default);
        }
    }

    private void End()
    {
        lock (_lock)
        {
            if (!_ended && _contentsDue is not null)
            {
                _events.AddContents(_latest, isLast: true);
            }

            _ended = true;
        }

        _end.Set();
    }

    // One writer: what is on disk is a beginning of what was recorded, in that order. It makes the lines, too: of a packed record
    // far less has to go from the processor of who recorded it to that of the writer.
    private void Drain(FileStream file)
    {
        var lines = new LineWriter(_events);
        var blocks = 0;
        bool over;
        do
        {
            _end.Wait(blocks > 1 ? Brief : FlushInterval / 2);
            Extent extent;
            lock (_lock)
            {
                (extent, over) = (_events.Extent, _ended);
            }

            for (blocks = 0; lines.Next(extent) is { Length: > 0 } block; blocks++)
            {
                Write(file, block);
            }
        }
        while (!over);
    }

    private static void Write(FileStream file, ReadOnlySpan<byte> lines)
    {
        var whole = file.Position;
        try
        {
            file.Write(lines);
        }
        catch (IOException)
        {
            Cut(file, whole, lines);
            throw;
        }
    }

    // A full disk takes a part of a line, which nobody could read.
    private static void Cut(FileStream file, long whole, ReadOnlySpan<byte> lines)
    {
        try
        {
            var taken = (int)Math.Clamp(RandomAccess.GetLength(file.SafeFileHandle) - whole, 0, lines.Length);
            file.SetLength(whole + lines[..taken].LastIndexOf((byte)'\n') + 1);
        }
        // It stays as it is: what is told is why it could not be written.
        catch (Exception other) when (other is IOException or NotSupportedException or ArgumentException)
        {
        }
    }
}

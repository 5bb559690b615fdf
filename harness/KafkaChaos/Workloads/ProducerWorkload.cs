using System.Globalization;
using System.Runtime.CompilerServices;
using KafkaChaos.Histories;
using KafkaChaos.Model;

namespace KafkaChaos.Workloads;

/// <summary>One producer that writes to each of its partitions in turn, on an open-loop schedule or as fast as its client's queue has room; until its load begins, as its records come back.</summary>
/// <remarks>Where its client gives up for good it goes on with a new one, as an application that is restarted does: <c>orders</c>, then <c>orders.2</c>.</remarks>
internal sealed class ProducerWorkload : IProducerWorkload
{
    private readonly ProducerLoad _load;
    private readonly Recorder _recorder;
    private readonly RecordRoute _route;
    private readonly Schedule _schedule;
    private readonly Func<string, ProducerClient> _connect;

    // When its schedule is to begin anew, for the sending thread; null where it is not.
    private StrongBox<TimeSpan>? _begin;

    // The last writes; those before it gave up, and may have reports outstanding.
    private readonly List<ProducerClient> _clients = [];

    public ProducerWorkload(ClusterAccess access, Topology topology, ProducerLoad load, Recorder recorder)
    {
        (_load, _recorder) = (load, recorder);
        _route = new RecordRoute(load, topology);
        _connect = identity => new ProducerClient(access, _route, load, identity, recorder);
        _clients.Add(_connect(load.Name));
        _schedule = new Schedule(load.Rate, _route.Partitions.Count, recorder);
        recorder.Recorded += FollowRate;
    }

    /// <summary>Writes until <paramref name="stop"/>, on a thread of its own.</summary>
    public Task RunAsync(CancellationToken stop) => OwnThread.RunAsync(() => Run(stop));

    /// <summary>Its load begins: its schedule anew, with the record that was due next. See <see cref="ProducerClient.Begin"/>.</summary>
    /// <param name="at">When, on the run's clock.</param>
    public void Begin(TimeSpan at) => _begin = new(at);

    /// <summary>Waits for the outstanding outcomes; what has none by then is recorded as unknown.</summary>
    /// <param name="token">What has none when it is cancelled is unknown, too.</param>
    public Task FlushAsync(CancellationToken token) => Task.WhenAll(_clients.Select(client => OwnThread.RunAsync(() => client.Flush(token))));

    public void Dispose()
    {
        _recorder.Recorded -= FollowRate;
        foreach (var client in _clients)
        {
            client.Dispose();
        }
    }

    /// <summary>How long the start of a new client waits after so many that gave up: one that gives up at once would else be followed by thousands.</summary>
    internal static TimeSpan Pause(int clients) => TimeSpan.FromMilliseconds(Math.Min(10_000, 100 * Math.Pow(2, clients - 1)));

    private void FollowRate(HistoryEvent happened)
    {
        if (happened is RateChanged change && change.Producer == _load.Name)
        {
            _schedule.ChangeRate(change.Rate, change.At);
        }
    }

    private void Run(CancellationToken stop)
    {
        var begun = false;
        _schedule.Begin(_recorder.Now);
        while (_schedule.Wait(stop))
        {
            if (Interlocked.Exchange(ref _begin, null) is { } begin)
            {
                _schedule.Begin(begin.Value);
                _clients[^1].Begin();
                begun = true;
                continue;
            }

            if (_clients[^1].GaveUp)
            {
                if (stop.WaitHandle.WaitOne(Pause(_clients.Count)))
                {
                    return;
                }

                _clients.Add(_connect(string.Create(CultureInfo.InvariantCulture, $"{_load.Name}.{_clients.Count + 1}")));
                if (begun)
                {
                    _clients[^1].Begin();
                }
            }

            if (_clients[^1].TrySend(_schedule.Number, _schedule.Due, stop))
            {
                _schedule.Take();
            }
            else
            {
                _clients[^1].AwaitRoom(stop);
            }
        }
    }
}

using System.Collections.Concurrent;
using KafkaChaos.Histories;

namespace KafkaChaos.Tool;

/// <summary>Puts together what is seen of each broker from outside, and records when it left the cluster and when it was back: a stop and a start that somebody else did.</summary>
/// <remarks>A broker is there while it takes connections and the cluster counts on it. Right after a start either may change its mind, so only what lasts counts.</remarks>
internal sealed class RestartWatch(Topology topology, Recorder recorder)
{
    private static readonly TimeSpan Interval = TimeSpan.FromMilliseconds(100);

    private static readonly TimeSpan Lasts = TimeSpan.FromSeconds(1);

    private readonly ConcurrentQueue<HistoryEvent> _news = new();
    private readonly List<Sight> _all = [.. topology.Brokers.Select(broker => new Sight(broker))];
    private int _step;

    /// <summary>Whether a broker, by its id, may have a replica. One that has none may leave for good.</summary>
    public Func<int, bool> HasReplicas { get; init; } = _ => true;

    /// <summary>Names of the brokers that have left with replicas, and are not back.</summary>
    public IReadOnlyList<string> Away =>
        [.. _all.Where(one => one is { IsAway: true, IsDrained: false }).Select(one => one.Broker.Name)];

    /// <summary>Watches until cancelled.</summary>
    public async Task RunAsync(CancellationToken token)
    {
        recorder.Recorded += Take;
        using var timer = new PeriodicTimer(Interval);
        try
        {
            while (await timer.WaitForNextTickAsync(token))
            {
                Look(recorder.Now);
            }
        }
        catch (OperationCanceledException) when (token.IsCancellationRequested)
        {
        }
        finally
        {
            recorder.Recorded -= Take;
        }
    }

    // What is recorded here would come back here.
    private void Take(HistoryEvent one)
    {
        if (one is NodeProcess or BrokerRegistration)
        {
            _news.Enqueue(one);
        }
    }

    private void Look(TimeSpan now)
    {
        while (_news.TryDequeue(out var one))
        {
            switch (one)
            {
                case NodeProcess process:
                    _all.Find(sight => sight.Broker.Name == process.Node)?.Connect(process.Change == ProcessChange.Started, process.At, process.Detail);
                    break;
                case BrokerRegistration registration:
                    _all.Find(sight => sight.Broker.Id == registration.Broker)?.List(registration.Registered, registration.At);
                    break;
            }
        }

        foreach (var sight in _all)
        {
            if (!sight.IsAway && sight.Left(now - Lasts) is var (at, why))
            {
                Record(Fault.Stop, sight, at, why);
            }
            else if (sight.IsAway && sight.Back(now - Lasts) is { } since)
            {
                Record(Fault.Start, sight, since, "it accepts connections, and the cluster counts on it");
            }

            // Its replicas may also be moved after it has left, as when a dead broker is replaced.
            if (sight is { IsAway: true, IsDrained: false } && !HasReplicas(sight.Broker.Id))
            {
                sight.IsDrained = true;
                recorder.Record(new BrokerDrained(sight.Broker.Name) { At = recorder.Now });
            }
        }
    }

    private void Record(Fault fault, Sight sight, TimeSpan at, string why)
    {
        (sight.IsAway, sight.IsDrained) = (fault == Fault.Stop, false);
        var (name, now) = (sight.Broker.Name, recorder.Now);
        recorder.Record(new FaultRequested(_step, fault, [name], why, "somebody else") { At = now, Injector = Injector.Other });
        recorder.Record(new FaultApplied(_step, fault, name, at, now, at, why) { At = recorder.Now });
        _step++;
    }

    /// <summary>What is seen of one broker.</summary>
    private sealed class Sight(Node broker)
    {
        private (bool Is, TimeSpan Since) _connected = (true, TimeSpan.Zero);
        private (bool Is, TimeSpan Since) _listed = (true, TimeSpan.Zero);
        private string _refusal = "";

        public Node Broker => broker;

        public bool IsAway { get; set; }

        /// <summary>Whether it is away, and was seen to have no replica.</summary>
        public bool IsDrained { get; set; }

        public void Connect(bool isConnected, TimeSpan at, string detail) => (_connected, _refusal) = ((isConnected, at), detail);

        public void List(bool isListed, TimeSpan at) => _listed = _listed.Is == isListed ? _listed : (isListed, at);

        /// <summary>When it left, and how that was seen; null where it is there.</summary>
        /// <param name="latest">Since when at least the cluster doesn't count on it, where it still takes connections.</param>
        public (TimeSpan At, string Why)? Left(TimeSpan latest) =>
            !_connected.Is ? (_connected.Since, $"it {_refusal}")
            : !_listed.Is && _listed.Since <= latest ? (_listed.Since, "the cluster doesn't count on it")
            : null;

        /// <summary>When it was back; null where it isn't, or hasn't been for long enough.</summary>
        public TimeSpan? Back(TimeSpan latest)
        {
            var since = _connected.Since > _listed.Since ? _connected.Since : _listed.Since;
            return _connected.Is && _listed.Is && since <= latest ? since : null;
        }
    }
}

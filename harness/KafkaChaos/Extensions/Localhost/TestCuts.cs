using KafkaChaos.Clusters;
using KafkaChaos.Histories;

namespace KafkaChaos.Extensions.Localhost;

/// <summary>Cuts a test's connections, and records what each cut held back.</summary>
/// <param name="connections">Returns those that are open.</param>
/// <param name="recorder">Of the run.</param>
/// <param name="say">Takes a line of progress.</param>
internal sealed class TestCuts(Func<IReadOnlyList<SeparateConnection>> connections, Recorder recorder, Action<string> say)
{
    private readonly Lock _lock = new();
    private readonly Dictionary<int, Cut> _unrecorded = [];
    private Dictionary<int, int> _kafkaSocketsAtReset = [];
    private int _lastNumber;

    /// <summary>The cuts that hold, the oldest first.</summary>
    public IReadOnlyList<FaultSnapshot> Open
    {
        get
        {
            lock (_lock)
            {
                return [.. _unrecorded.Values.Where(cut => cut.Until is null).OrderBy(cut => cut.From).Select(Describe)];
            }
        }
    }

    /// <returns>The number of the cut, for <see cref="Heal"/>.</returns>
    public int Begin(int connection)
    {
        lock (_lock)
        {
            var cut = _unrecorded[++_lastNumber] = new(connections()[connection - 1], recorder.Now);
            foreach (var relay in cut.Connection.Relays)
            {
                relay.Begin(cut.Held);
            }

            say($"the test's connection {connection} is cut off");
            return _lastNumber;
        }
    }

    /// <summary>Ends a cut, unless it has ended. Others may still hold.</summary>
    public void Heal(int number)
    {
        lock (_lock)
        {
            if (_unrecorded.GetValueOrDefault(number) is not { Until: null } cut)
            {
                return;
            }

            foreach (var relay in cut.Connection.Relays)
            {
                relay.End(cut.Held);
            }

            cut.Until = recorder.Now;
            cut.AlsoCut = [.. connections().Where(other => other != cut.Connection && HasNewKafkaClients(other))];
            say($"a cut of the test's connection {cut.Connection.Number} is healed");
        }
    }

    /// <summary>Ends all cuts, and records them. Only now is it clear whether a client came to their connections.</summary>
    public void HealAndRecordAll()
    {
        lock (_lock)
        {
            foreach (var (number, cut) in _unrecorded.OrderBy(numbered => numbered.Key))
            {
                Heal(number);
                recorder.Record(EventOf(cut));
            }

            _unrecorded.Clear();
            _kafkaSocketsAtReset = connections().ToDictionary(open => open.Number, open => open.KafkaSockets);
        }
    }

    private bool HasNewKafkaClients(SeparateConnection connection) =>
        connection.KafkaSockets > _kafkaSocketsAtReset.GetValueOrDefault(connection.Number);

    private FaultSnapshot Describe(Cut cut) => new(0, "cut", $"connection {cut.Connection.Number}", [])
    {
        HeldBytes = cut.Held.Bytes,
        Length = recorder.Now - cut.From,
    };

    private ConnectionCut EventOf(Cut cut)
    {
        var (connection, held) = (cut.Connection, cut.Held);
        int[] others = [.. cut.AlsoCut.Select(other => other.Number)];
        return new(connection.Number, cut.From, cut.Until!.Value, connection.HadClient, held.Bytes, held.Sockets, others)
        {
            At = recorder.Now,
        };
    }

    private sealed record Cut(SeparateConnection Connection, TimeSpan From)
    {
        public HeldTraffic Held { get; } = new();

        /// <summary>Null while it holds.</summary>
        public TimeSpan? Until { get; set; }

        public IReadOnlyList<SeparateConnection> AlsoCut { get; set; } = [];
    }
}

using System.Globalization;
using KafkaChaos.Clusters;
using KafkaChaos.Histories;
using KafkaChaos.Model;

namespace KafkaChaos.Workloads;

/// <summary>Kafka's own Java client in some release: its VerifiableProducer, which prints a line for each record that has an outcome.</summary>
/// <remarks>Its records are numbered over all partitions, from 0. What has no line was perhaps sent.</remarks>
/// <param name="tools">Start it.</param>
/// <param name="access">To the brokers.</param>
/// <param name="topology">Has its topic.</param>
/// <param name="load">How it writes.</param>
/// <param name="place">Among <see cref="Recorder.NumberedProducers"/>.</param>
/// <param name="recorder">Gets every outcome.</param>
internal sealed class JavaProducer(IKafkaTools tools, ClusterAccess access, Topology topology, ProducerLoad load, int place, Recorder recorder) : IProducerWorkload
{
    private const string Configuration = "/tmp/producer.properties";

    private readonly TopicLayout _topic = topology.Topics.Single(topic => load.Writes(topic.Name));
    private readonly HashSet<long> _known = [];
    private readonly CancellationTokenSource _ended = new();
    private IKafkaTool? _tool;
    private Task _reading = Task.CompletedTask;

    // When its first record was due.
    private TimeSpan _began;

    // When its output ended by itself.
    private TimeSpan? _died;

    // How many records it says that it sent; null where its output was cut off.
    private long? _sent;
    private volatile bool _stopped;

    public async Task RunAsync(CancellationToken stop)
    {
        var settings = JavaSettings.Of(load);
        recorder.Record(new ClientStarted(load.Name, ClientKind.Producer, settings) { At = _began = recorder.Now });
        _tool = await tools.StartAsync(new(NodeKind.Kafka, load.Java!), load.Name, Arguments(), new Dictionary<string, string> { [Configuration] = JavaSettings.Text(settings) + JavaLogin.Text(access.Security) }, stop);
        _reading = ReadAsync(_tool);
        await Task.WhenAny(_reading, Task.Delay(Timeout.Infinite, stop));
        _stopped = stop.IsCancellationRequested;
    }

    // Its schedule never waits for answers, and goes on.
    public void Begin(TimeSpan at)
    {
    }

    public async Task FlushAsync(CancellationToken token)
    {
        if (_tool is null)
        {
            return;
        }

        await _tool.StopAsync(CancellationToken.None);
        using var limit = CancellationTokenSource.CreateLinkedTokenSource(token);
        limit.CancelAfter(JavaSettings.Patience(load));
        await Task.WhenAny(_reading, Task.Delay(Timeout.Infinite, limit.Token));
        await _ended.CancelAsync();
        await _reading;
        await _tool.DisposeAsync();
        var most = _sent ?? MostSent(_died ?? recorder.Now);
        for (var number = 0L; number < most; number++)
        {
            if (!_known.Contains(number))
            {
                Record(number, JavaKeys.PartitionOf(number % Keys, _topic.Partitions), null, _sent is null ? "its client's output was cut off" : "no delivery report by the end of the run");
            }
        }
    }

    public void Dispose() => _ended.Dispose();

    private int Keys { get; } = JavaKeys.Count(topology.Topics.Single(topic => load.Writes(topic.Name)).Partitions);

    private string[] Arguments() =>
    [
        "org.apache.kafka.tools.VerifiableProducer",
        "--bootstrap-server", access.Bootstrap,
        "--topic", _topic.Name,
        "--throughput", Text((long)Math.Ceiling(load.Rate)),
        "--acks", load.Acks switch { Acks.All => "-1", Acks.Leader => "1", _ => "0" },
        "--producer.config", Configuration,
        "--value-prefix", Text(place),
        "--repeating-keys", Text(Keys),
    ];

    private async Task ReadAsync(IKafkaTool tool)
    {
        try
        {
            while (await tool.ReadLineAsync(_ended.Token) is { } line)
            {
                if (VerifiableLine.Parse(line) is { } said)
                {
                    Add(said);
                }
            }
        }
        catch (OperationCanceledException)
        {
            return;
        }

        if (!_stopped)
        {
            _died = recorder.Now;
            var error = JavaErrors.Summarize(tool.ErrorOutput);
            var reason = error is null ? "the client's process ended" : $"the client's process ended: {error}";
            recorder.Record(new ProducerFailed(load.Name, ProducerFailure.Fatal, reason) { At = recorder.Now });
        }
    }

    private void Add(VerifiableLine said)
    {
        if (said.Name == VerifiableLine.Started)
        {
            _began = recorder.OnClock(DateTimeOffset.FromUnixTimeMilliseconds(said.Timestamp));
        }
        else if (said.Sent is { } sent)
        {
            _sent = sent;
        }
        else if (said.Number is { } number && _known.Add(number))
        {
            var offset = said.Offset >= 0 && load.Acks != Acks.None ? said.Offset : null;
            Record(number, said.Partition ?? JavaKeys.PartitionOf(number % Keys, _topic.Partitions), offset, offset is null ? said.Error ?? "acks=0: nothing is answered" : null);
        }
    }

    private void Record(long number, int partition, long? offset, string? error)
    {
        // The tool doesn't say when it sent a record: at the earliest when the one before it was due.
        var (at, due) = (recorder.Now, _began + TimeSpan.FromSeconds(Math.Max(0, number - 1) / Math.Ceiling(load.Rate)));
        var invoked = due < at ? due : at;
        recorder.Record(
            new RecordOrigin(null, load.Name, _topic.Name, partition),
            new RecordFields { Sequence = number, Scheduled = invoked, Invoked = invoked, Outcome = offset is null ? Outcome.Unknown : Outcome.Ok, Offset = offset, Error = error, At = at });
    }

    // Its schedule allows no more.
    private long MostSent(TimeSpan at) => Math.Max(_known.Count == 0 ? 0 : _known.Max() + 1, (long)Math.Ceiling((at - _began).TotalSeconds * Math.Ceiling(load.Rate)) + 1);

    private static string Text(long number) => number.ToString(CultureInfo.InvariantCulture);
}

using System.Collections.Concurrent;
using System.Globalization;
using Confluent.Kafka.Admin;
using KafkaChaos.Clusters;
using KafkaChaos.Histories;
using KafkaChaos.Model;
using KafkaChaos.Probing;

namespace KafkaChaos.Workloads;

/// <summary>The quorum probe of KRaft: alters a setting of a topic of its own at the controller that leads, which commits it by a majority before it answers.</summary>
/// <param name="cluster">Whose controllers.</param>
/// <param name="metadata">Reads what they committed.</param>
/// <param name="patience">How long that may take.</param>
/// <param name="interval">Between two writes.</param>
/// <param name="recorder">Gets every outcome.</param>
internal sealed class MetadataProbe(ICluster cluster, KRaftMetadata metadata, TimeSpan patience, TimeSpan interval, Recorder recorder) : IQuorumProbe
{
    internal const string Topic = OwnTopics.Probe;
    private const string Setting = "retention.ms";

    // Without a rate, this list throttles nothing. Its items are a partition and a broker, which need not exist.
    private const string ListSetting = "follower.replication.throttled.replicas";
    private const string ItemPrefix = "0:";

    // Kafka refuses a value of over 32,767 characters.
    private const long MaxListed = 4000;

    // Thirty years in milliseconds: nothing would be deleted by it.
    private const long Base = 1_000_000_000_000;

    private readonly MetadataWriter _writer =
        new([.. cluster.AllControllers.Select(node => node.ControllerEndpoint)], KRaftMetadata.Patience(cluster));

    private readonly ConcurrentQueue<long> _acknowledged = new();

    /// <summary>Whether each write also adds its number to a list, which a snapshot keeps whole.</summary>
    internal bool KeepsList { get; init; }

    public Task PrepareAsync(CancellationToken token) => new TopicSetup(cluster).CreateAsync(
        [new TopicSpecification { Name = Topic, NumPartitions = 1, ReplicationFactor = (short)Math.Min(3, cluster.Brokers.Count()) }]);

    /// <summary>Writes until <paramref name="stop"/>, each as soon as it is due and the one before has its outcome.</summary>
    public async Task RunAsync(CancellationToken stop)
    {
        // A second migration begins with an empty log, and counts anew.
        _acknowledged.Clear();
        using var timer = new PeriodicTimer(interval);
        try
        {
            // The first write is not put off, because a migration can be rolled back within one interval.
            for (var sequence = 0L; sequence == 0 || await timer.WaitForNextTickAsync(stop); sequence++)
            {
                var invoked = recorder.Now;
                // One that is stopped in the middle has an outcome, too.
                var refusal = await WriteAsync(sequence);
                recorder.Record(new QuorumWrite(sequence, invoked, refusal is null ? Outcome.Ok : Outcome.Unknown, null, refusal) { At = recorder.Now });
                if (refusal is null)
                {
                    _acknowledged.Enqueue(sequence);
                }
            }
        }
        catch (OperationCanceledException) when (stop.IsCancellationRequested)
        {
        }
    }

    /// <summary>Reads the setting off the log that the controllers committed; records nothing where none that leads answers in time.</summary>
    public async Task ReadAsync(CancellationToken token)
    {
        try
        {
            await Wait.UntilAsync("a controller that leads to tell what is committed", patience, async cancelled =>
            {
                var invoked = recorder.Now;
                var acknowledged = _acknowledged.ToHashSet();
                var image = await metadata.ImageAsync(cancelled);
                var value = image.Settings.GetValueOrDefault((Topic, Setting));
                var logged = (image.Values.GetValueOrDefault((Topic, Setting)) ?? []).Select(SequenceOf).ToList();
                var isFromSnapshot = image.FromSnapshot.Contains((Topic, Setting));
                if (KeepsList && acknowledged.All(sequence => sequence < MaxListed))
                {
                    (logged, isFromSnapshot) = (Listed(image), false);
                }

                recorder.Record(new QuorumRead(value is null ? null : SequenceOf(value), null)
                {
                    At = recorder.Now,
                    Invoked = invoked,
                    Missing = FindMissing(acknowledged, logged, isFromSnapshot),
                    FromSnapshot = isFromSnapshot ? true : null,
                });
                return new Look(true, value ?? "no value");
            }, token);
        }
        // The rest of the run is judged all the same, and this is in doubt.
        catch (WaitException)
        {
        }
    }

    public ValueTask DisposeAsync()
    {
        _writer.Dispose();
        return ValueTask.CompletedTask;
    }

    /// <summary>The acknowledged sequences that have to be among those of the log, and are not.</summary>
    internal static List<long> FindMissing(HashSet<long> acknowledged, List<long> logged, bool isFromSnapshot)
    {
        // A held-up request may be done late, so one value doesn't tell where a snapshot ends. Two in a row do.
        var inOrder =
            from pair in logged.Zip(logged.Skip(1))
            where pair.Second == pair.First + 1 && acknowledged.IsSupersetOf([pair.First, pair.Second])
            select pair.First;
        var first = isFromSnapshot ? inOrder.FirstOrDefault(long.MaxValue) : 0;
        return [.. acknowledged.Where(sequence => sequence >= first).Except(logged).Order()];
    }

    private static List<long> Listed(MetadataImage image)
    {
        var items = image.Settings.GetValueOrDefault((Topic, ListSetting))?.Split(',') ?? [];
        return [.. items.Select(item => long.Parse(item[ItemPrefix.Length..], CultureInfo.InvariantCulture))];
    }

    private Task<string?> WriteAsync(long sequence)
    {
        var value = (Base + sequence).ToString(CultureInfo.InvariantCulture);
        var item = string.Create(CultureInfo.InvariantCulture, $"{ItemPrefix}{sequence}");
        var isListed = KeepsList && sequence < MaxListed;
        return _writer.AlterAsync(Topic, Setting, value, isListed ? (ListSetting, item) : null, CancellationToken.None);
    }

    private static long SequenceOf(string value) => long.Parse(value, CultureInfo.InvariantCulture) - Base;
}

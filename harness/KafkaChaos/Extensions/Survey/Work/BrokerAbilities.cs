using System.Globalization;
using System.Text;
using KafkaChaos.Clusters;
using KafkaChaos.Model;

namespace KafkaChaos.Extensions.Survey;

/// <summary>What the brokers' images and the team's settings rule out, although no broker would say so.</summary>
internal sealed class BrokerAbilities(ICluster cluster)
{
    private const string Replicas = "transaction.state.log.replication.factor";
    private const string MinInSync = "transaction.state.log.min.isr";
    private const string LongestTransaction = "transaction.max.timeout.ms";
    private const string LargestRequest = "socket.request.max.bytes";

    // A broker without a codec's jar answers with an unknown error, or not at all.
    private static readonly (string Codec, string Jar)[] Codecs =
        [(RecordWork.Uncompressed, ""), ("gzip", ""), ("snappy", "snappy-java"), ("lz4", "lz4-java"), ("zstd", "zstd-jni")];

    private readonly EffectiveSettings _settings = new(cluster);
    private readonly Dictionary<string, string> _jars = [];

    /// <summary>Null if the brokers allow the round's transactions.</summary>
    public string? WhyNoTransactions => Values(Replicas, 3) switch
    {
        // Any broker may be the one that creates the topic.
        var replicas when replicas.Max() > cluster.Brokers.Count() || replicas.Min() < Values(MinInSync, 2).Max() =>
            $"the brokers can't meet {Replicas} and {MinInSync}",
        _ when Values(LongestTransaction, long.MaxValue).Min() < KafkaRound.TransactionTimeout.TotalMilliseconds =>
            $"{LongestTransaction} is below {Durations.Seconds(KafkaRound.TransactionTimeout)}",
        _ => null,
    };

    /// <summary>The clients' default, as far as the brokers allow it.</summary>
    public int SessionMilliseconds =>
        (int)Math.Max(
            Values("group.min.session.timeout.ms", 0).Max(),
            Values("group.max.session.timeout.ms", int.MaxValue).Append(45_000).Min());

    public bool KeepsOffsets => SampleRecords.KeepsOffsets(cluster, _settings);

    /// <summary>Finds the codecs of all images so far, and whether large records fit. It tells the clients of the rest.</summary>
    public async Task<List<string>> KindsOfRecordsAsync(IReadOnlyList<INode> running, params IReadOnlyList<WorkPart> clients)
    {
        foreach (var broker in running.Where(broker => !_jars.ContainsKey(broker.Software)))
        {
            _jars[broker.Software] = await ListJarsAsync(broker, clients[0].Token);
        }

        // A broker closes the connection of a larger request without an answer.
        var tooLarge = Values(LargestRequest, long.MaxValue).Min() < 1_000_000 ? $"{LargestRequest} is below 1 MB" : null;
        var kinds = Codecs.Select(codec => (Name: codec.Codec, Obstacle: WhoLacks(codec.Jar)))
            .Append((Name: RecordWork.LargeKey, Obstacle: tooLarge))
            .ToList();
        var skipped = from client in clients from kind in kinds where kind.Obstacle is not null select (client, kind);
        foreach (var (client, kind) in skipped)
        {
            (client with { Name = $"{kind.Name} records" }).Skip($"{kind.Name} records", kind.Obstacle!);
        }

        return [.. from kind in kinds where kind.Obstacle is null select kind.Name];
    }

    // The class path is a folder with a wildcard, or a file of Java's arguments.
    private static async Task<string> ListJarsAsync(INode broker, CancellationToken cancellationToken)
    {
        var path = broker.ClassPath[^1];
        using var output = new MemoryStream();
        string[] listing = path.StartsWith('@') ? ["cat", path[1..]] : ["ls", path.TrimEnd('*')];
        await broker.ExecuteAsync(listing, output, cancellationToken);
        return Encoding.UTF8.GetString(output.ToArray());
    }

    private string? WhoLacks(string jar) =>
        _jars.FirstOrDefault(image => !image.Value.Contains(jar, StringComparison.Ordinal)).Key is { } software
            ? $"the image of {software} lacks that codec"
            : null;

    private IEnumerable<long> Values(string name, long fallback) => cluster.Brokers.Select(broker =>
        (_settings.StatedFor(broker.Node, name) ?? cluster.KafkaSettings.GetValueOrDefault(name)) is { } value
            ? long.Parse(value, CultureInfo.InvariantCulture)
            : fallback);
}

using System.Globalization;
using System.Text;
using KafkaChaos.Clusters;

namespace KafkaChaos.Extensions.Survey;

/// <summary>What the brokers' images and the team's settings rule out, although no broker would say so.</summary>
internal sealed class BrokerAbilities(ICluster cluster)
{
    // A broker without a codec's jar answers with an unknown error, or not at all.
    private static readonly (string Codec, string Jar)[] Codecs =
        [(RecordWork.Uncompressed, ""), ("gzip", ""), ("snappy", "snappy-java"), ("lz4", "lz4-java"), ("zstd", "zstd-jni")];

    private readonly EffectiveSettings _settings = new(cluster);
    private readonly Dictionary<string, string> _jars = [];

    /// <summary>Whether there are enough brokers for the topic of transactions.</summary>
    public bool HasTransactions => cluster.Brokers.All(broker =>
        Number(broker, "transaction.state.log.replication.factor") is var replicas
        && replicas <= cluster.Brokers.Count()
        && replicas >= Number(broker, "transaction.state.log.min.isr"));

    public bool KeepsOffsets => SampleRecords.KeepsOffsets(cluster, _settings);

    /// <summary>Finds the codecs of all images so far, and tells the clients of the others.</summary>
    public async Task<List<string>> CodecsAsync(IReadOnlyList<INode> running, params IReadOnlyList<WorkPart> clients)
    {
        foreach (var broker in running.Where(broker => !_jars.ContainsKey(broker.Software)))
        {
            _jars[broker.Software] = await ListJarsAsync(broker, clients[0].Token);
        }

        List<string> usable = [];
        foreach (var (codec, jar) in Codecs)
        {
            var lacking = _jars.FirstOrDefault(image => !image.Value.Contains(jar, StringComparison.Ordinal)).Key;
            usable.AddRange(lacking is null ? [codec] : []);
            foreach (var client in lacking is null ? [] : clients)
            {
                (client with { Name = $"{codec} records" }).Skip($"{codec} records", $"the image of {lacking} lacks that codec");
            }
        }

        return usable;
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

    private int Number(INode broker, string name) =>
        int.Parse(_settings.StatedFor(broker.Node, name) ?? cluster.KafkaSettings[name], CultureInfo.InvariantCulture);
}

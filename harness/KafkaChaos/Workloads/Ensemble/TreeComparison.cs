using KafkaChaos.Clusters;
using KafkaChaos.Histories;
using Trees = System.Collections.Generic.Dictionary<
    string, System.Collections.Generic.IReadOnlyDictionary<string, KafkaChaos.Workloads.ZnodeCopy>>;

namespace KafkaChaos.Workloads;

/// <summary>Compares the trees of ZooKeeper servers while Kafka may still write to them.</summary>
/// <remarks>
/// The servers are read at different moments, so a znode that differs is only a suspect, and is read again in rounds.
/// If one server's copy stays the same through three rounds, the true znode did not change in that time. Every other
/// server must then show the same copy in the middle round.
/// </remarks>
/// <param name="servers">Those that serve.</param>
/// <param name="pause">Between two rounds, in which a leader applies what its followers have applied already.</param>
internal sealed class TreeComparison(IReadOnlyList<IServerZnodes> servers, TimeSpan pause)
{
    private const int MaxRounds = 10;
    private const int MaxExamples = 32;

    private readonly Dictionary<string, string> _errors = [];

    /// <param name="created">Znodes that were acknowledged, and that nobody deletes.</param>
    /// <param name="began">Now, on the run's clock.</param>
    /// <param name="token">Ends the reading.</param>
    /// <returns>The result, with <paramref name="began"/> as its time.</returns>
    public async Task<ZnodesCompared> RunAsync(IReadOnlyList<string> created, TimeSpan began, CancellationToken token)
    {
        var whole = await ReadAsync(null, token);
        var suspects = whole.Values.SelectMany(tree => tree.Keys).Distinct().Where(path => !Agree(whole, path)).ToList();
        var differences = new List<ZnodeDifference>();
        List<Trees> rounds = [whole];
        while (suspects.Count > 0 && rounds.Count < MaxRounds)
        {
            await Task.Delay(pause, token);
            rounds.Add(await ReadAsync(suspects, token));
            suspects.RemoveAll(path => Agree(rounds[^1], path));
            if (rounds is [.., var first, var middle, var last])
            {
                var certain = suspects.Where(path => Differs(first, middle, last, path)).ToHashSet();
                differences.AddRange(certain.Select(path => DifferenceOf(last, path)));
                suspects.RemoveAll(certain.Contains);
            }
        }

        // A server that was not read may have what the others lack.
        var lost = created.Where(
            path => _errors.Count == 0 && whole.Count > 0 && !whole.Values.Any(tree => tree.ContainsKey(path)));
        var examples = differences.OrderBy(difference => difference.Path, StringComparer.Ordinal).Take(MaxExamples)
            .Select(difference => difference with { Acknowledged = WasAcknowledged(difference.Path, created) });
        return new(
            began, [.. servers.Select(TreeOf)], differences.Count, [.. examples], suspects.Count, created.Count, [.. lost])
        {
            At = began,
        };

        ServerTree TreeOf(IServerZnodes server) => _errors.TryGetValue(server.Node, out var error)
            ? new(server.Node, Serves: true, null, error)
            : new(server.Node, Serves: true, whole[server.Node].Count, null);
    }

    // Whoever lists the acknowledged children of a znode is the only one that creates any.
    private static bool? WasAcknowledged(string path, IReadOnlyList<string> created)
    {
        var parent = ParentOf(path);
        return created.Any(other => ParentOf(other) == parent) ? created.Contains(path) : null;

        static string ParentOf(string child) => child[..child.LastIndexOf('/')];
    }

    private static bool Agree(Trees round, string path) =>
        round.Values.Select(tree => tree.GetValueOrDefault(path)).Distinct().Count() <= 1;

    private static bool Differs(Trees first, Trees middle, Trees last, string path)
    {
        var readings = last.Keys
            .Select(node => Array.ConvertAll([first, middle, last], round => round[node].GetValueOrDefault(path)))
            .ToList();
        return readings.Where(copies => copies.Distinct().Count() == 1)
            .Any(steady => readings.Exists(other => Contradicts(other, steady[0])));

        // A znode that is absent three times may have come and gone in between, unless another server had it throughout.
        static bool Contradicts(ZnodeCopy?[] other, ZnodeCopy? steady) =>
            other[1] != steady && (steady is not null || other.DistinctBy(copy => copy?.Created).Count() == 1);
    }

    private static ZnodeDifference DifferenceOf(Trees round, string path) => new(
        path,
        round.Where(server => server.Value.ContainsKey(path))
            .ToDictionary(server => server.Key, server => server.Value[path].State))
    {
        Czxid = round.Values.Max(tree => tree.GetValueOrDefault(path)?.Created),
        Mzxid = round.Values.Max(tree => tree.GetValueOrDefault(path)?.Modified),
    };

    private async Task<Trees> ReadAsync(IReadOnlyList<string>? paths, CancellationToken token)
    {
        var reads = servers.Where(server => !_errors.ContainsKey(server.Node))
            .Select(server => (server.Node, Reading: server.ReadAsync(paths, token)))
            .ToList();
        var round = new Trees();
        foreach (var (node, reading) in reads)
        {
            try
            {
                round[node] = await reading;
            }
            catch (WaitException unanswered)
            {
                _errors[node] = unanswered.Message;
            }
        }

        return round;
    }
}

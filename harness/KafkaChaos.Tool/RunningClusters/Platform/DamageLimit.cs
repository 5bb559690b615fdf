using System.Globalization;

namespace KafkaChaos.Tool;

/// <summary>What clients are told of a cluster.</summary>
/// <param name="Brokers">Ids of those that it counts on.</param>
/// <param name="Partitions">Of every topic that the login may see.</param>
internal sealed record ClientView(IReadOnlySet<int> Brokers, IReadOnlyList<PartitionView> Partitions);

/// <summary>A partition, as clients are told of it.</summary>
internal sealed record PartitionView(string Topic, int Partition, IReadOnlyList<int> Replicas, bool HasLeader);

/// <summary>Decides whether a cluster is worse off than the nodes explain that were broken. What only lasts as long as an election does isn't.</summary>
/// <param name="brokers">Ids of those that the cluster has.</param>
/// <param name="patience">How long the cluster may take to get over the loss of nodes.</param>
internal sealed class DamageLimit(IReadOnlyCollection<int> brokers, TimeSpan patience)
{
    private const int MostTold = 3;

    private Dictionary<string, TimeSpan> _since = [];

    /// <param name="now">When it was looked, on any clock that goes on.</param>
    /// <param name="told">Null where no broker answered.</param>
    /// <param name="broken">Ids of the brokers that are broken on purpose.</param>
    /// <returns>What is worse, in words; null where nothing is.</returns>
    public string? Look(TimeSpan now, ClientView? told, IReadOnlySet<int> broken)
    {
        var wrong = told is null ? ["no broker answers"] : Wrong(told, broken).ToList();
        _since = wrong.ToDictionary(one => one, one => _since.GetValueOrDefault(one, now));
        var lasting = _since.Where(one => now - one.Value > patience).Select(one => one.Key).ToList();
        return lasting.Count == 0 ? null : string.Create(CultureInfo.InvariantCulture, $"{string.Join("; ", lasting.Take(MostTold))}{(lasting.Count > MostTold ? $"; and {lasting.Count - MostTold} more" : "")}, for more than {Durations.WholeSeconds(patience)}");
    }

    private IEnumerable<string> Wrong(ClientView told, IReadOnlySet<int> broken)
    {
        foreach (var broker in brokers.Where(broker => !told.Brokers.Contains(broker) && !broken.Contains(broker)))
        {
            yield return string.Create(CultureInfo.InvariantCulture, $"broker {broker} is away, though nothing was done to it or it was healed");
        }

        foreach (var partition in told.Partitions.Where(partition => !partition.HasLeader && !partition.Replicas.All(broken.Contains)))
        {
            yield return string.Create(CultureInfo.InvariantCulture, $"{partition.Topic}/{partition.Partition} has no leader, though one of its brokers is up");
        }
    }
}

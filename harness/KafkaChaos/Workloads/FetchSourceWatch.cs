using System.Text.Json;
using KafkaChaos.Histories;

namespace KafkaChaos.Workloads;

/// <summary>Records from which followers a consumer fetches. librdkafka tells that only in its statistics.</summary>
internal sealed class FetchSourceWatch(string consumer, Recorder recorder)
{
    public const int IntervalMs = 250;

    private readonly Dictionary<(string Topic, int Partition), int?> _followers = [];

    public void Add(string statistics)
    {
        using var document = JsonDocument.Parse(statistics);
        foreach (var topic in document.RootElement.GetProperty("topics").EnumerateObject())
        {
            foreach (var partition in topic.Value.GetProperty("partitions").EnumerateObject())
            {
                Add(topic.Name, partition.Value);
            }
        }
    }

    private void Add(string topic, JsonElement partition)
    {
        var (number, broker) = (partition.GetProperty("partition").GetInt32(), partition.GetProperty("broker").GetInt32());
        var isAssigned = partition.GetProperty("desired").GetBoolean();
        int? follower = isAssigned && broker >= 0 && broker != partition.GetProperty("leader").GetInt32() ? broker : null;
        if (_followers.GetValueOrDefault((topic, number)) != follower)
        {
            _followers[(topic, number)] = follower;
            recorder.Record(new FetchSourceChanged(consumer, topic, number, follower) { At = recorder.Now });
        }
    }
}

using System.Globalization;
using System.Text.RegularExpressions;
using KafkaChaos.Clusters;
using KafkaChaos.Histories;
using KafkaChaos.Model;

namespace KafkaChaos.Observing;

/// <summary>Finds in a broker's log how long it loaded its partitions at each start, and what it recovered.</summary>
internal sealed class LogLoading(string node, Topology topology, Func<DateTimeOffset, TimeSpan> onClock)
{
    private readonly HashSet<string> _prefilled =
        [.. topology.Topics.Where(topic => topic.PrefillBytes > 0).Select(topic => topic.Name)];

    private readonly Dictionary<string, long> _recoveredFrom = [];
    private readonly List<LoadedLog> _logs = [];
    private StampedLine? _first;

    /// <summary>Empty unless a topic is prefilled: nearly empty logs load at once.</summary>
    public List<LogsLoaded> All { get; } = [];

    /// <param name="line">As stored: Docker's time stamp, a space, and the line.</param>
    public void Add(string line)
    {
        if (_prefilled.Count > 0 && Beginning.IsMatch(line))
        {
            _first = StampedLine.Read(line);
            _recoveredFrom.Clear();
            _logs.Clear();
        }
        else if (_first is not null && End.IsMatch(line) && StampedLine.Read(line) is { } last)
        {
            All.Add(new(node, onClock(_first.At), _recoveredFrom.Count > 0, [.. _logs]) { At = onClock(last.At) });
            _first = null;
        }
        else if (_first is not null)
        {
            AddOfPartition(line);
        }
    }

    private void AddOfPartition(string line)
    {
        if (Recovering.Match(line) is { Success: true } segment)
        {
            _recoveredFrom.TryAdd(segment.Groups[1].Value, Number(segment.Groups[2]));
        }
        else if (Completed.Match(line) is { Success: true } log && _prefilled.Contains(log.Groups[1].Value))
        {
            var (topic, partition, end) = (log.Groups[1].Value, (int)Number(log.Groups[2]), Number(log.Groups[3]));
            _logs.Add(new(topic, partition, _recoveredFrom.GetValueOrDefault($"{topic}-{partition}", end), end));
        }
    }

    private static long Number(Group digits) => long.Parse(digits.ValueSpan, CultureInfo.InvariantCulture);

    private static Regex Beginning => field ??= new("Loading logs from log dirs");

    private static Regex Recovering => field ??= new(
        @"partition=([^,]+), dir=.*Recovering unflushed segment ([0-9]{1,18})");

    private static Regex Completed => field ??= new(
        @"Completed load of Log\(.* topic=([^,]+), partition=([0-9]{1,9}),.* logEndOffset=([0-9]{1,18})");

    private static Regex End => field ??= new(@"Loaded [0-9]+ logs in ");
}

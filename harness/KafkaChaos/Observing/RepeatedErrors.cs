using System.Text.RegularExpressions;
using KafkaChaos.Clusters;
using KafkaChaos.Histories;
using KafkaChaos.Model;

namespace KafkaChaos.Observing;

/// <summary>Finds what a node kept complaining about since the first fault, and had never logged before.</summary>
/// <remarks>It knows no message. An entry counts if it is a warning or an error, or names an exception or an error code.</remarks>
/// <param name="node">Whose log is read.</param>
/// <param name="firstFault">Null if the run had none.</param>
/// <param name="topology">Has the secrets to leave out.</param>
/// <param name="onClock">Converts Docker's time stamps to the run's clock.</param>
internal sealed class RepeatedErrors(
    string node, TimeSpan? firstFault, Topology topology, Func<DateTimeOffset, TimeSpan> onClock)
{
    public const int MaxEvents = 12;

    private const int MinCount = 3;
    private const int MaxPatterns = 5000;

    // Messages begin with what happened, and go on with lists of partitions.
    private const int PatternLength = 80;

    // Kafka's longest backoff between two attempts to connect is about this long.
    private static readonly TimeSpan MaxPause = TimeSpan.FromSeconds(12);

    private readonly HashSet<string> _usual = [];
    private readonly Dictionary<string, RepeatedError> _running = [];
    private readonly List<RepeatedError> _ended = [];

    // An entry is complete only when the next one begins, because its exception follows it.
    private Entry? _entry;

    /// <param name="line">As stored: Docker's time stamp, a space, and the line.</param>
    public void Add(string line)
    {
        var text = line.AsSpan(line.IndexOf(' ', StringComparison.Ordinal) + 1);
        if (text.StartsWith('['))
        {
            Count(_entry);
            _entry = firstFault is not null && Complaint.IsMatch(text) ? Read(line) : null;
        }
        else if (_entry is not null && !text.StartsWith('\t') && ExitError.ExceptionIn(text.ToString()) is { } thrown)
        {
            _entry = _entry with { Text = thrown };
        }
    }

    /// <summary>Ends the log, and returns the errors that came most often.</summary>
    public IEnumerable<RepeatedError> Complete()
    {
        Count(_entry);
        _entry = null;
        return _ended.Concat(_running.Values)
            .Where(error => error.Count >= MinCount)
            .OrderByDescending(error => error.Name is not null)
            .ThenByDescending(error => error.Count)
            .Take(MaxEvents)
            .Select(error => error with { Text = ExitError.Excerpt(error.Text, topology) });
    }

    private Entry? Read(string line) =>
        StampedLine.Read(line) is { } stamped && Message.Match(stamped.Text) is { Success: true } entry
            ? new(onClock(stamped.At), entry.Groups["message"].Value)
            : null;

    private void Count(Entry? entry)
    {
        if (entry is null || _usual.Count + _running.Count >= MaxPatterns)
        {
            return;
        }

        var name = ErrorName.Match(entry.Text) is { Success: true } named ? named.Groups["name"].Value : null;
        var words = Varying.Replace(entry.Text, "#");
        var pattern = $"{name} {words[..Math.Min(words.Length, PatternLength)]}";
        if (entry.At < firstFault || _usual.Contains(pattern))
        {
            _usual.Add(pattern);
            return;
        }

        if (_running.GetValueOrDefault(pattern) is { } running && entry.At - running.Until <= MaxPause)
        {
            _running[pattern] = running with { Count = running.Count + 1, Until = entry.At };
            return;
        }

        if (_running.Remove(pattern, out var ended) && ended.Count >= MinCount)
        {
            _ended.Add(ended);
        }

        _running[pattern] = new(node, entry.Text, 1, entry.At) { At = entry.At, Name = name };
    }

    private static Regex Complaint => field ??= new(
        @"^\[[^\]]*\] (WARN|ERROR|FATAL) |[a-z]Exception\b|[eE]rror:? [A-Z]+_[A-Z]");

    // By the pattern that every node is given (LogConfiguration). Brackets before the message name a thread or a component.
    private static Regex Message => field ??= new(
        @"^\[[^\]]*\] [A-Z]+ (\[(?:[^\[\]]|\[[^\]]*\])*\]:? )+(?<message>.+?)( \([\w.$]+\))?\s*$");

    private static Regex ErrorName => field ??= new(
        @"\b(?<name>[A-Z]\w*[a-zO](Exception|Error))\b|([eE]rror:?|Received) (?<name>[A-Z]+(_[A-Z]+)+)\b");

    // Ids, addresses, offsets and the names of nodes and partitions all have a digit.
    private static Regex Varying => field ??= new(@"(?<!\S)[^\s\d]*\d\S*");

    private sealed record Entry(TimeSpan At, string Text);
}

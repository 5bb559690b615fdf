using System.Globalization;
using System.Text;
using System.Text.RegularExpressions;
using KafkaChaos.Clusters;

namespace KafkaChaos.Observing;

/// <summary>Counts the warnings and errors of the nodes' logs: what they say, and whether they came before, during or after the faults.</summary>
/// <param name="began">The first fault; null where there was none.</param>
/// <param name="ended">The end of the last undo; null where there was none.</param>
/// <param name="onClock">Puts the time of a line on the run's clock.</param>
internal sealed class LogSummary(TimeSpan? began, TimeSpan? ended, Func<DateTimeOffset, TimeSpan> onClock)
{
    /// <summary>The name of its file, beside the logs.</summary>
    public const string FileName = "summary.txt";

    private const int LongestMessage = 160;

    // Every cluster says these, also one that nobody broke.
    private static readonly string[] Harmless =
    [
        "maxCnxns is not configured", "Close of session", "Interrupting SendWorker thread", "Interrupted while waiting for message on queue", "Send worker leaving thread",
        "No meta.properties file under dir", "Either no config or no quorum defined in config",
    ];

    // By what a message says without its numbers; the first one is shown.
    private readonly Dictionary<(string Level, string Logger, string Pattern), (string Message, int[] Counts, SortedSet<string> Nodes)> _all = [];

    /// <param name="node">Whose.</param>
    /// <param name="line">As the engine keeps it.</param>
    public void Add(string node, string line)
    {
        if (!line.Contains("] WARN [", StringComparison.Ordinal) && !line.Contains("] ERROR [", StringComparison.Ordinal) && !line.Contains("] FATAL [", StringComparison.Ordinal))
        {
            return;
        }

        if (StampedLine.Read(line) is { } stamped && Trouble.Match(stamped.Text) is { Success: true } trouble)
        {
            var (message, logger) = (trouble.Groups["message"].Value, trouble.Groups["logger"].Value);
            var key = (trouble.Groups["level"].Value, logger, Number.Replace(message, "0"));
            if (!_all.TryGetValue(key, out var one))
            {
                _all[key] = one = (message, new int[3], []);
            }

            var at = onClock(stamped.At);
            one.Counts[began is null || at < began ? 0 : ended is null || at <= ended ? 1 : 2]++;
            one.Nodes.Add(node);
        }
    }

    public override string ToString()
    {
        var text = new StringBuilder("Warnings and errors of all nodes: how many came before the first fault, from then to the end of the last undo, and later.\n");
        foreach (var part in _all.ToLookup(one => Harmless.Any(words => one.Value.Message.Contains(words, StringComparison.Ordinal))).OrderBy(part => part.Key))
        {
            text.Append(part.Key ? "\nEvery cluster says these, also without a fault:\n" : "").Append("\n before  during   after\n");
            foreach (var ((level, logger, _), (message, counts, nodes)) in part.OrderBy(one => one.Key.Level).ThenByDescending(one => one.Value.Counts.Sum()))
            {
                var shown = message.Length > LongestMessage ? message[..LongestMessage] + "..." : message;
                text.Append(CultureInfo.InvariantCulture, $"{counts[0],7} {counts[1],7} {counts[2],7}  {level} {logger} ({string.Join(", ", nodes)})\n{"",25} {shown}\n");
            }
        }

        return (_all.Count > 0 ? text : text.Append("\nThere were none.\n")).ToString();
    }

    // By the pattern that every node is given (LogConfiguration).
    private static Regex Trouble => field ??= new(
        @"^\[[^\]]*\] (?<level>WARN|ERROR|FATAL) \[(?:[^\[\]]|\[[^\]]*\])*\] (?<message>.*) \((?<logger>[\w.$]+)\)\s*\z",
        RegexOptions.CultureInvariant);

    private static Regex Number => field ??= new(@"0x[0-9a-f]+|\d+", RegexOptions.CultureInvariant);
}

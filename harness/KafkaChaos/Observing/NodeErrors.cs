using System.Text.RegularExpressions;
using KafkaChaos.Clusters;
using KafkaChaos.Histories;

namespace KafkaChaos.Observing;

/// <summary>Finds the grave errors in a node's log. The level doesn't tell them: any failover logs errors.</summary>
/// <param name="node">Whose log is read.</param>
/// <param name="onClock">Converts Docker's time stamps to the run's clock.</param>
internal sealed class NodeErrors(string node, Func<DateTimeOffset, TimeSpan> onClock)
{
    public const int MaxLines = 200;

    private const int MaxLength = 400;

    private readonly List<LogLine> _errors = [];

    // A message such as "Uncaught exception" leaves the error's name to the next line.
    private StampedLine? _message;

    /// <param name="line">As stored: Docker's time stamp, a space, and the line.</param>
    public void Add(string line)
    {
        if (_message is { } message)
        {
            _message = null;
            Keep(StampedLine.Read(line) is { } next && Thrown.IsMatch(next.Text) ? next : message);
        }

        if (Exhaustion.IsMatch(line))
        {
            Keep(StampedLine.Read(line));
        }
        else if (GraveMessage.IsMatch(line))
        {
            _message = StampedLine.Read(line);
        }
    }

    /// <summary>Ends the log. Too many errors are thinned out, so that late ones and lone ones still show.</summary>
    public IReadOnlyList<LogLine> Complete()
    {
        Keep(_message);
        var kept = _errors;
        for (var gap = TimeSpan.FromSeconds(2); kept.Count > MaxLines; gap *= 2)
        {
            kept = [];
            foreach (var error in _errors)
            {
                AddIfApart(kept, error, gap);
            }
        }

        return kept;
    }

    private void Keep(StampedLine? line)
    {
        // A broker that meets its old registration calls that fatal. It follows any quick restart, and has its own sign.
        if (line is null || line.Text.Contains("NodeExists", StringComparison.Ordinal))
        {
            return;
        }

        var text = line.Text[..Math.Min(line.Text.Length, MaxLength)];
        AddIfApart(_errors, new(node, LogSign.NodeError, text) { At = onClock(line.At) }, TimeSpan.FromSeconds(1));
    }

    private static void AddIfApart(List<LogLine> errors, LogLine error, TimeSpan gap)
    {
        if (errors.Count == 0 || error.At - errors[^1].At >= gap)
        {
            errors.Add(error);
        }
    }

    private static Regex Exhaustion => field ??= new(
        @"java\.lang\.(OutOfMemory|StackOverflow)Error|No space left on device|Too many open files");

    private static Regex GraveMessage => field ??= new(
        @"\] FATAL \[|Fatal error during|due to fatal exception|Encountered fatal fault"
        + "|Stopping serving logs in dir|Shutdown broker because"
        + "|Severe unrecoverable error|exiting abnormally|Unable to load database on disk"
        + @"|Uncaught exception in thread|Exception in thread ""|\]: Error due to \(|Thread Thread\[.* died");

    private static Regex Thrown => field ??= new(@"^([a-z]\w*\.)+[\w$]*(Exception|Error)\b");
}

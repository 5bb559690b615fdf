using KafkaChaos.Clusters;
using KafkaChaos.Histories;
using KafkaChaos.Model;

namespace KafkaChaos.Observing;

/// <summary>Finds, for each exit of a node that no signal caused, the error that its process logged.</summary>
/// <param name="node">Whose log is read.</param>
/// <param name="history">Has the node's exits.</param>
/// <param name="topology">Has the secrets to leave out.</param>
/// <param name="onClock">Converts Docker's time stamps to the run's clock.</param>
internal sealed class LastErrors(string node, History history, Topology topology, Func<DateTimeOffset, TimeSpan> onClock)
{
    // A broker logs some hundred lines while it shuts down after an error.
    private const int MaxLines = 2000;

    private const long FirstCodeOfSignals = 128;

    private readonly List<NodeProcess> _exits =
        [.. history.Of<NodeProcess>().Where(process => process.Node == node && process.Change == ProcessChange.Exited)];

    private readonly Dictionary<NodeProcess, Queue<string>> _lastLines = [];

    public IEnumerable<LogLine> Lines =>
        from last in _lastLines
        let error = ExitError.In([.. last.Value], topology)
        where error is not null
        select new LogLine(node, LogSign.ExitError, error) { At = last.Key.At };

    /// <param name="line">As stored: Docker's time stamp, a space, and the line.</param>
    public void Add(string line)
    {
        if (!_exits.Exists(IsOwn) || StampedLine.Read(line) is not var (stamp, text))
        {
            return;
        }

        var at = onClock(stamp);
        if (_exits.Find(exit => exit.At >= at) is not { } next || !IsOwn(next) || next.At - at > ExitClassifier.LogWindow)
        {
            return;
        }

        _lastLines.TryAdd(next, []);
        var lines = _lastLines[next];
        lines.Enqueue(text);
        if (lines.Count > MaxLines)
        {
            lines.Dequeue();
        }
    }

    private static bool IsOwn(NodeProcess exit) => exit.ExitCode < FirstCodeOfSignals;
}

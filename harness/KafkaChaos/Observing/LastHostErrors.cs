using KafkaChaos.Clusters;
using KafkaChaos.Histories;

namespace KafkaChaos.Observing;

/// <summary>
/// Finds, for each exit of a node, the last log line that blames the host. A full disk makes thousands of such lines,
/// so the history gets no others.
/// </summary>
/// <param name="node">Whose log is read.</param>
/// <param name="history">Has the node's exits.</param>
/// <param name="onClock">Converts Docker's time stamps to the run's clock.</param>
internal sealed class LastHostErrors(string node, History history, Func<DateTimeOffset, TimeSpan> onClock)
{
    private readonly List<NodeProcess> _exits =
        [.. history.Of<NodeProcess>().Where(process => process.Node == node && process.Change == ProcessChange.Exited)];

    private readonly Dictionary<NodeProcess, LogLine> _byExit = [];

    public IEnumerable<LogLine> Lines => _byExit.Values;

    /// <param name="line">As stored: Docker's time stamp, a space, and the line.</param>
    public void Add(string line)
    {
        if (_exits.Count == 0 || ExitClassifier.HostErrorIn(line) is null || StampedLine.Read(line) is not var (stamp, text))
        {
            return;
        }

        var at = onClock(stamp);
        if (_exits.Find(exit => exit.At >= at) is { } next && next.At - at <= ExitClassifier.LogWindow)
        {
            _byExit[next] = new LogLine(node, LogSign.HostError, text) { At = at };
        }
    }
}

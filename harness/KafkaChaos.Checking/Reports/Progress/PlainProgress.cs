using KafkaChaos.Histories;
using KafkaChaos.Model;

namespace KafkaChaos.Reports;

/// <summary>Shows a run as plain lines, for files, pipes and CI systems.</summary>
/// <param name="writer">Not disposed.</param>
internal sealed class PlainProgress(TextWriter writer) : IProgressView
{
    private readonly Lock _writing = new();
    private EventFeed? _feed;

    /// <summary>Before every line, to tell runs apart that go on at the same time; empty for a run by itself.</summary>
    internal string Label { get; init; } = "";

    /// <summary>Whether every notable change gets a line, and not only the main ones.</summary>
    internal bool IsVerbose { get; init; }

    /// <summary>Whether the run's status is told, besides what changes.</summary>
    internal bool ShowsStatus { get; init; } = true;

    private static TimeSpan Interval { get; } = TimeSpan.FromMilliseconds(200);

    public void Say(string line) => Try([SafeText.Line(line)]);

    public void Follow(Scenario scenario, Recorder recorder)
    {
        _feed?.Dispose();
        var lines = new PlainLines(scenario, IsVerbose);
        Try([$"{scenario.Name}: {SafeText.Line(scenario.Question)}"]);
        _feed = new EventFeed(
            recorder,
            Interval,
            recorded => Write(lines.Add(recorded)),
            lines.Add,
            now => Write(ShowsStatus ? lines.Tick(now) : []));
    }

    public void Dispose() => _feed?.Dispose();

    // These come on the run's own thread, to which a broken terminal is nothing.
    private void Try(IEnumerable<string> lines)
    {
        try
        {
            Write(lines);
        }
        catch (IOException)
        {
            // Nobody reads it any more; the history and the verdict do not depend on it.
        }
    }

    private void Write(IEnumerable<string> lines)
    {
        lock (_writing)
        {
            foreach (var line in lines)
            {
                writer.WriteLine(Label + line);
            }

            writer.Flush();
        }
    }
}

using KafkaChaos.Clusters;
using KafkaChaos.Histories;
using KafkaChaos.Model;

namespace KafkaChaos.Observing;

/// <summary>Keeps every node's log in the run folder, and records the lines that prove an event.</summary>
internal sealed class NodeLogs
{
    private readonly Func<CancellationToken, Task<IReadOnlyList<INodeOutput>>> _outputs;
    private readonly Topology _topology;
    private readonly Recorder _recorder;
    private readonly LogFiles _files;

    /// <param name="outputs">Finds what the nodes printed.</param>
    /// <param name="topology">Knows of which kind a node is.</param>
    /// <param name="recorder">Gets the signs.</param>
    internal NodeLogs(Func<CancellationToken, Task<IReadOnlyList<INodeOutput>>> outputs, Topology topology, Recorder recorder) =>
        (_outputs, _topology, _recorder, _files) = (outputs, topology, recorder, new(recorder.Secrets));

    /// <summary>Writes <c>NODE.log</c> for each node that ever ran, each line behind the engine's time stamp.</summary>
    /// <exception cref="IOException">The folder cannot be written.</exception>
    public async Task KeepAsync(string folder, CancellationToken token) => await _files.WriteAsync(await _outputs(token), folder, token);

    /// <summary>Records the signs in what <see cref="KeepAsync"/> wrote, and writes a <see cref="LogSummary"/> and a <see cref="DiskForecast"/> beside it.</summary>
    public async Task RecordSignsAsync(string folder, CancellationToken token)
    {
        await FindSignsAsync(folder, _recorder.Record, token);
        await MomentEnds.RecordHitsAsync(_topology, _recorder, folder, token);
    }

    /// <summary>Keeps the logs so far, and returns their signs. The history gets them only once, at the end.</summary>
    internal async Task<List<HistoryEvent>> PeekAsync(string folder, CancellationToken token)
    {
        var signs = new List<HistoryEvent>();
        await KeepAsync(folder, token);
        await FindSignsAsync(folder, signs.Add, token);
        return signs;
    }

    private async Task FindSignsAsync(string folder, Action<HistoryEvent> take, CancellationToken token)
    {
        var faults = _recorder.Snapshot();
        var firstFault = faults.Faults.Steps.FirstOrDefault()?.Requested;
        var lastUndo = faults.Faults.EffectsOf(kind => kind.IsUndo || kind.Fault.Returns()).LastOrDefault()?.At;
        var summary = new LogSummary(firstFault, lastUndo, _recorder.OnClock);
        var forecast = new DiskForecast(_topology, faults.Of<DiskMeasured>(), _recorder.OnClock);
        foreach (var node in _topology.Nodes.Where(node => File.Exists(LogFiles.PathOf(folder, node.Name))))
        {
            var hostErrors = new LastHostErrors(node.Name, faults, _recorder.OnClock);
            var exitErrors = new LastErrors(node.Name, faults, _topology, _recorder.OnClock);
            var errors = new NodeErrors(node.Name, _recorder.OnClock);
            var repeated = new RepeatedErrors(node.Name, firstFault, _topology, _recorder.OnClock);
            var loads = new LogLoading(node.Name, _topology, _recorder.OnClock);
            var snapshots = new FuzzySnapshots();
            LogSign? previous = null;
            await foreach (var line in File.ReadLinesAsync(LogFiles.PathOf(folder, node.Name), token))
            {
                summary.Add(node.Name, line);
                forecast.Add(node.Name, line);
                hostErrors.Add(line);
                exitErrors.Add(line);
                errors.Add(line);
                repeated.Add(line);
                loads.Add(line);
                snapshots.Add(line);
                previous = FindSign(node, line, previous, snapshots, take) ?? previous;
            }

            var grave = errors.Complete().Select(error => error with { Text = ExitError.WithoutSettings(error.Text, _topology) });
            List<HistoryEvent> found = [.. loads.All, .. hostErrors.Lines, .. exitErrors.Lines, .. grave, .. repeated.Complete()];
            found.ForEach(take);
        }

        var text = PlaceNames.Translate(_recorder.Secrets.Hide($"{summary}{forecast}"), _topology.Nodes);
        await File.WriteAllTextAsync(Path.Combine(folder, LogSummary.FileName), text, token);
    }

    /// <returns>Null if the line shows no event.</returns>
    private LogSign? FindSign(Node node, string line, LogSign? previous, FuzzySnapshots snapshots, Action<HistoryEvent> take)
    {
        if (LogSigns.Read(node.Kind, line) is not var (at, sign, text))
        {
            return null;
        }

        if (sign == LogSign.DigestMismatch && snapshots.Explain(line))
        {
            return null;
        }

        // Refused clients and controllers try again several times a second, and the first refusal says it all.
        if (sign is not (LogSign.RefusedWithoutData or LogSign.DualWriteRefused) || previous != sign)
        {
            take(new LogLine(node.Name, sign, text) { At = _recorder.OnClock(at) });
        }

        return sign;
    }
}

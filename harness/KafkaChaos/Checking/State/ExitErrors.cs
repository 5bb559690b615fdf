using KafkaChaos.Histories;

namespace KafkaChaos.Checking;

/// <summary>Looks up in a history the error with which a process exited.</summary>
internal static class ExitErrors
{
    /// <returns>One line without a full stop; null if the history has none.</returns>
    public static string? Of(Trial trial, NodeProcess exit)
    {
        var since = trial.History.Of<NodeProcess>()
            .Where(process => process.Node == exit.Node && process.At < exit.At)
            .Select(process => process.At)
            .Append(exit.At - ExitClassifier.LogWindow)
            .Max();
        var lines = trial.History.Of<LogLine>()
            .Where(line => line.Node == exit.Node && line.At > since && line.At <= exit.At)
            .ToList();
        if (lines.Find(line => line.Sign == LogSign.ExitError) is { } recorded)
        {
            return recorded.Text;
        }

        // Histories before format 11 have only some grave lines.
        var grave = lines.FindLast(line => line.Sign is LogSign.NodeExists or LogSign.NodeError or LogSign.HostError);
        return grave is null ? null : ExitError.Of(grave.Text, trial.Scenario.Topology);
    }

    /// <summary>Such as <c>exit code 1, NodeExistsException: KeeperErrorCode = NodeExists</c>.</summary>
    public static string Describe(Trial trial, NodeProcess exit) =>
        Of(trial, exit) is { } error ? $"{exit.Detail}, {error}" : exit.Detail;
}

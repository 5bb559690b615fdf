namespace KafkaChaos.Model;

/// <summary>What a runbook has done to a node that doesn't run. Its next container begins with that.</summary>
/// <param name="Settings">Its whole configuration file.</param>
internal sealed record Installation(IReadOnlyDictionary<string, string> Settings)
{
    /// <summary>The command that gives its disk an identity, in exec form; null if the runbook has none.</summary>
    public IReadOnlyList<string>? Command { get; init; }
}

using System.Collections.Immutable;
using KafkaChaos.Clusters;
using KafkaChaos.Model;
using KafkaChaos.Monitoring;

namespace KafkaChaos.Runs;

/// <summary>How a run is made.</summary>
/// <param name="Runs">Folder under which the run's folder is made.</param>
/// <param name="Home">The project's folder, for building images offline; null where images can only be pulled.</param>
/// <param name="Keep">Whether a cluster whose run did not pass is left up for a look.</param>
/// <param name="Agent">Whether a scenario that needs the agent gets it; without, kills and pauses go through the engine's API.</param>
/// <param name="Watcher">Program and arguments that watch a run (see <see cref="RunWatcher"/>); null for none.</param>
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed record RunOptions(string Runs, string? Home, bool Keep, bool Agent, IReadOnlyList<string>? Watcher)
{
    /// <summary>The command that does the same run again; null where it was no command that began it.</summary>
    internal string? Command { get; init; }

    /// <summary>Of brokers' loggers, by their names, from when the cluster serves.</summary>
    internal IReadOnlyDictionary<string, string> LogLevels { get; init; } = ImmutableDictionary<string, string>.Empty;

    /// <summary>How it is watched as a team's own monitoring would; null for not at all.</summary>
    internal MonitorOptions? Monitoring { get; init; }

    /// <summary>Null unless the cluster is to answer on the user's <c>localhost</c>.</summary>
    internal LocalhostCluster? Localhost { get; init; }

    /// <summary>Program and arguments that serve Kafka's metrics beside a run; null for none.</summary>
    internal IReadOnlyList<string>? Exporter { get; init; }

    /// <summary>Null unless all runs are of one service on one layout.</summary>
    internal SharedWarmUp? WarmUp { get; init; }

    /// <summary>The same for a scenario, which is watched where it expects alerts.</summary>
    /// <exception cref="ScenarioException">It expects one that no rule raises.</exception>
    internal RunOptions For(Scenario scenario)
    {
        var monitoring = Monitoring ?? (scenario.Expect.Alerts.Count > 0 ? new(AlertRules.Own, Exporter) : null);
        return monitoring?.Rules.Missing(scenario) is { Count: > 0 } missing ? throw new ScenarioException(missing) : this with { Monitoring = monitoring };
    }

    /// <summary>For a program that uses the library, such as a test. It has no watcher yet.</summary>
    internal static RunOptions InProcess(string runs, bool keep)
    {
        // An IDE starts a checkout's own tests without the launcher's variable, so their build names the checkout.
        var home = Environment.GetEnvironmentVariable("KAFKACHAOS_HOME") is { Length: > 0 } named
            ? named
            : AppContext.GetData("KafkaChaos.Home") as string;
        return new(Path.GetFullPath(runs), home, keep, true, null);
    }
}

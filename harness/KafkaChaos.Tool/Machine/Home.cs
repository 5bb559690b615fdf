using System.CommandLine;
using KafkaChaos.Clusters;

namespace KafkaChaos.Tool;

/// <summary>The folders that the tool works with: a checkout's, where its launcher started it; else its own files, and the current folder for runs.</summary>
internal static class Home
{
    /// <summary>The checkout; null where there is none.</summary>
    public static string? Path { get; } = Environment.GetEnvironmentVariable("KAFKACHAOS_HOME") is { Length: > 0 } path ? path : null;

    public static string DefaultRuns => System.IO.Path.Combine(Path ?? ".", "runs");

    private const string Runs = "--runs";

    /// <summary>Where runs are kept, for every verb that makes or reads them.</summary>
    public static Option<string> RunsOption() => new(Runs)
    {
        Description = "The folder for results.",
        HelpName = "folder",
        DefaultValueFactory = _ => DefaultRuns,
    };

    /// <summary>Where a verb keeps or finds runs, as a full path; null where it has nothing to do with them.</summary>
    public static string? RunsOf(ParseResult parsed) =>
        parsed.CommandResult.Command.Options.OfType<Option<string>>().FirstOrDefault(option => option.Name == Runs) is { } runs ? System.IO.Path.GetFullPath(parsed.GetValue(runs)!) : null;

    /// <summary>Has the folders <c>scenarios</c> and <c>offline/images</c>, which the package of the tool holds, too.</summary>
    public static string Files => Path ?? AppContext.BaseDirectory;

    /// <summary>This program again, as the watcher of a run.</summary>
    public static IReadOnlyList<string> Watcher => Again(GuardVerb.Name);

    /// <summary>This program again, as the watcher of a run on a running cluster.</summary>
    public static IReadOnlyList<string> ClusterWatcher => Again(GuardClusterVerb.Name);

    /// <summary>This program again, as the guard of a user's command on this machine.</summary>
    public static IReadOnlyList<string> CommandGuard => Again(Clusters.CommandGuard.Argument);

    /// <summary>This program again, to keep a cluster's addresses closed after its end.</summary>
    public static IReadOnlyList<string> FenceKeeper => Again(Tool.FenceKeeper.Argument);

    /// <summary>This program again, to run what follows.</summary>
    public static IReadOnlyList<string> Run => Again("run");

    public static RunOptions Options(string runs, bool keep, bool agent) =>
        new(System.IO.Path.GetFullPath(runs), Files, keep, agent, Watcher)
        {
            Extensions = new() { Exporter = Again(ExportVerb.Name) },
        };

    private static IReadOnlyList<string> Again(string verb) =>
    [
        Environment.ProcessPath ?? throw new InvalidOperationException("the path of this program is not known"),
        .. Environment.ProcessPath.EndsWith("dotnet", StringComparison.Ordinal) ? [typeof(Home).Assembly.Location] : Array.Empty<string>(),
        verb,
    ];
}

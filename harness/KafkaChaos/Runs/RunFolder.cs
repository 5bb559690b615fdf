using System.Globalization;
using System.Text.Json;
using KafkaChaos.Checking;
using KafkaChaos.Histories;
using KafkaChaos.Model;
using KafkaChaos.Scenarios;

namespace KafkaChaos.Runs;

/// <summary>Where one run keeps all that it was given, did and found: enough to judge it again without Docker.</summary>
internal sealed record RunFolder(string Path)
{
    /// <summary>How a folder's name begins: when the run began, by UTC.</summary>
    internal const string TimeFormat = "yyyyMMdd'T'HHmmss'Z'";

    private RunFiles Files => RunFiles.Of(Path);

    private static JsonSerializerOptions Indented { get; } = HistoryFormat.FileOf<RunEnvironment>();

    public string History => Files.History;

    public string Verdict => Files.Verdict;

    public string Environment => Files.Environment;

    /// <summary>One file for each node.</summary>
    public string Logs => System.IO.Path.Combine(Path, LogsName);

    internal const string LogsName = "logs";

    /// <summary>What was written into each node before it started.</summary>
    public string Configuration => System.IO.Path.Combine(Path, "configuration");

    /// <summary>What the watcher did, where it had to do anything.</summary>
    public string WatcherLog => System.IO.Path.Combine(Path, "watcher.log");

    /// <summary>Whether a scenario is kept in it.</summary>
    public bool HasScenario => File.Exists(Files.Scenario);

    /// <summary>Makes a new folder <c>TIME-SCENARIO</c>, and keeps the scenario in it without secrets.</summary>
    /// <exception cref="IOException">It cannot be made or written.</exception>
    internal static RunFolder Create(string runs, ReadResult read, TimeProvider time, KnownSecrets secrets)
    {
        var name = read.Scenario!.Name;
        var stem = System.IO.Path.Combine(runs, $"{time.GetUtcNow().ToString(TimeFormat, CultureInfo.InvariantCulture)}-{name}");
        var path = FreeName.Of(stem, "-", Claim);
        var folder = new RunFolder(path);
        if (OriginalFiles.Of(folder.Keep(read, secrets)).ToList() is [_, ..] originals)
        {
            File.WriteAllText(folder.Files.Originals, JsonSerializer.Serialize(originals, JsonSerializerOptions.Web));
        }

        return folder;
    }

    /// <summary>Stores a scenario without its secrets, also in the place of another, as a test takes one more step.</summary>
    /// <returns>The variables that it got, with the texts that they stand for.</returns>
    /// <exception cref="IOException">It cannot be written.</exception>
    internal IReadOnlyDictionary<string, string> Keep(ReadResult read, KnownSecrets secrets)
    {
        secrets.Add(read.Secrets.Content);
        var stored = new StoredScenario(secrets);
        if (read.TopologyFile is { } topology)
        {
            File.WriteAllText(Files.Topology, stored.Of(topology.Text));
        }

        File.WriteAllText(Files.Scenario, stored.Of(read.Text));
        return stored.Needed;
    }

    public Task WriteEnvironmentAsync(RunEnvironment environment, CancellationToken token) =>
        File.WriteAllTextAsync(Environment, JsonSerializer.Serialize(environment, Indented), token);

    // Two runs of one second must not share a folder, whatever program they belong to: making its first file claims it.
    private static bool Claim(string path)
    {
        Directory.CreateDirectory(path);
        var scenario = RunFiles.Of(path).Scenario;
        try
        {
            using var mark = new FileStream(scenario, FileMode.CreateNew);
            return true;
        }
        catch (IOException) when (File.Exists(scenario))
        {
            return false;
        }
    }
}

using KafkaChaos.Scenarios;

namespace KafkaChaos.Checking;

/// <summary>The files of a run that are read again.</summary>
/// <param name="Folder">Where they are.</param>
/// <param name="History">The history, which may have another name where another tool wrote it.</param>
internal sealed record RunFiles(string Folder, string History)
{
    private const string HistoryFile = "history.jsonl";
    private const string CompressedHistoryFile = "history.jsonl.gz";

    public string Scenario => Path.Combine(Folder, "scenario.yaml");

    public string Topology => Path.Combine(Folder, "topology.yaml");

    public string Environment => Path.Combine(Folder, "environment.json");

    /// <summary>Names the user's files that have the values which the scenario lacks.</summary>
    public string Originals => Path.Combine(Folder, "originals.json");

    public string Verdict => Path.Combine(Folder, "verdict.json");

    /// <summary>An empty file, which is there only if the disk was too full for the history, the logs or the verdict.</summary>
    public string DiskFull => Path.Combine(Folder, "disk-full");

    /// <summary>Whether the run's program may have ended while it wrote a line of the history.</summary>
    public bool MayBeCutOff => Path.GetFileName(History) == HistoryFile && !File.Exists(Verdict);

    /// <summary>The page of the run.</summary>
    public string Report => Path.Combine(Folder, "report.html");

    /// <param name="path">A folder that a run made, or a history.</param>
    public static RunFiles Of(string path) => Directory.Exists(path)
        ? In(path)
        : new(Path.GetDirectoryName(Path.GetFullPath(path))!, path);

    /// <param name="folder">That of a run. Somebody may have compressed its history since.</param>
    public static RunFiles In(string folder)
    {
        var (plain, compressed) = (Path.Combine(folder, HistoryFile), Path.Combine(folder, CompressedHistoryFile));
        return new(folder, !File.Exists(plain) && File.Exists(compressed) ? compressed : plain);
    }

    /// <param name="folder">One that is to get a compressed history.</param>
    public static RunFiles CompressedIn(string folder) => new(folder, Path.Combine(folder, CompressedHistoryFile));

    /// <summary>What is not there and what to give; null where all is.</summary>
    /// <param name="scenario">The scenario to judge by; null for the one in the folder.</param>
    public string? Missing(string? scenario)
    {
        if (!File.Exists(History))
        {
            return Path.GetFileName(History) == HistoryFile && Directory.Exists(Folder)
                ? $"{Folder}: this is no run folder; expected {HistoryFile} in it"
                : $"{History}: there is no such file or folder; give a run folder, or a history of JSON lines";
        }

        if (scenario is not null)
        {
            return File.Exists(scenario) ? null : $"{scenario}: there is no such file; give a scenario with --scenario";
        }

        if (File.Exists(Scenario))
        {
            return null;
        }

        return Path.GetExtension(History) is ".yaml" or ".yml"
            ? $"{History}: this is no stored run; to find the mistakes in a scenario or a topology, use validate"
            : $"{History}: there is no scenario.yaml beside it; give the scenario that it is judged by: --scenario FILE";
    }

    /// <summary>What the run was given: its scenario, and its topology where that is a file of its own.</summary>
    /// <exception cref="IOException">The folder holds no scenario.</exception>
    public async Task<string> ScenarioTextAsync(CancellationToken token) =>
        await File.ReadAllTextAsync(Scenario, token) + (File.Exists(Topology) ? "\n" + await File.ReadAllTextAsync(Topology, token) : "");

    /// <summary>Reads back the scenario of a run.</summary>
    /// <param name="name">As the history names it.</param>
    /// <param name="isWatched">Whether the cluster was somebody else's.</param>
    /// <param name="restore">Puts back what a stored text lacks.</param>
    /// <exception cref="IOException">The folder holds none.</exception>
    public ReadResult ReadScenario(string name, bool isWatched = false, Func<string, string>? restore = null)
    {
        restore ??= stored => stored;
        var (text, file) = (restore(File.ReadAllText(Scenario)), Path.Combine(Folder, $"{name}.yaml"));
        var topology = File.Exists(Topology) ? new SourceFile(Topology, restore(File.ReadAllText(Topology))) : null;
        return isWatched ? ScenarioReader.ReadWatched(text, file) : ScenarioReader.ReadKept(text, file, topology);
    }
}

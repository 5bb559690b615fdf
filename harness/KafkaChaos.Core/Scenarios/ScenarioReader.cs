using KafkaChaos.Model;

namespace KafkaChaos.Scenarios;

/// <summary>What became of a scenario file.</summary>
/// <param name="Scenario">Null where a problem is an error.</param>
/// <param name="Text">The file as read, with its secrets; empty where it could not be read.</param>
/// <param name="Problems">All of them, in the order of the file.</param>
/// <param name="TopologyFile">The file that <c>topology:</c> names, where it names one.</param>
internal sealed record ReadResult(Scenario? Scenario, string Text, IReadOnlyList<Problem> Problems, SourceFile? TopologyFile = null)
{
    /// <summary>Of each step of the scenario; empty where there is none.</summary>
    public IReadOnlyList<StepPlace> StepPlaces { get; init; } = [];

    /// <summary>Where the files are that the text names by relative paths.</summary>
    internal string Folder { get; init; } = "";

    /// <summary>Those that its files have, or take from the environment.</summary>
    internal KnownSecrets Secrets { get; init; } = new();

    /// <summary>The variables that a run of it needs, and that are not set.</summary>
    internal IReadOnlyList<string> MissingVariables { get; init; } = [];

    /// <summary>Whether the scenario names a topology for each metadata mode.</summary>
    internal bool HasBothModes { get; init; }

    /// <summary>The running cluster that the scenario breaks: its topology then only has the nodes that may be broken. Null where the scenario launches its own.</summary>
    internal ClusterPlace? Running { get; init; }

    /// <summary>What is said of the topic that is written to there.</summary>
    internal WatchTopic RunningTopic { get; init; } = new(null, null);

    /// <summary>The scenario, for those who cannot go on without one.</summary>
    /// <exception cref="Runs.ScenarioException">There is none: it says every problem.</exception>
    internal Scenario Required => Scenario ?? throw new Runs.ScenarioException(Problems);
}

/// <summary>What became of a file that was read for its topology.</summary>
/// <param name="Topology">Null where a problem is an error.</param>
/// <param name="Scenario">Where the file is a scenario; null for a topology's own file, and where a problem is an error.</param>
/// <param name="Problems">All of them, in the order of the file.</param>
internal sealed record TopologyRead(Topology? Topology, Scenario? Scenario, IReadOnlyList<Problem> Problems);

/// <summary>Reads scenario files: a scenario, or every problem at once. Bad input never throws.</summary>
internal static class ScenarioReader
{
    /// <summary>What a batch file has, and no other.</summary>
    internal const string BatchKey = "scenarios";

    /// <summary>Reads a file of at most 64 MiB of UTF-8.</summary>
    public static ReadResult Read(string path)
    {
        var problems = new Problems();
        if (SourceFile.Open(path, Position.Whole(path), "", problems) is not { } file)
        {
            return new ReadResult(null, "", problems.InOrder());
        }

        var read = ReadText(file.Text, path);
        if (read.Scenario is not null || ReadOwnTopology(file.Text, path).Topology is null)
        {
            return read;
        }

        var message = $"is a topology, not a scenario; see what it survives with {ToolName.Here} plan FILE, "
            + $"or run a scenario on it with {ToolName.Here} run SCENARIO --topology FILE";
        return new ReadResult(null, file.Text, [Problem.Of(path, message)]);
    }

    /// <summary>Reads text once for each metadata mode that it has a topology for. The one on KRaft is named for it.</summary>
    internal static IReadOnlyList<ReadResult> ReadModes(string text, string fileName, bool isBuiltIn = false)
    {
        var first = ReadIn(MetadataMode.ZooKeeper);
        return first.HasBothModes ? [first, ReadIn(MetadataMode.KRaft)] : [first];

        ReadResult ReadIn(MetadataMode mode) =>
            Read(text, new Reading(fileName) { Mode = mode, IsBuiltIn = isBuiltIn });
    }

    /// <summary>Reads a scenario, or a topology's own file: a map with <c>zones:</c> at its top, which may say where nodes could stand and hold none.</summary>
    public static TopologyRead ReadTopology(string path)
    {
        var problems = new Problems();
        return SourceFile.Open(path, Position.Whole(path), "", problems) is { } file
            ? ReadTopologyText(file.Text, path)
            : new TopologyRead(null, null, problems.InOrder());
    }

    /// <summary>Reads text as if it stood in the file.</summary>
    /// <param name="text">The YAML.</param>
    /// <param name="fileName">Names the scenario, stands in problems, and its folder is where a topology file is looked for.</param>
    /// <param name="topology">Stands for the file that <c>topology:</c> names; null where it is to be opened.</param>
    public static ReadResult ReadText(string text, string fileName, SourceFile? topology = null) => Read(text, new Reading(fileName) { TopologyFile = topology });

    /// <summary>The same of what a run has kept, which may be a test's.</summary>
    internal static ReadResult ReadKept(string text, string fileName, SourceFile? topology) =>
        Read(text, new Reading(fileName) { TopologyFile = topology, MayLackLoad = true, IsStored = true });

    /// <summary>The same of a cluster that somebody else ran: its brokers keep the ids that they have.</summary>
    internal static ReadResult ReadWatched(string text, string fileName)
    {
        var read = Read(text, new Reading(fileName) { StartsNothing = true });
        return read.Scenario is not { } scenario ? read : read with
        {
            Scenario = scenario with { Topology = scenario.Topology with { Exists = true, Nodes = [.. scenario.Topology.Nodes.Select(node => node with { Id = node.ExistingId ?? node.Id })] } },
        };
    }

    /// <summary>Reads a test's scenario from its parts, so that problems name the places from which these come.</summary>
    internal static ReadResult ReadParts(YamlMap root, string fileName) => Read(root, YamlText.Of(root), new Reading(fileName) { MayLackLoad = true });

    /// <summary>Reads a file to which something was added: problems name the places that its own parts have.</summary>
    internal static ReadResult ReadAgain(YamlMap root, string fileName) => Read(root, YamlText.Of(root), new Reading(fileName));

    private static ReadResult Read(string text, Reading reading) => Read(YamlDocument.Parse(text, reading.File, reading.Problems), text, reading);

    private static ReadResult Read(YamlNode? root, string text, Reading reading)
    {
        // What is kept of a run has the clients' settings themselves, and not the files with their credentials.
        if (root is not null && ServiceSection.Anchor(ClientPropertiesFile.Inline(root, reading), reading) is YamlMap inlined
            && !ReferenceEquals(inlined, root))
        {
            (root, text) = (inlined, YamlText.Of(inlined));
        }

        root = root is null ? null : reading.Secrets.Read(root);
        var read = root is null ? null : new RootReader(Path.GetFileNameWithoutExtension(reading.File)).Read(root, "", reading);
        var secrets = reading.Secrets.Complete(read?.Value.Topology);

        // Every report repeats the question.
        var scenario = reading.Problems.HasErrors || read is null ? null : read.Value with { Question = secrets.Hide(read.Value.Question) };
        return new ReadResult(scenario, text, reading.Problems.InOrder(), reading.TopologyFile)
        {
            Secrets = secrets,
            MissingVariables = reading.Secrets.Missing,
            Folder = Path.GetDirectoryName(reading.File) ?? "",
            HasBothModes = reading.HasBothModes,
            Running = reading.Running,
            RunningTopic = reading.RunningTopic ?? new(null, null),
            StepPlaces = [.. (scenario?.Steps ?? []).Select(step => reading.Steps.Places[step])],
        };
    }

    /// <summary>Whether text is a topology's own file; false where it is no YAML.</summary>
    internal static bool IsTopology(string text) =>
        YamlDocument.Parse(text, "", new Problems()) is YamlMap root && TopologyReader.IsTopology(root);

    /// <summary>Whether text is a batch file; false where it is no YAML.</summary>
    /// <remarks>The search for the word saves parsing a large topology once more.</remarks>
    internal static bool IsBatch(string text) => text.Contains(BatchKey, StringComparison.Ordinal)
        && YamlDocument.Parse(text, "", new Problems()) is YamlMap root
        && root.Entries.Any(entry => entry.Key.Value == BatchKey);

    internal static TopologyRead ReadTopologyText(string text, string fileName)
    {
        var reading = new Reading(fileName) { StartsNothing = true };
        var root = YamlDocument.Parse(text, fileName, reading.Problems);
        if (root is YamlMap map && TopologyReader.IsTopology(map))
        {
            return ReadOwnTopology(root, reading);
        }

        var read = Read(root, text, reading);
        if (read.Running is not null)
        {
            return new TopologyRead(null, null, [new Problem(fileName, 0, 0, RootReader.ClusterKey, $"only the cluster itself knows its topology; write it down with {ToolName.Here} import --bootstrap", null, [])]);
        }

        return new TopologyRead(read.Scenario?.Topology.AtLaunch, read.Scenario, read.Problems);
    }

    /// <summary>Reads text that must be a topology's own file.</summary>
    internal static TopologyRead ReadOwnTopology(string text, string fileName)
    {
        var reading = new Reading(fileName) { StartsNothing = true };
        return ReadOwnTopology(YamlDocument.Parse(text, fileName, reading.Problems), reading);
    }

    private static TopologyRead ReadOwnTopology(YamlNode? root, Reading reading)
    {
        reading.OnlyPlanned = true;
        root = root is null ? null : reading.Secrets.Read(root);
        var topology = root is null ? null : new TopologyReader().Read(root, "", reading);
        var existing = reading.Problems.HasErrors || topology is null ? null : topology.Value.AtLaunch with { Exists = true };
        return new TopologyRead(existing, null, reading.Problems.InOrder());
    }
}

using System.Text.Json;
using KafkaChaos.Histories;
using KafkaChaos.Model;
using KafkaChaos.Planning;
using KafkaChaos.Scenarios;

namespace KafkaChaos.Checking;

/// <summary>A run as it was recorded, by this program or another: all that its verdict rests on.</summary>
/// <param name="Scenario">What it is judged by.</param>
/// <param name="History">What it tried and saw.</param>
/// <param name="Environment">On what it was made: versions and machine; empty where nobody kept that.</param>
internal sealed record RecordedRun(Scenario Scenario, History History, IReadOnlyDictionary<string, string> Environment)
{
    private const string OnlyAtTheEnd =
        "Duplicates in KafkaChaos's load, lost metadata and the replicas' disks. The final verdict covers them.";

    private Judgement? _judgement;

    // A copy with another scenario or history is judged anew.
    private RecordedRun(RecordedRun original) => (Scenario, History, Environment, WasDiskFull) =
        (original.Scenario, original.History, original.Environment, original.WasDiskFull);

    /// <summary>Whether its disk was too full for a part of it.</summary>
    internal bool WasDiskFull { get; init; }

    /// <summary>Reads a run folder, or a history with its <c>scenario.yaml</c> beside it.</summary>
    /// <exception cref="HistoryFormatException">The history cannot be trusted.</exception>
    /// <exception cref="IOException">A file is not there, or cannot be read.</exception>
    public static Task<RecordedRun> ReadAsync(string path, CancellationToken token) => ReadAsync(path, null, token);

    /// <param name="path">A run folder or a history.</param>
    /// <param name="scenario">The scenario to judge it by; null for the one that is kept beside the history.</param>
    /// <param name="token">Ends the reading.</param>
    /// <inheritdoc cref="ReadAsync(string, CancellationToken)"/>
    public static Task<RecordedRun> ReadAsync(string path, string? scenario, CancellationToken token) => ReadAsync([path], scenario, token);

    /// <param name="paths">A run folder or a history; or what several of Kafka's verifiable clients printed, a file each.</param>
    /// <param name="scenario">As above.</param>
    /// <param name="token">As above.</param>
    internal static async Task<RecordedRun> ReadAsync(IReadOnlyList<string> paths, string? scenario, CancellationToken token)
    {
        var files = RunFiles.Of(paths[0]);
        if (paths.Select(path => RunFiles.Of(path).Missing(scenario)).FirstOrDefault(missing => missing is not null) is { } missing)
        {
            throw new FileNotFoundException(missing);
        }

        if (paths.Skip(1).FirstOrDefault(path => Directory.Exists(path) || !VerifiableOutput.Is(path)) is { } other)
        {
            throw new HistoryFormatException(other, 1, "only the output of Kafka's VerifiableProducer and VerifiableConsumer can be in several files; give one run folder or history");
        }

        var history = VerifiableOutput.Is(files.History)
            ? await VerifiableOutput.ReadAsync([files.History, .. paths.Skip(1)], token)
            : await HistoryReader.ReadAsync(files.History, files.MayBeCutOff, token);
        var read = scenario is null ? files.ReadScenario(history.Of<RunStarted>().First().Scenario, history.IsWatched) : ScenarioReader.Read(scenario);
        RefuseStrangers(files.History, history, read.Required);
        return new RecordedRun(PartOf(read.Required, history), history, await EnvironmentAsync(files.Environment, token))
        {
            WasDiskFull = File.Exists(files.DiskFull),
        };
    }

    /// <summary>What it comes to. The same run always gets the same answer, of which <c>verdict.json</c> is a printed copy.</summary>
    public Judgement Judge() => LazyInitializer.EnsureInitialized(ref _judgement, JudgeAnew);

    // An excerpt's file has the earlier steps, too, because its own may be valid only after them.
    private static Scenario PartOf(Scenario whole, History history) =>
        history.Of<RunStarted>().First().EarlierSteps is { } earlier
            ? whole with
            {
                EarlierSteps = [.. whole.Steps.Take(earlier)],
                Steps = [.. whole.Steps.Skip(earlier)],
                NotChecked = [.. whole.NotChecked, OnlyAtTheEnd],
            }
            : whole;

    private Judgement JudgeAnew()
    {
        var (trial, derivations) = Trials.Prepare(Scenario, History);
        var topology = Scenario.Topology;
        var judgement = Checking.Judge.Of(trial, WasDiskFull);
        var isOwnPass = judgement.Verdict == Verdict.Passed && History.Began(Phase.StartingCluster) is not null;
        return judgement with
        {
            RestsOn = History.Lacks is null ? Tuning.Of(Scenario) : null,
            Derivations = derivations,
            NotChecked =
            [
                .. SoftwareWords.NotChecked(judgement.Findings),
                .. Scenario.NotChecked, .. Unwritten.Of(Scenario), .. Unwritten.BesideTwins(trial),
                .. TrackedProducersWords.NotChecked(trial),
                .. UnknownPlaces.Of(topology), .. ObserverReplicas.LeftOut(topology), .. RunLimits.LeftOut(topology),
                .. RunLimits.OfQuorum(topology, History.Recorded.DynamicQuorums),
                .. isOwnPass ? RunLimits.OfDefaults(Scenario) : [],
            ],
        };
    }

    // A fault of a node that the scenario lacks is judged by nothing: it is another scenario's history, or was recorded wrongly.
    private static void RefuseStrangers(string path, History history, Scenario scenario)
    {
        var known = scenario.Topology.Nodes.Select(node => node.Name).ToHashSet();
        foreach (var (place, one) in history.Others)
        {
            IEnumerable<string> nodes = one switch
            {
                FaultRequested request => request.Nodes,
                FaultApplied applied => [applied.Node],
                FaultFailed failed => [failed.Node],
                _ => [],
            };
            if (nodes.FirstOrDefault(node => !known.Contains(node)) is { } stranger)
            {
                throw new HistoryFormatException(path, place + 1, $"seen a fault of {stranger}, expected a node of the scenario: {string.Join(", ", scenario.Topology.Nodes.Select(node => node.Name))}");
            }
        }
    }

    internal static async Task<IReadOnlyDictionary<string, string>> EnvironmentAsync(string path, CancellationToken token)
    {
        if (!File.Exists(path))
        {
            return new Dictionary<string, string>();
        }

        await using var file = File.OpenRead(path);
        try
        {
            using var facts = await JsonDocument.ParseAsync(file, default, token);
            return Facts("", facts.RootElement).DistinctBy(fact => fact.Name).ToDictionary(fact => fact.Name, fact => fact.Text);
        }
        catch (JsonException problem)
        {
            throw new HistoryFormatException(path, (int)(problem.LineNumber ?? 0) + 1, "not the environment of a run, expected a JSON object", problem);
        }
    }

    // Of the images each is a fact of its own. Nothing of them decides a verdict, so what another version wrote is taken as it is.
    private static IEnumerable<(string Name, string Text)> Facts(string name, JsonElement value) => value.ValueKind == JsonValueKind.Object
        ? value.EnumerateObject().SelectMany(one => Facts(name.Length == 0 ? one.Name : $"{name}.{one.Name}", one.Value))
        : [(name, value.ToString())];
}

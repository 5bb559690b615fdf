using System.Text.Json;
using KafkaChaos.Checking;

namespace KafkaChaos.Tool.Explain;

/// <summary>A stored run with damage that <c>explain</c> can run again.</summary>
/// <param name="Folder">The run's.</param>
/// <param name="Read">Its scenario.</param>
/// <param name="Judgement">By this version, with its trial.</param>
internal sealed record ExplainedRun(string Folder, ReadResult Read, Judgement Judgement)
{
    public Scenario Scenario => Read.Required;

    public Trial Trial => Judgement.Trial!;

    public RunDamage Damage => field ??= RunDamage.Of(Judgement, Scenario.Expect);

    /// <summary>What its result advises against the damage; null if it knows nothing.</summary>
    public Change? Advice => field ??= Judgement.Summary?.Change ?? Judgement.Impact?.Change;

    /// <summary>The latest run that failed, was inconclusive, or had expected damage.</summary>
    /// <exception cref="ScenarioException">There is none.</exception>
    public static async Task<string> LatestAsync(string runs, CancellationToken token)
    {
        var all = await new KeptRuns(runs).AllAsync(token);
        return all.FirstOrDefault(run => run.HasExpectedDamage || run.Verdict is Verdict.Failed or Verdict.Inconclusive)?.Path
            ?? throw Refusal("run", $"no run in {runs} has failed or had damage, so there is nothing to explain");
    }

    /// <param name="path">A run folder, or its history.</param>
    /// <param name="token">Ends the reading.</param>
    /// <exception cref="ScenarioException">It can't be run again, or has no damage.</exception>
    public static async Task<ExplainedRun> OpenAsync(string path, CancellationToken token)
    {
        var files = RunFiles.Of(path);
        if (!File.Exists(files.History))
        {
            throw Refusal(path, "this is no run folder, because it has no history");
        }

        if (!File.Exists(files.Scenario))
        {
            throw Refusal(path, "the run's folder has no scenario.yaml, so explain can't run it again");
        }

        var recorded = await RecordedRun.ReadAsync(path, token);
        if (recorded.History.IsWatched)
        {
            throw Refusal(path, "this run was against a running cluster, which explain can't change, and must not break again; "
                + $"copy its topology with {ToolName.Here} import --bootstrap, and explain a run on that");
        }

        var originals = OriginalsOf(files);
        var read = files.ReadScenario(recorded.Scenario.Name, restore: OriginalFiles.Restorer(originals));
        if (originals.Count == 0 && HasNamelessSecret(read))
        {
            throw Refusal(path, "the run's folder doesn't keep the service's secret; write it as ${NAME}, and run again");
        }

        var run = new ExplainedRun(Path.GetFullPath(files.Folder), read, recorded.Judge());
        if (!run.Damage.CanBeExplained(run.Scenario.Expect))
        {
            throw Refusal(path, "this run lost nothing and had no outage, so there is no damage to explain");
        }

        Runnable.RequireVariables(read, originals.Find(file => read.MissingVariables.Any(file.Variables.ContainsKey))?.Paths[0]);
        return run;
    }

    /// <summary>The nodes that a step went to; empty if the run didn't get that far.</summary>
    public static IReadOnlyList<string> NodesOf(Trial trial, int step) =>
        [.. trial.Faults.ActionsOf(step).SelectMany(action => action.Nodes).Distinct()];

    private static List<OriginalFile> OriginalsOf(RunFiles files) => File.Exists(files.Originals)
        ? JsonSerializer.Deserialize<List<OriginalFile>>(File.ReadAllText(files.Originals), JsonSerializerOptions.Web) ?? []
        : [];

    // Older run folders have no variable in the place of a service's secret.
    private static bool HasNamelessSecret(ReadResult read) =>
        YamlEdit.ValueOf(YamlDocument.Parse(read.Text, "", new Problems()), ServiceReader.Key) is YamlMap service
        && YamlText.Of(service).Contains(Harmless.Hidden, StringComparison.Ordinal);

    private static ScenarioException Refusal(string path, string reason) => new([new Problem(path, 0, 0, "", reason, null, [])]);
}

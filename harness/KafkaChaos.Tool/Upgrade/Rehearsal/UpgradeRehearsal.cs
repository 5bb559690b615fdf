using KafkaChaos.Checking;
using KafkaChaos.Clusters;

namespace KafkaChaos.Tool;

/// <summary>The steps of a run that belong to one stage, from 0.</summary>
internal sealed record StageSteps(UpgradeStage Stage, int First, int Last);

/// <summary>What a rehearsal runs, and what its runs showed.</summary>
/// <param name="Way">Such as <c>from Kafka 3.6.0 to 3.9.2</c>.</param>
/// <param name="Items">The whole way, the same with losses, perhaps the way back, and the release's scenarios.</param>
/// <param name="Alone">The stages of the first.</param>
/// <param name="WithLoss">Those of the second.</param>
internal sealed record UpgradeRehearsal(
    string Way, IReadOnlyList<BatchItem> Items, IReadOnlyList<StageSteps> Alone, IReadOnlyList<StageSteps> WithLoss)
    : IRehearsal
{
    public string Name => UpgradeBatch.Name;

    /// <summary>For each stage with a rollback, the name of the item that tries it.</summary>
    public IReadOnlyDictionary<UpgradeStage, string> Rollbacks { get; init; } = new Dictionary<UpgradeStage, string>();

    /// <summary>What the upgrade changes for the team, and no run shows, because its topics have settings of their own.</summary>
    public IReadOnlyList<string> Warnings { get; init; } = [];

    /// <summary>Who restarts the team's real nodes, and has no part in the rehearsal; null if the team does.</summary>
    public string? Vendor { get; init; }

    public required UpgradeTicket Ticket { get; init; }

    /// <summary>With placeholders for the addresses and ids, which each run has filled in with its own.</summary>
    public required Document Runbook { get; init; }

    /// <summary>What the runs lack of the cluster, as far as that is known before they begin.</summary>
    public IReadOnlyList<string> Missing =>
        [.. Vendor is null ? [] : new[] { $"{Vendor} itself" }, .. Items[0].Read.Required.Topology.Rehearsal!.Missing];

    /// <summary>The plug-ins without which the user wants an answer.</summary>
    public IReadOnlyList<string> LeftOut { get; init; } = [];

    /// <summary>The other plug-ins that the runs lack. The new release may not load them, so there is no answer.</summary>
    public IReadOnlyList<string> UntestedPlugIns =>
        [.. Items[0].Read.Required.Topology.Rehearsal!.MissingPlugIns.Except(LeftOut)];

    /// <param name="result">Of the batch.</param>
    /// <param name="token">Ends the reading of histories.</param>
    public async Task<UpgradeTable> ReadAsync(BatchResult result, CancellationToken token)
    {
        var runs = await RehearsedRuns.ReadAsync(result, token);
        var rows = Alone.Select((steps, place) => new UpgradeRow(
            Titled(steps.Stage),
            steps.Stage.Back,
            runs.TimesOf(Items[0].Name, steps.First, steps.Last),
            WithLoss.ElementAtOrDefault(place) is { } lossy && LosesZone(lossy) ? runs.TimesOf(Items[1].Name, lossy.First, lossy.Last) : null)
        {
            BackOutcome = runs.Told.Find(run => run.Name == Rollbacks.GetValueOrDefault(steps.Stage))?.Outcome,
        });
        if (result.Entries.Where(TestsRelease).ToList() is [_, ..] ofRelease)
        {
            rows = rows.Append(ReleaseRow.RowOf(ofRelease));
        }

        IReadOnlyList<string> missing =
            LackedProvider(result) ? [.. Missing, $"ZooKeeper's {NodeMetrics.ProviderKey}"] : Missing;
        var headline = new UpgradeHeadline(this, result) { Missing = missing };
        return new UpgradeTable(headline.Write(), [.. rows], runs.Told)
        {
            IsUnsafe = headline.IsUnsafe,
            IsIncomplete = headline.IsIncomplete,
            Facts = Ticket.FactsOf(result, missing),
            Runbooks = [new("The runbook that was rehearsed", Runbook)],
            NotChecked = Items[0].Read.Required.NotChecked,
        };
    }

    public bool TestsRelease(BatchEntry entry) =>
        Items.Any(item => item.Name == entry.Name && item.Read.Required.TestsRelease);

    /// <summary>The other runs have the same nodes and settings, so they would only meet the same refusal.</summary>
    public bool EndsAfter(BatchRun run) => run.Outcome == BatchOutcome.NotStarted
        || run.Judgement?.Findings.Any(finding => finding.ReasonCode == ReasonCodes.StartRefused) == true;

    // Only a started container tells whether its image has the jar.
    private bool LackedProvider(BatchResult result)
    {
        var logs =
            from entry in result.Entries
            let folder = entry.Decisive?.Judgement?.Folder
            where folder is not null
            from server in Items[0].Read.Required.Topology.Ensemble
            select Path.Combine(folder, RunFolder.LogsName, $"{server.Name}.log");
        return logs.Where(File.Exists).SelectMany(File.ReadLines)
            .Any(line => line.EndsWith(NodeMetrics.NoProviderLine, StringComparison.Ordinal));
    }

    private static string Titled(UpgradeStage stage) => stage.Work switch
    {
        UpgradeWork.ZooKeeper => $"ZooKeeper {stage.To} on every server",
        UpgradeWork.Software => $"restart with Kafka {stage.To}",
        UpgradeWork.Protocol => $"protocol of Kafka {UpgradeRoute.LineOf(stage.To)}",
        UpgradeWork.Bridge => "controllers beside ZooKeeper",
        UpgradeWork.KRaft => "brokers on KRaft",
        UpgradeWork.End => "ZooKeeper switched off",
        _ => $"metadata of Kafka {UpgradeRoute.LineOf(stage.To)}",
    };

    internal bool LosesZone(StageSteps stage) =>
        Items[1].Read.Required.Steps.Take(stage.First..(stage.Last + 1)).Any(step => step.Fault == Model.Fault.Kill);
}

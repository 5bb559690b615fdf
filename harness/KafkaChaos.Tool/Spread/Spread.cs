using KafkaChaos.Checking;

namespace KafkaChaos.Tool;

/// <summary>A batch that compares layouts by the loss of each of their sites. Each run passes if what is predicted for its layout comes true.</summary>
internal static class Spread
{
    /// <param name="items">The accident: a scenario whose steps name one site.</param>
    /// <param name="layouts">What it happens to.</param>
    /// <exception cref="ScenarioException">Nobody knows the sites of a layout.</exception>
    public static IReadOnlyList<BatchItem> On(IReadOnlyList<BatchItem> items, IReadOnlyList<Layout> layouts) =>
        [.. layouts.SelectMany(layout => On(items[0], layout))];

    /// <summary>What the runs showed, a column for each layout.</summary>
    /// <param name="plan">What was run.</param>
    /// <param name="result">What came of it.</param>
    /// <param name="token">Ends the reading of histories.</param>
    /// <param name="builtIn">The files of the layouts that a command line can give by their names.</param>
    public static async Task<IReadOnlyList<SpreadColumn>> ReadAsync(
        BatchPlan plan, BatchResult result, CancellationToken token, params IReadOnlyList<string> builtIn)
    {
        var layouts = plan.Items
            .Join(result.Entries, item => item.Name, entry => entry.Name, (item, entry) => (Item: item, Entry: entry))
            .Where(run => run.Item.Skipped is null)
            .GroupBy(run => (run.Item.Layout!, NameOf(run.Item.Layout!, run.Item.Read.Required.Topology)));
        var columns = new List<SpreadColumn>();
        foreach (var layout in layouts)
        {
            var sites = new List<SpreadSite>();
            foreach (var (item, entry) in layout)
            {
                sites.Add(await ReadSiteAsync(SiteLoss.SitesOf(item.Read.Required)[0], entry, token));
            }

            var (file, name) = layout.Key;
            var isBuiltIn = file.Path is { } path && builtIn.Contains(Path.GetFullPath(path));
            var topology = layout.First().Item.Read.Required.Topology;
            columns.Add(new SpreadColumn(name, topology, Plans.OfLosses(topology, Acks.All), sites)
            {
                Argument = isBuiltIn ? file.Name : file.Path ?? file.Name,
                IsBuiltIn = isBuiltIn,
            });
        }

        return columns;
    }

    /// <summary>Replaces the page in the folder of the runs, and returns its path.</summary>
    public static string WritePage(IReadOnlyList<SpreadColumn> columns, string runs, long throughput)
    {
        var page = new BatchFolder(runs, _ => { }).Spread;
        WholeFile.Write(page, new SpreadDocument(columns, page, throughput).Page());
        return page;
    }

    // A layout that runs with other releases than its own gets a column for each.
    private static string NameOf(Layout layout, Topology launched) =>
        string.Join(", ", launched.Releases.Except(layout.Read().Releases).Select(release => $"{release}").Prepend(layout.Name));

    private static async Task<SpreadSite> ReadSiteAsync(string site, BatchEntry entry, CancellationToken token)
    {
        // An inconclusive run that was repeated is left out.
        var judgements = entry.Runs.GroupBy(run => run.Round).Select(round => round.Last().Judgement);
        var runs = new List<SpreadRun>();
        foreach (var folder in judgements.Select(judgement => judgement?.Folder).OfType<string>())
        {
            runs.AddRange(SpreadRun.Of(await RecordedRun.ReadAsync(folder, token)) is { } run ? [run] : []);
        }

        var isSound = entry.Outcome is BatchOutcome.Passed or BatchOutcome.Damaged or BatchOutcome.NotRun;
        var trouble = string.Join(' ', [$"Site {site}: {BatchOutcomes.Word(entry.Outcome)}.", .. entry.Reasons]);
        var earlyUndo = runs.Exists(run => run.IsInconclusive)
            ? $"Site {site} was back before the failover had ended. Let the scenario wait longer before its undo."
            : null;
        return new(site, runs) { Trouble = isSound ? earlyUndo : trouble, Report = entry.Report };
    }

    private static IEnumerable<BatchItem> On(BatchItem item, Layout layout)
    {
        var topology = layout.Read();
        if (topology.Unknown.Contains(Unit.Domain))
        {
            throw new ScenarioException([new Problem(layout.Name, 0, 0, "unknown", "a site is to lose power, and the topology doesn't say which zones share one; give sites in its place, or import the topology again with --same-site", null, [])]);
        }

        var waits = new LayoutWaits(item.Read.Required, topology);
        var failover = waits.Limit(LayoutWaits.SlowFailover);
        return
            from loss in Plans.OfLosses(topology, Acks.All).Rows
            where loss is { Kind: LossKind.Single, Unit: Unit.Domain, Nodes.Count: > 0 }
            let site = topology.DomainOf(topology.NodeNamed(loss.Nodes[0]))
            let losesRecords = loss.Topics.Any(topic => topic.LostByPowerLoss.Answer == Answer.Yes)
            let mayStop = PredictedOutages(loss)
            let named = item with { Name = $"{layout.Name} without {site}", Layout = layout, Arguments = [] }
            select BatchVariants.Fit(named, SiteLoss.On(item.Read, layout, site, losesRecords, mayStop, waits, failover));
    }

    // The run is there to show these outages. Without a quorum, nobody replaces a lost leader of any topic.
    private static MayStop PredictedOutages(PlanRow loss)
    {
        if (loss.Quorum is { Answer: not Answer.Yes })
        {
            return MayStop.WholeCluster;
        }

        var topics = loss.Topics.Where(alike => alike.Writable.Answer != Answer.Yes || alike.Readable.Answer != Answer.Yes);
        return new()
        {
            Topics = [.. topics.SelectMany(alike => alike.Topics)],
            Consumers = loss.Groups is { Answer: not Answer.Yes } ? [MayStop.AnyName] : [],
        };
    }
}

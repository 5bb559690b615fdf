using KafkaChaos.Importing;

namespace KafkaChaos.Tool;

/// <summary>The part of <c>init</c> that writes the batch file and the service's scenarios.</summary>
internal static class InitSuite
{
    private const string RotationText = "# Each night adds this many further built-in scenarios, in turn.\n"
        + $"# The break-* scenarios take turns, too, once they have passed on your releases and images.\n{Rotation.Key}: 2\n";

    /// <param name="draft">Gets the files.</param>
    /// <param name="layout">The team's cluster; null if only a service is tested.</param>
    /// <param name="service">Null if only the cluster is tested.</param>
    public static void Add(InitDraft draft, Layout? layout, ChosenService? service)
    {
        var entries = layout is null ? [] : ClusterScenarios(draft, layout);
        if (service is not null)
        {
            entries.Add(AddService(draft, layout ?? StandIn(draft), service));
        }

        var lines = entries.SelectMany(entry => new[] { $"  # {entry.Question}", $"  - {YamlText.Word(entry.Name)}" });
        var (topologies, ofCluster) = layout is null
            ? ("", "")
            : (TopologiesOf(draft), ClientsOf(draft) + LimitsOf(entries, layout.Read()) + RotationText);
        draft.Add(draft.SuitePath, $"""
            # The nightly suite. Add your own scenario files, or more names from kafkachaos list.
            {topologies}{ScenarioReader.BatchKey}:
            {string.Join('\n', lines)}
            {ofCluster}{AcceptedLines.Text(draft.Accepted)}
            """);
        var needed = draft.Source is null ? BatchFileReader.TopologiesKey : "import:";
        if (layout is not null && InitDraft.IsKeptWithout(draft.SuitePath, needed))
        {
            draft.Notes.Add($"To test your cluster as it is each night, {draft.SuitePath} needs this:\n{topologies.TrimEnd()}");
        }
    }

    private static string TopologiesOf(InitDraft draft) => draft.Source is { } source
        ? $"{BatchFileReader.TopologiesKey}:\n  - {OwnFilesReader.Write(source)}\n"
        : $"{BatchFileReader.TopologiesKey}: {Path.GetFileName(draft.TopologyPath)}\n";

    private static string ClientsOf(InitDraft draft) => draft.ClientLines is "" ? ""
        : $"# These run beside KafkaChaos's own clients. The gate and the nightly job read their files again.\n{draft.ClientLines}";

    private static string LimitsOf(List<SuiteEntry> entries, Topology topology)
    {
        var lines = from entry in entries
                    where entry.Scenario is not null && PauseLimits.Suggest(entry.Scenario) is not null
                    let usual = Durations.ExactSeconds(UsualPause.Of(entry.Scenario!))
                    select $"  {entry.Name}: {PauseLimits.Suggest(entry.Scenario!)}s  # usually {usual}\n";
        var comment = "# A longer stall of writing fails the nightly job. Each limit is twice the usual stall after that "
            + $"scenario's fault, and at least {PauseLimits.FewestSeconds} s.\n";
        var (own, ofNight) = (ClusterSettings.Of(topology).Tick, ClusterSettings.Of(topology with { Exists = false }).Tick);
        if (topology.Ensemble.Any() && own != ofNight)
        {
            comment += $"# Your files show no tickTime. The nightly job has {Durations.ExactSeconds(ofNight)}, and plan assumes "
                + $"ZooKeeper's {Durations.ExactSeconds(own)}, so its usual stall is longer.\n";
        }

        return string.Concat(lines) is [_, ..] limits ? $"{comment}{PauseLimits.Key}:\n{limits}" : "";
    }

    private static List<SuiteEntry> ClusterScenarios(InitDraft draft, Layout layout)
    {
        WarnOfGuessedZones(draft, layout.Read());

        var place = draft.MustSurvive;
        string[] names =
            ["lose-the-controller", $"lose-power-of-each-{place}-in-turn", "isolate-the-controllers-zone", "restart-one-node-at-a-time"];
        var items = OnLayout(names);
        var fitting = names.Zip(items, EntryOf).OfType<SuiteEntry>().ToList();
        var ofRelease = ReleaseVariant.Names.Zip(OnLayout(ReleaseVariant.Names), EntryOf).OfType<SuiteEntry>();
        return fitting.Count > 0
            ? [.. fitting, .. ofRelease]
            : throw Refusal.Of(layout.Name, $"no scenario can run on this cluster. {items[^1].Skipped}");

        IReadOnlyList<BatchItem> OnLayout(IEnumerable<string> builtIn) =>
            BatchVariants.On(BatchInput.Read([.. builtIn.Select(name => BuiltIns.Named(name)!)]).Items, [layout]);
    }

    private static SuiteEntry? EntryOf(string name, BatchItem item) => item.Skipped is null
        ? new(name, BuiltInScenarios.Read(name)!.Required.Question, item.Read.Required)
        : null;

    private static void WarnOfGuessedZones(InitDraft draft, Topology topology)
    {
        if (topology.Unknown.Contains(Unit.Zone))
        {
            var remedy = draft.Source is null ? $"Correct them in {draft.TopologyPath}" : "State them in your files";
            draft.Notes.Add($"The nodes' zones are a guess. {remedy}, or a green night says little about your cluster.");
        }
    }

    private static Layout StandIn(InitDraft draft)
    {
        var layout = BuiltIns.DefaultLayout();
        draft.Notes.Add(
            $"No cluster with several brokers was found, so the service is tested on the built-in topology {layout.Name}.");
        return layout;
    }

    private static SuiteEntry AddService(InitDraft draft, Layout layout, ChosenService service)
    {
        var name = service.Application.Name;
        var folder = Path.Combine(draft.Folder, name);
        var files = service.Application.Files.Select(file => Path.GetRelativePath(folder, file)).ToList();
        var section = ServiceScenarios.Section(files[0], name, service.Input, service.Outputs);
        section = YamlEdit.Set(section, ServiceReader.ComposeKey, _ => YamlEdit.List(files.Select(YamlEdit.Name)));
        foreach (var (file, text) in new ServiceScenarios(layout, section).Write())
        {
            draft.Add(Path.Combine(folder, file), text);
        }

        draft.Notes.Add(
            $"The inputs of {name} are JSON with only an id. If it needs more, set value under input in the files in {folder}.");
        if (InitDraft.IsKeptWithout(draft.SuitePath, $"- {YamlText.Word(name)}\n"))
        {
            draft.Notes.Add($"To test {name} every night, add this line to the scenarios in {draft.SuitePath}:\n  - {name}");
        }

        return new(name, $"Does {name} pass on every input when Kafka fails?", Scenario: null);
    }

    private sealed record SuiteEntry(string Name, string Question, Scenario? Scenario);
}

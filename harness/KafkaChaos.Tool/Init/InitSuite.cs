using KafkaChaos.Importing;
using KafkaChaos.Model;
using KafkaChaos.Planning;
using KafkaChaos.Runs;
using KafkaChaos.Scenarios;

namespace KafkaChaos.Tool;

/// <summary>The part of <c>init</c> that writes the batch file and the service's scenarios.</summary>
internal static class InitSuite
{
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
        var topologies = layout is null ? "" : $"{BatchFileReader.TopologiesKey}: {Path.GetFileName(draft.TopologyPath)}\n";
        draft.Add(draft.SuitePath, $"""
            # The nightly suite. Add your own scenario files, or more names from kafkachaos list.
            {topologies}{ScenarioReader.BatchKey}:
            {string.Join('\n', lines)}

            """);
        if (layout is not null && InitDraft.IsKeptWithout(draft.SuitePath, BatchFileReader.TopologiesKey))
        {
            draft.Notes.Add($"To test your own cluster, add this line to {draft.SuitePath}:\n  {topologies.TrimEnd()}");
        }
    }

    private static List<(string Name, string Question)> ClusterScenarios(InitDraft draft, Layout layout)
    {
        var topology = layout.Read();
        var (unit, place) = topology.Unknown.Contains(Unit.Domain) ? (Unit.Zone, "zone") : (Unit.Domain, "site");
        var plan = Plans.Of(layout.Name, topology, Acks.All, new PlanScope(Pairs: false, Transient: false));
        if (SurvivalDemand.Of(topology, plan, unit).Answer == Answer.No)
        {
            var command = InitDraft.CommandLine("plan", draft.TopologyPath);
            draft.Notes.Add(
                $"The suite may fail, because this cluster doesn't survive the loss of every {place}. To see why:\n  {command}");
        }

        if (topology.Unknown.Contains(Unit.Zone))
        {
            draft.Notes.Add(
                $"The zones in {draft.TopologyPath} are a guess. Correct them, or a green night says little about your cluster.");
        }

        string[] names =
            ["lose-the-controller", $"lose-power-of-each-{place}-in-turn", "isolate-the-controllers-zone", "restart-one-node-at-a-time"];
        var items = BatchVariants.On(BatchInput.Read([.. names.Select(name => BuiltIns.Named(name)!)]).Items, [layout]);
        var fitting = names.Where((_, index) => items[index].Skipped is null).ToList();
        return fitting.Count > 0
            ? fitting.ConvertAll(name => (name, BuiltInScenarios.Read(name)!.Required.Question))
            : throw Refusal.Of(layout.Name, $"no scenario can run on this cluster. {items[^1].Skipped}");
    }

    private static Layout StandIn(InitDraft draft)
    {
        var layout = BuiltIns.DefaultLayout();
        draft.Notes.Add(
            $"No cluster with several brokers was found, so the service is tested on the built-in topology {layout.Name}.");
        return layout;
    }

    private static (string Name, string Question) AddService(InitDraft draft, Layout layout, ChosenService service)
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

        return (name, $"Does {name} pass on every input when Kafka fails?");
    }
}

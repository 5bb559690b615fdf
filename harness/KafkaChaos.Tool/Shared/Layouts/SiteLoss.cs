using KafkaChaos.Model;
using KafkaChaos.Tool;

namespace KafkaChaos.Scenarios;

/// <summary>A scenario whose steps hit one site of another layout, to show what becomes of it.</summary>
internal static class SiteLoss
{
    private const string Loss = "expect: { producer: { lost: { at-least: 1 } } }";

    /// <summary>The sites that a scenario's steps name.</summary>
    public static IReadOnlyList<string> SitesOf(Scenario scenario) => [.. scenario.Steps.Select(step => step.Target).OfType<Target.Domains>().SelectMany(sites => sites.Names).Distinct()];

    /// <param name="read">A scenario whose steps name one site.</param>
    /// <param name="layout">Takes the place of its topology.</param>
    /// <param name="site">Takes the place of that site.</param>
    /// <param name="losesRecords">Whether the layout is predicted to lose records: then a run without a loss fails.</param>
    /// <param name="mayStop">What the plan doesn't promise without that site.</param>
    /// <param name="waits">Fits the steps' waits to that layout.</param>
    /// <param name="failover">How much longer an undo with a time may wait for the outcome.</param>
    public static ReadResult On(
        ReadResult read, Layout layout, string site, bool losesRecords, MayStop mayStop,
        LayoutWaits waits, TimeSpan failover)
    {
        var name = $"{read.Required.Name}.yaml";
        var root = (YamlMap)YamlDocument.Parse(read.Text, name, new Problems())!;
        var entries = root.Entries.Where(entry => entry.Key.Value != "expect").Select(entry => entry.Key.Value switch
        {
            "question" => entry with { Value = YamlScalar.Of($"What becomes of {layout.Name} when site {site} is lost?") },
            "topology" => entry with { Value = layout.Topology },
            "steps" => entry with { Value = Fit(entry.Value) },
            _ => entry,
        });
        IEnumerable<YamlEntry> expected = losesRecords ? ((YamlMap)YamlDocument.Parse(Loss, name, new Problems())!).Entries : [];
        var moved = root with { Entries = [.. entries, .. expected] };
        return ScenarioReader.ReadParts(mayStop.IsEmpty ? moved : MayStopReader.Put(moved, mayStop), name);

        YamlNode Fit(YamlNode steps)
        {
            var aimed = StepWaits.Change(Aim(steps, site), waits.Outage, waits.Limit);
            return aimed is YamlList list
                ? YamlEdit.List(list.Items.Select(step => AfterFailover(YamlEdit.Map(step), failover)))
                : aimed;
        }
    }

    // A site that is back before a slow failover has ended would look like one without which nothing can be written.
    private static YamlMap AfterFailover(YamlMap step, TimeSpan within)
    {
        if (!step.Entries.Any(StepWaits.IsUndo) || YamlEdit.ValueOf(step, "when") is not null)
        {
            return step;
        }

        var waiting = YamlEdit.Set(step, "when", _ => YamlScalar.Of("writes-as-predicted"));
        return YamlEdit.Set(waiting, "within", _ => StepWaits.Text(within));
    }

    private static YamlNode Aim(YamlNode node, string site) => node switch
    {
        YamlMap map => map with { Entries = [.. map.Entries.Select(entry => entry with { Value = entry.Key.Value is "domain" or "site" ? YamlScalar.Of(site) : Aim(entry.Value, site) })] },
        YamlList list => list with { Items = [.. list.Items.Select(item => Aim(item, site))] },
        _ => node,
    };
}

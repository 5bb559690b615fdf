using System.Text;
using KafkaChaos.Model;
using KafkaChaos.Planning;
using KafkaChaos.Scenarios;

namespace KafkaChaos.Runs;

/// <summary>The steps of a run that belong to one row of its table.</summary>
/// <param name="Title">Of the row.</param>
/// <param name="First">The index of the first.</param>
/// <param name="Last">The index of the last.</param>
/// <param name="LostZone">The zone that dies in them; null if none does.</param>
internal sealed record MoveRow(string Title, int First, int Last, string? LostZone = null);

/// <summary>Writes a runbook's stages as the steps of a scenario.</summary>
/// <param name="topology">Today's.</param>
internal sealed class MoveSteps(Topology topology)
{
    private const string InSync = "full-in-sync";
    private const string Written = "writes-succeed";

    // Far below what the load writes, so that the copying is still under way when the zone dies.
    private const long Trickle = 1_000;

    private readonly string _within = UpgradeSteps.WithinOf(topology);
    private readonly string _healthy = topology.Brokers.Any() ? InSync : "quorum-whole";
    private readonly StringBuilder _text = new();
    private readonly List<MoveRow> _rows = [];
    private readonly List<string> _lost = [];
    private int _count;

    public string Text => _text.ToString();

    public IReadOnlyList<MoveRow> Rows => _rows;

    /// <param name="runbook">With at least one stage.</param>
    /// <param name="withLosses">Whether a zone dies in each stage that the runbook says can lose one.</param>
    public MoveSteps Take(Runbook runbook, bool withLosses)
    {
        var (titles, expendableBefore) = (new List<string>(), runbook.ExpendableZones);
        foreach (var (index, stage) in runbook.Stages.Index())
        {
            titles.Add($"{index + 1}. {stage.Title}");
            if (stage.Step is not { } step)
            {
                continue;
            }

            var first = _count;
            var lost = Take(step, withLosses ? stage.ExpendableZones : [], runbook.Files.Count > 0 ? expendableBefore : []);
            _rows.Add(new(string.Join("; ", titles), first, _count - 1, lost));
            (titles, expendableBefore) = ([], stage.ExpendableZones);
        }

        return this;
    }

    /// <summary>Cuts the power of each site in turn, until the rest can be written again by itself.</summary>
    public MoveSteps LoseSites(IEnumerable<string> sites)
    {
        foreach (var site in sites)
        {
            Add(_healthy, $"power-off: {{ site: {YamlText.Word(site)} }}");
            Add(Written, $"power-on: {{ site: {YamlText.Word(site)} }}");
            _rows.Add(new($"Then site {site} loses power", _count - 2, _count - 1));
        }

        return this;
    }

    /// <returns>The zone that is lost; null if none is.</returns>
    private string? Take(StageStep step, IReadOnlyList<string> expendable, IReadOnlyList<string> expendableBefore)
    {
        if (step.Options is FaultOptions.Reassignment how && Choose(expendable.Intersect(expendableBefore)) is { } midway)
        {
            Add(_healthy, TextOf(step with { Options = how with { Throttle = Trickle, Waits = false } }));
            Lose(midway, when: Written);
            Add("every-node-serves", TextOf(step with { Options = how with { Topics = [] } }));
            return midway;
        }

        Add(_healthy, TextOf(step));
        var zone = Choose(expendable);
        if (zone is not null)
        {
            Lose(zone, when: _healthy);
        }

        return zone;
    }

    // The one that was lost longest ago, or never.
    private string? Choose(IEnumerable<string> zones) => zones.MinBy(_lost.LastIndexOf);

    private void Lose(string zone, string when)
    {
        _lost.Add(zone);
        Add(when, $"kill: {{ zone: {YamlText.Word(zone)} }}");
        Add(Written, $"start: {{ zone: {YamlText.Word(zone)} }}");
    }

    private static string TextOf(StageStep step)
    {
        var kind = FaultKind.Of(step.Fault);
        var target = step.Nodes.Count == 0 ? [] : StepText.Where(Target.Node([.. step.Nodes.Select(node => node.Name)]));
        var options = step.Options is null ? [] : FaultReader.Of(kind).Write(step.Options);
        return $"{kind.Key}: {YamlText.Map([.. target, .. options])}";
    }

    // The load begins early, so that a reassignment finds records to copy.
    private void Add(string when, string step)
    {
        var begin = _count++ == 0 ? "after: 10s" : $"when: {when}, within: {_within}";
        _text.Append("  - { ").Append(begin).Append(", ").Append(step).Append(" }\n");
    }
}

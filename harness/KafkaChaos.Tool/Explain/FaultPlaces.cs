namespace KafkaChaos.Tool.Explain;

/// <summary>Sends the faults that hit zones or sites to each place of a new layout in turn.</summary>
internal sealed class FaultPlaces
{
    private readonly Topology _before;
    private readonly Topology _after;
    private readonly IReadOnlyList<ScriptStep> _steps;
    private readonly LostNodes _hit;

    public FaultPlaces(Topology before, Topology after, IReadOnlyList<ScriptStep> steps)
    {
        (_before, _after, _steps) = (before.AtLaunch, after.AtLaunch, steps);
        _hit = new(_before, steps.Where(step => step.IsFault && IsOfPlaces(step)).SelectMany(step => step.Nodes), []);
    }

    /// <summary>The places of the first run, and then the others. If all faults name nodes, there is one empty turn.</summary>
    public IEnumerable<IReadOnlyList<string>> Turns => _hit.Places.Count == 0 ? [[]] : _hit.Rotations(_after);

    /// <summary>Such as <c>site west</c>; null for no places.</summary>
    public string? Describe(IReadOnlyList<string> places) =>
        places.Count == 0 ? null : $"{Plurals.Noun(places.Count, _hit.Unit.Noun())} {Names.And(places)}";

    /// <summary>The steps for one of the <see cref="Turns"/>. A step that finds no node there is left out.</summary>
    public List<ScriptStep> At(IReadOnlyList<string> places)
    {
        var (moved, skipped) = (new List<ScriptStep>(), TimeSpan.Zero);
        var instead = _hit.Places.Zip(places).ToDictionary();
        foreach (var step in _steps)
        {
            var target = IsOfPlaces(step) ? Move(step, instead) : step.Step.Target;
            if (target is Target.Zones { Names.Count: 0 })
            {
                skipped += step.Step.After;
                continue;
            }

            moved.Add((IsSame(target, step.Step.Target) ? step : step.Aimed(target)).Delayed(skipped));
            skipped = TimeSpan.Zero;
        }

        return moved;
    }

    private static bool IsOfPlaces(ScriptStep step) =>
        step is { Step.Target.IsOfPlaces: true, Nodes.Count: > 0 } && !step.Step.Fault.ChangesMembers();

    private static bool IsSame(Target target, Target other) => StepText.Where(target).SequenceEqual(StepText.Where(other));

    private Target Move(ScriptStep step, Dictionary<string, string> instead)
    {
        var only = step.Step.Target.Only;
        var zones = _before.Nodes.Where(node => step.Nodes.Contains(node.Name)).Select(node => node.Zone).Distinct().ToList();
        if (_hit.Unit == Unit.Zone)
        {
            return Target.Zone([.. zones.Select(zone => instead.GetValueOrDefault(zone, zone))]) with { Only = only };
        }

        var sites = zones.Select(SiteOf).Distinct().ToList();
        var isWhole = step.Step.Target is not Target.Zones && sites.TrueForAll(site => !Occupied(_before, site).Except(zones).Any());
        var target = isWhole ? Target.Site([.. sites.Select(Other)]) : Target.Zone([.. zones.SelectMany(Counterparts)]);
        return target with { Only = only };

        string SiteOf(string zone) => _before.Zones.First(known => known.Name == zone).Domain;

        string Other(string site) => instead.GetValueOrDefault(site, site);

        // A site that comes back zone by zone does so elsewhere, too. Its last zone stands for all that are left there.
        IEnumerable<string> Counterparts(string zone)
        {
            var (old, now) = (Occupied(_before, SiteOf(zone)), Occupied(_after, Other(SiteOf(zone))));
            return now.Skip(old.IndexOf(zone)).Take(zone == old[^1] ? now.Count : 1);
        }

        List<string> Occupied(Topology layout, string site) =>
        [
            .. layout.Nodes.Where(node => layout.DomainOf(node) == site && (only ?? node.Kind) == node.Kind)
                .Select(node => node.Zone)
                .Distinct(),
        ];
    }
}

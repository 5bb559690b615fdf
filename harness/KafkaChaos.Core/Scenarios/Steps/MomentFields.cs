using KafkaChaos.Model;

namespace KafkaChaos.Scenarios;

/// <summary>The keys of a condition that aims a step at a moment.</summary>
internal static class MomentFields
{
    public static readonly Field<string> Named = new(
        "moment",
        Words.Choice([.. ProtocolMoment.All.Select(moment => (moment.Name, moment.Name))]),
        "A moment of the protocols, inside which the fault must fall. "
            + string.Join(' ', ProtocolMoment.All.Select(moment => $"{moment.Name}: {moment.Clause} ({moment.Owners}).")));

    public static readonly Field<string> Log = new(
        "log",
        Words.Text("a part of a log line"),
        "Plain text in a line of a node's log. The fault must fall within 1 s of that line, or before the line of until.");

    public static readonly Field<string> Until = new(
        "until", Words.Text("a part of a log line"), "With log: plain text in the line that ends the moment.");

    public static readonly Field<Target> Of = new(
        "of", new TargetReader(), "With moment or log: the nodes whose moment counts. The default is all nodes.");

    /// <returns>Null if the section names no moment, or a wrong one.</returns>
    public static Condition.InMoment? Read(Section section)
    {
        var (name, text, until, nodes) = (section.Get(Named), section.Get(Log), section.Get(Until), section.Get(Of));
        if (section.Has(Until) && !section.Has(Log))
        {
            section.Error(Until, $"belongs to {Log.Name}; leave it out");
        }

        if (section.Has(Of) && !section.Has(Named) && !section.Has(Log))
        {
            section.Error(Of, $"belongs to {Named.Name} or {Log.Name}; leave it out");
        }

        foreach (var (key, part) in new[] { (Log, text), (Until, until) })
        {
            if (part?.Value.Contains('\n', StringComparison.Ordinal) == true && !section.Reading.IsStored)
            {
                section.Error(key, "has a line break, but a log is searched line by line; give a part of one line");
            }
        }

        if (section.Has(Of) && nodes is null)
        {
            return null;
        }

        return name is not null ? new Condition.NamedMoment(name.Value) { Of = nodes?.Value }
            : text is not null ? new Condition.LoggedLine(text.Value, until?.Value) { Of = nodes?.Value }
            : null;
    }

    /// <returns>Why no run could see the moment; null if one can.</returns>
    public static string? Objection(Condition.InMoment awaited, Reading reading)
    {
        if (reading.Running is not null)
        {
            return "KafkaChaos doesn't follow the logs of a running cluster; wait for a condition, or give after";
        }

        if (reading.Places is not { Complete: true } places)
        {
            return null;
        }

        var reach = awaited.Of is null ? null : PossibleNodes.Of(awaited.Of, reading);
        var moment = awaited.Moment;
        var owners = places.Nodes.Where(node => reach?.Nodes.Contains(node.Name) != false && moment.SignOf(node) is not null);
        if (!owners.Any())
        {
            var lacking = reach is null ? "the topology has none" : $"the key \"{Of.Name}\" names none";
            return $"only {moment.Owners} have the moment {moment.Name}, and {lacking}";
        }

        // A stored run must open, even if it waited in vain.
        if (reading.IsStored)
        {
            return null;
        }

        var names = owners.Select(node => node.Name).ToHashSet();
        if (reading.Steps.Order.AreSilent(names, reach))
        {
            return $"the moment {moment.Name} can't come: every node that could have it is down or paused since an "
                + "earlier step; let the step before bring one back, with wait: nothing";
        }

        var tooOld =
            from node in owners
            let rule = moment.SignOf(node)!.Needs
            let version = reading.Steps.Versions.Running(node)
            where rule is not null && version is not null && !rule.Holds(version)
            select $"{ProjectVersion.Name(node.Kind, version)} lacks the moment {moment.Name}: only from {rule.Since} on, "
                + $"{rule.What}; give {Log.Name} with a line of that release";
        return tooOld.FirstOrDefault();
    }
}

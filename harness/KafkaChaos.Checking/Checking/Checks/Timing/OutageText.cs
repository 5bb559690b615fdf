using KafkaChaos.Histories;
using KafkaChaos.Model;
using KafkaChaos.Planning;
using static KafkaChaos.Model.Durations;

namespace KafkaChaos.Checking;

/// <summary>The sentences about an incident, and about those of its kind that came with it.</summary>
internal static class OutageText
{
    public static string Describe(Trial trial, Incident outage) => FactText.Sentences(Tell(trial, outage), Yardstick(outage));

    /// <summary>Who stopped for how long, and what ended it.</summary>
    public static string Tell(Trial trial, Incident outage) => outage switch
    {
        { Stall.IsOpen: true } => $"{Stopped(trial, outage)}, and was not back when the run ended.",
        { NeededUndo: true, Kind: StallKind.Service } => $"{Stopped(trial, outage)}, until {AfterUndo(trial, outage)}.",
        { NeededUndo: true } => $"{Stopped(trial, outage)}, and came back only {AfterUndo(trial, outage)}.",
        _ => $"{Stopped(trial, outage)}.",
    };

    /// <returns>Null unless only its length makes it an outage.</returns>
    public static string? Yardstick(Incident outage) => outage is { HasStopped: false, Stall.IsOpen: false, IsOutage: true }
        ? $"An ordinary failover takes up to {Seconds(outage.Explained.Ordinary)}."
        : null;

    /// <summary>Who stopped for how long, without a full stop.</summary>
    public static string Stopped(Trial trial, Incident incident)
    {
        var together = trial.Incidents.All
            .Where(other => (other.Kind, other.IsOutage) == (incident.Kind, incident.IsOutage))
            .Where(other => other.Span.Contains(incident.Span.Middle))
            .Union([incident])
            .ToList();
        var noun = incident.Stall.Producer is null ? "consumer" : "partition";
        var subject = Subject(trial, together, names => LimitText.NamedOrCounted(names, noun));
        var isOfSeveral = incident.Kind == StallKind.Write || together.Exists(other => other.Stall.Client != incident.Stall.Client);
        var length = isOfSeveral
            ? Longest(together.ConvertAll(other => Span.Earlier(other.Length, incident.Length)))
            : Seconds(incident.Length);
        return incident.Kind switch
        {
            StallKind.SlowWrite => $"{subject} was late by up to {Seconds(incident.Length)}",
            StallKind.Service => $"Inputs of {incident.Stall.Client} waited for {length}",
            StallKind.Quorum => $"{subject} {(incident.HasStopped ? "was lost" : "accepted no write")} for {length}",
            _ => $"{subject} stopped for {length}",
        };
    }

    /// <summary>Counts the outages of a kind, of which a summary tells only the worst.</summary>
    /// <returns>Null unless there were several.</returns>
    public static string? Repeats(Trial trial, StallKind kind) =>
        trial.Incidents.CountOutages(kind) is > 1 and var count ? $"There were {count} outages in all." : null;

    /// <summary>Tells what never came back, and then the outage that cost the most time. All must be of one kind.</summary>
    public static string? UntilUndo(Trial trial, IReadOnlyList<Incident> all)
    {
        var worst = all.DistinctBy(stopped => stopped.Undo).Select(Beside)
            .MaxBy(alike => Span.Total(alike.Select(stopped => stopped.Length)));
        var sentences =
            from stopped in all.Where(outage => outage.Stall.IsOpen).Union(worst ?? [])
            group stopped by stopped.Stall.IsOpen into alike
            orderby alike.Key descending
            let subject = Subject(trial, [.. alike], names => Names.Some([.. names.Distinct().Order(StringComparer.Ordinal)]))
            let longest = Longest([.. alike.Select(outage => outage.Length)])
            select alike.Key
                ? $"{subject} stopped, and was not back when the run ended ({longest} later)."
                : $"{subject} stopped until {alike.First().Undo!.Name} ({longest}).";
        return string.Join(' ', sentences) is { Length: > 0 } text ? text : null;

        // Overlapping faults make one outage.
        List<Incident> Beside(Incident stopped) =>
        [
            .. all.Where(other => other.NeededUndo == stopped.NeededUndo)
                .Where(other => ReferenceEquals(other.Undo, stopped.Undo) || other.Span.Contains(stopped.Undo!.Requested)),
        ];
    }

    public static FaultAction LastUndoIn(Trial trial, Incident outage) =>
        Disruptions.Undos(trial).Last(action => action.Requested <= Span.Later(outage.Span.To, outage.Undo!.Requested));

    // The time after the undo is told if it was most of the outage.
    private static string AfterUndo(Trial trial, Incident outage)
    {
        var undo = LastUndoIn(trial, outage);
        var place = PlaceOf(trial.Scenario.Topology, undo.Nodes);
        var sinceUndo = outage.Span.To - undo.Requested;
        var delay = sinceUndo > outage.Length / 2 && sinceUndo < outage.Length ? $"{Seconds(sinceUndo)} " : "";
        return undo.Fault switch
        {
            _ when outage.Undo!.Within?.Fault == Fault.RebuildQuorum => $"after {outage.Undo.Name}",
            Fault.PowerOn => $"{delay}after {place} had power again",
            Fault.Start => $"{delay}after the start of {place}",
            _ => $"{delay}after the {undo.Kind.Noun} of {place}",
        };
    }

    // A zone that is in no site has one of its own name.
    private static string PlaceOf(Topology topology, IReadOnlyList<string> nodes)
    {
        var site = topology.AtLaunch.Nodes.GroupBy(topology.DomainOf)
            .Where(members => members.Any(node => node.Zone != members.Key))
            .FirstOrDefault(members => members.Select(node => node.Name).ToHashSet().SetEquals(nodes));
        return site is null ? NodeNames.Of(topology, nodes) : $"site {site.Key}";
    }

    private static string Subject(Trial trial, List<Incident> alike, Func<IEnumerable<string>, string> list)
    {
        var stalls = alike.ConvertAll(incident => incident.Stall);
        var clients = stalls.Select(stall => stall.Client).Distinct().ToList();
        var by = trial.Scenario.Load?.Producers.Count > 1 && clients is [var only] ? $" by {only}" : "";
        return stalls[0].Kind switch
        {
            StallKind.Quorum => "The quorum",
            StallKind.Read => $"Reading by {list(clients)}",
            StallKind.Service => $"The service {list(clients)}",
            StallKind.Commit => $"Committing by {list(clients)}",
            _ when stalls.DistinctBy(stall => (stall.Client, stall.Partition)).Count() == trial.Writers.Count => "All writing",
            _ => $"Writing to {list(stalls.Select(stall => $"{stall.Partition}"))}{by}",
        };
    }
}

using System.Globalization;

namespace KafkaChaos.Tool;

/// <summary>What a spread says of a layout, for people who have never seen ZooKeeper.</summary>
internal static class SpreadWords
{
    // Zones are what a reader chooses between, until there are so many sites that their number is the point.
    private const int ManySites = 3;

    // A chance that is higher would show itself in 95 of 100 such series of runs.
    private const double Doubt = 0.05;

    private static readonly string[] Numbers = ["no", "one", "two", "three", "four", "five"];

    /// <summary>Such as <c>three sites</c>, or <c>zones a and c with a tiebreaker</c>.</summary>
    public static string Places(Topology topology)
    {
        var sites = topology.Brokers.Select(topology.DomainOf).Distinct().ToList();
        var zones = topology.Brokers.Select(broker => broker.Zone).Distinct().ToList();
        var places = sites.Count >= ManySites
            ? $"{Numbers.ElementAtOrDefault(sites.Count) ?? Plurals.Count(sites.Count)} sites"
            : ZonesOf(zones);
        return topology.Nodes.Select(topology.DomainOf).Except(sites).Any() ? $"{places} with a tiebreaker" : places;
    }

    public static string ZonesOf(IReadOnlyList<string> zones) => $"{Plurals.Noun(zones.Count, "zone")} {Names.Zones(zones)}";

    public static string Outcome(SpreadColumn column) => column.Result switch
    {
        SpreadResult.LostRecords => "Records are lost",
        SpreadResult.StoppedWriting => "Writing stops",
        SpreadResult.LostQuorum => "The quorum is lost",
        SpreadResult.Lucky => column.MayLose ? "Records can be lost" : "Writing can stop",
        SpreadResult.KeptWriting => "Writing goes on",
        _ => "Not proved",
    };

    /// <summary>Why a layout is not safe; null if it is, or if nothing is proved.</summary>
    public static string? Cause(SpreadColumn column)
    {
        var hasNoCopyLeft = column.Topology.Brokers.All(broker => column.Down.Contains(broker.Name));
        var ofRun = column.Runs.OrderByDescending(run => (run.Lost, run.Waits)).FirstOrDefault()?.Cause;
        var zones = column.Topology.Brokers.Select(broker => broker.Zone).Distinct().ToList();
        return column.Result switch
        {
            SpreadResult.KeptWriting or SpreadResult.NotProved => null,
            SpreadResult.Lucky => column.MayLose ? "Records can be lost if copies are out of sync." : "Too few copies may be left.",
            SpreadResult.LostRecords when hasNoCopyLeft =>
                $"All copies are in that one site ({ZonesOf(zones)}), and the newest records were on no disk yet.",
            SpreadResult.LostRecords => ofRun,
            _ => (column.Worst.KeepsQuorum ? null : Votes(column)) ?? ofRun,
        };
    }

    /// <summary>The records that the worst site took. A site without a good run may be the one that takes some.</summary>
    public static string Loss(SpreadColumn column) => column switch
    {
        { Worst.Lost: > 0 and var lost, Runs.Count: var runs } => $"{Plurals.Count(lost)}{(runs > 1 ? $" in {runs} runs" : "")}",
        { IsComplete: false } => "not ruled out",
        _ => column.MayLose ? "0, but possible" : "0",
    };

    /// <summary>The longest stop of writing. The site that took the most records need not be the one that had it.</summary>
    public static string Pause(SpreadColumn column)
    {
        var longest = column.Sites.MaxBy(site => (site.HasProvedStop, site.Waits, site.Pauses.DefaultIfEmpty().Max()))!;
        return longest.HasProvedStop ? Pause(longest)
            : !column.IsComplete ? "not proved"
            : column.MayStop ? $"{Pause(longest)}, but may last"
            : Pause(longest);
    }

    /// <summary>For how long writing stopped, such as <c>13 s</c> or <c>until the site is back</c>: how long that takes, no test can tell.</summary>
    public static string Pause(SpreadSite site) => site switch
    {
        { HasProvedStop: true } => "until the site is back",
        { Waits: true } => "for an unknown time",
        { Pauses: [var least, .., var most] } => $"{Durations.WholeSeconds(least)} to {Durations.WholeSeconds(most)}",
        _ => Durations.WholeSeconds(site.Pauses[0]),
    };

    /// <summary>What the other sites add to a write, by the layout's distances and not by this machine's noise.</summary>
    public static string Wait(Topology topology) => ZoneTraffic.Of(topology)?.RoundTrip switch
    {
        null => "not known",
        { Ticks: 0 } => "nothing",
        { } roundTrip => Durations.Milliseconds(roundTrip),
    };

    /// <summary>Such as <c>1.5 MB/s</c>.</summary>
    public static string Rate(long throughput) => string.Create(CultureInfo.InvariantCulture, $"{throughput / 1e6:#,0.###} MB/s");

    /// <summary>What that share of the throughput comes to in a day.</summary>
    public static string Gigabytes(double share, long throughput)
    {
        var amount = ZoneTraffic.PerDay(share, throughput);
        return $"{amount.ToString(amount < 10 ? "0.##" : "#,0", CultureInfo.InvariantCulture)} GB";
    }

    /// <summary>What stands behind a layout's row.</summary>
    public static IEnumerable<string?> Notes(SpreadColumn column, long throughput) =>
    [
        $"It ran {Names.And(column.Topology.Releases.Select(release => $"{release.Kind} {release.Version}"))}.",
        $"Site {column.Worst.Name} took {Names.Some(column.Down)} with it. {Votes(column)}".TrimEnd(),
        Never(column) is { } rest ? $"If that site never comes back, {rest}" : null,
        column is { Worst.Lost: 0, Runs.Count: > 1 and var runs }
            ? string.Create(CultureInfo.InvariantCulture, $"After {runs} runs without a loss, up to {100 * (1 - Math.Pow(Doubt, 1.0 / runs)):0}% of such failures could still lose records.")
            : null,
        column.Traffic is { Total: > 0 } traffic
            ? $"Between zones go {Gigabytes(traffic.Copies, throughput)} of copies, and {Gigabytes(traffic.Clients, throughput)} "
                + "from and to clients, if those are spread as the brokers are, and read each record once."
            : null,
        column.Writes is [var least, .., var most]
            ? $"A typical write took {Durations.Milliseconds(least)} to {Durations.Milliseconds(most)} on this machine."
            : null,
    ];

    /// <summary>The settings that the length of a pause depends on.</summary>
    public static string Timeouts(IEnumerable<SpreadColumn> columns)
    {
        var timeouts =
            from column in columns
            let settings = ClusterSettings.Of(column.Topology)
            let session = Durations.Seconds(settings.Session)
            let quorum = Durations.Seconds(settings.IsKRaft ? settings.FetchTimeout : settings.SyncLimit)
            select settings.IsKRaft
                ? $"broker.session.timeout.ms ({session}) and controller.quorum.fetch.timeout.ms ({quorum})"
                : $"zookeeper.session.timeout.ms ({session}) and syncLimit ({quorum})";
        return $"Stalls depend on {string.Join(", or ", timeouts.Distinct())}, and on the client's timeouts.";
    }

    private static string? Votes(SpreadColumn column)
    {
        var voters = (column.Topology.IsKRaft ? column.Topology.Controllers : column.Topology.Voters).ToList();
        var left = voters.Count(voter => !column.Down.Contains(voter.Name));
        return column.Topology.ZooKeeper is { Groups.Count: > 0 }
            ? null
            : $"{left} of {voters.Count} votes were left, and {Quorum.Majority(voters.Count)} are needed.";
    }

    // What remains after a fire.
    private static string? Never(SpreadColumn column) => column switch
    {
        { Result: SpreadResult.NotProved } => null,
        _ when column.Topology.Brokers.All(broker => column.Down.Contains(broker.Name)) => "nothing is left.",
        { Worst.KeepsQuorum: false } => "the other copies remain, but nothing can be written until somebody rebuilds the quorum.",
        { Worst.Waits: true } => "the other copies remain. To write, add a broker or lower min.insync.replicas.",
        _ => "the rest goes on, and new servers can join it.",
    };
}

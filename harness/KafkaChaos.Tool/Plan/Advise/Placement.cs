namespace KafkaChaos.Tool;

/// <summary>What of a placement is in one zone.</summary>
internal sealed record ZoneShare(string Zone, string Domain, int Voters, int Brokers);

/// <summary>What the loss of one domain or zone does to a placement, as its plan has it.</summary>
/// <param name="Lost">Its name.</param>
/// <param name="Quorum">Whether a majority of the voters lives.</param>
/// <param name="Writable">Whether every topic and consumer group goes on, if all replicas were in sync.</param>
/// <param name="PowerSafe">Whether no acknowledged record can be lost by its power loss, whatever the in-sync set was.</param>
/// <param name="Because">The reasons for the quorum, the writes and the records.</param>
internal sealed record LossAnswer(string Lost, bool Quorum, bool Writable, bool PowerSafe, IReadOnlyList<string> Because);

/// <summary>One way to place voters and brokers.</summary>
/// <param name="Name">Such as <c>today</c>.</param>
/// <param name="Shares">Every zone.</param>
/// <param name="Domains">The loss of every domain that has nodes.</param>
/// <param name="Zones">The same for zones.</param>
internal sealed record Placement(
    string Name, IReadOnlyList<ZoneShare> Shares, IReadOnlyList<LossAnswer> Domains, IReadOnlyList<LossAnswer> Zones)
{
    public static Placement Of(string name, Topology layout)
    {
        var rows = Plans.WithStorage(layout, Acks.All);
        var shares =
            from zone in layout.Zones
            let nodes = layout.Visible.Where(node => node.Zone == zone.Name)
            select new ZoneShare(zone.Name, zone.Domain, nodes.Count(node => node.CanVote), nodes.Count(node => node.IsBroker));
        return new(name, [.. shares], Losses(Unit.Domain), Losses(Unit.Zone));

        List<LossAnswer> Losses(Unit unit) =>
        [
            .. from row in rows
               where row.Unit == unit
               let cells = row.Topics.SelectMany(topic => new[] { topic.Writable, topic.LostByPowerLoss }).Prepend(row.Quorum)
               select new LossAnswer(
                   layout.PlaceOf(layout.NodeNamed(row.Nodes[0]), unit),
                   row.Quorum is not { Answer: not Answer.Yes },
                   LossEffect.Stops(row) is null,
                   !LossEffect.LosesRecords(row, byKill: false),
                   [.. cells.OfType<Cell>().Select(cell => cell.Reason).Distinct()]),
        ];
    }
}

using KafkaChaos.Model;

namespace KafkaChaos.Planning;

/// <summary>Holds the harms that a team accepts against what the plan says of each place.</summary>
/// <param name="topology">What is planned.</param>
/// <param name="accepted">The team's lines. Those whose place the topology lacks accept nothing.</param>
internal sealed class PlaceHarms(Topology topology, IReadOnlyList<AcceptedHarm> accepted)
{
    /// <summary>Whether the plan shows a line's harm for its place. Stopped transactions are an outage here.</summary>
    public static bool Predicts(AcceptedHarm line, Topology topology, TopicAcks acks)
    {
        if (!line.IsIn(topology))
        {
            return false;
        }

        var launched = topology.AtLaunch;
        var row = new LossTable(launched, acks).Row(LossKind.Single, line.Unit, line.Place, line.NodesIn(topology), 1);
        return line.Harm == PlaceHarm.PossibleLoss
            ? LossEffect.LosesRecords(new VolatileData(launched).Apply(row), byKill: false)
            : LossEffect.Stops(row) is not null
                || row.Transactions is { Answer: not Answer.Yes }
                || PartitionLoss.Of(launched, [row], acks).Count > 0;
    }

    /// <summary>A loss as it would be without its accepted harm.</summary>
    public PlanRow Unaccepted(PlanRow row)
    {
        var (goesOn, keepsRecords) = (Cell.Yes("The outage is accepted."), Cell.No("The possible loss is accepted."));
        if (Covers(row, PlaceHarm.Outage))
        {
            var topics = row.Topics.Select(topic => topic with { Readable = goesOn, Writable = goesOn });
            row = row with { Quorum = null, Controller = null, Groups = null, Topics = [.. topics] };
        }

        if (Covers(row, PlaceHarm.PossibleLoss))
        {
            var topics = row.Topics.Select(topic => topic with { LostByKill = keepsRecords, LostByPowerLoss = keepsRecords });
            row = row with { ErasesData = false, Topics = [.. topics] };
        }

        return row;
    }

    /// <summary>The counts of partitions that places of a kind take, unless their outage is accepted.</summary>
    public IEnumerable<PartitionLoss> UnacceptedPartitions(Plan plan, Unit unit) => plan.Partitions
        .Where(loss => loss.Unit == unit && !plan.Rows.Any(row => IsOf(loss, row) && Covers(row, PlaceHarm.Outage)));

    /// <summary>The lines that would accept all that the loss of one place of this or a smaller kind does.</summary>
    /// <remarks>Of places with the same nodes, only the largest gets a line.</remarks>
    public List<AcceptedHarm> Missing(Plan plan, Unit largest)
    {
        var partitions = UnacceptedPartitions(plan, largest).ToList();
        var lines =
            from row in plan.Rows
            where row.Kind == LossKind.Single && row.Unit.Size() <= largest.Size()
            orderby row.Unit.Size() descending
            from harm in HarmsOf(row)
            let line = new AcceptedHarm(row.Unit, topology.PlaceOf(topology.NodeNamed(row.Nodes[0]), row.Unit), harm)
            where line.IsIn(topology)
            select (Line: line, Nodes: string.Join(' ', row.Nodes.Order(StringComparer.Ordinal)));
        return [.. lines.DistinctBy(entry => (entry.Nodes, entry.Line.Harm)).Select(entry => entry.Line)];

        IEnumerable<PlaceHarm> HarmsOf(PlanRow row)
        {
            var rest = Unaccepted(row);
            if (LossEffect.Stops(rest) is not null || partitions.Exists(loss => IsOf(loss, row)))
            {
                yield return PlaceHarm.Outage;
            }

            if (LossEffect.LosesRecords(rest, byKill: false))
            {
                yield return PlaceHarm.PossibleLoss;
            }
        }
    }

    private static bool IsOf(PartitionLoss loss, PlanRow row) =>
        row.Kind == LossKind.Single && row.Unit == loss.Unit && LossNames.NameOf(row) == loss.Name;

    private bool Covers(PlanRow row, PlaceHarm harm) =>
        accepted.Any(line => line.Harm == harm && line.IsLossOf(row.Nodes, topology));
}

namespace KafkaChaos.Tool.Explore;

/// <summary>The steps that change a cluster for good, each with those that must come before it.</summary>
/// <remarks>The reader of scenarios knows which of them a layout permits, so this class only proposes them.</remarks>
/// <param name="topology">With its spare nodes.</param>
/// <param name="release">Of Kafka, to which scenarios may upgrade; null if there is none.</param>
internal sealed class LastingChanges(Topology topology, string? release)
{
    private readonly Topology _launched = topology.AtLaunch;
    private readonly Aim _cluster = Aim.Everything(topology.AtLaunch);

    public IEnumerable<Move> All => OfVoters().Concat(OfBrokers()).Concat(OfReleases()).Append(HigherRate)
        .Select(move => move with { IsLasting = true });

    private Move HigherRate => new(Fault.SetRate, _cluster, $"rate: {2 * IdeaMaker.MostRecords}/s");

    private Move MakeDynamic => new(Fault.MakeDynamic, _cluster, "");

    // A static ensemble can change by a rolling restart, and a static quorum of controllers can't.
    private Move[] BeforeNewVoters => topology.IsKRaft ? [MakeDynamic] : [];

    private IEnumerable<Move> OfVoters()
    {
        yield return MakeDynamic;
        foreach (var spare in topology.Nodes.Where(node => node is { IsSpare: true, CanVote: true }))
        {
            yield return new(Fault.AnnounceVoters, _cluster, "") { Preparations = BeforeNewVoters };
            yield return new(Fault.AddVoter, Aim.Of([spare]), "") { Preparations = BeforeNewVoters };
        }

        var voters = _launched.Members.Where(node => node.CanVote).ToList();
        foreach (var voter in voters.Count > 2 ? voters : [])
        {
            yield return new(Fault.RemoveVoter, Aim.Of([voter]), "") { Preparations = BeforeNewVoters };

            // A lost voter that is a broker, too, would have to be replaced before the cluster could recover.
            var lost = voters.FindAll(other => other != voter);
            if (!lost.Exists(node => node.IsBroker))
            {
                yield return new(Fault.RebuildQuorum, Aim.Of([voter]), "") { Preparations = [new(Fault.Kill, Aim.Of(lost), "")] };
            }
        }
    }

    private IEnumerable<Move> OfBrokers()
    {
        var spares = topology.Brokers.Where(broker => broker.IsSpare).ToList();
        Move[] growth = [];
        if (spares.Count > 0)
        {
            var addition = new Move(Fault.AddBroker, Aim.Of(spares), "");
            var before = spares.Exists(spare => spare.IsController) ? BeforeNewVoters : [];
            yield return addition with { Preparations = before };
            growth = [.. before, addition];
        }

        foreach (var broker in _launched.Brokers)
        {
            var others = Aim.Of([.. topology.Brokers.Where(other => other.Name != broker.Name)]);
            yield return new(Fault.Reassign, others, "") { Preparations = growth };
            yield return new(Fault.RemoveBroker, Aim.Of([broker]), "") { Preparations = growth };
        }
    }

    private IEnumerable<Move> OfReleases()
    {
        if (release is null || topology.Kafka is not { } kafka)
        {
            yield break;
        }

        var all = Aim.Of([.. _launched.Nodes.Where(node => node.Kind == NodeKind.Kafka)]);
        Move[] upgrade = [new(Fault.Upgrade, all, $"to: {YamlText.Word(release)}")];
        var line = string.Join('.', release.Split('.').Take(2));
        yield return new(Fault.Downgrade, all, $"to: {YamlText.Word(kafka.Version)}") { Preparations = upgrade };
        yield return new(Fault.Finalize, _cluster, $"metadata: \"{line}\"") { Preparations = upgrade };
    }
}

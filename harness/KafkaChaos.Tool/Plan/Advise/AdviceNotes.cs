namespace KafkaChaos.Planning;

/// <summary>The advice in sentences.</summary>
internal static class AdviceNotes
{
    internal static string OfQuorum(AdviceQuestion question, int lost, bool survives) =>
        $"The quorum {(survives ? "survives" : "is lost")}: {question.Voters - lost} of {question.Voters} voters live, and a majority is {Quorum.Majority(question.Voters)}.";

    internal static string OfWrites(AdviceQuestion question, int most, bool quorum, bool enough)
    {
        var live = $"If all replicas were in sync, at least {Names.Left(question.Replication - most, question.Replication)} for every partition, and acks=all needs {question.MinInsync}.";
        return (quorum, enough) switch
        {
            (true, true) => $"Topics stay writable. {live}",
            (true, false) => $"Some partitions can't be written. {live}",
            (false, _) when most == 0 => "No replica is lost, so topics are written until the next change of an ISR. Then writing stops until the quorum is back.",
            (false, _) => "Partitions with a replica there can't be written until the quorum is back. Without it, no leader is elected and no ISR shrinks.",
        };
    }

    internal static string OfPower(AdviceQuestion question, int most, bool safe, bool safeInSync) => (safe, safeInSync) switch
    {
        (true, _) => $"A power loss there takes no acknowledged record: at most {Replicas(most)} of a partition can be there, fewer than min.insync.replicas {question.MinInsync}.",
        (false, true) => $"A power loss there can take acknowledged records if only the {Replicas(most)} there {(most == 1 ? "was" : "were")} in sync, and none if all were.",
        _ => $"A power loss there can take acknowledged records even if all replicas were in sync: all {Replicas(question.Replication)} of a partition can be there.",
    };

    // Racks and zones see to it that no partition has two replicas on one machine, if that has one broker.
    internal static string OfMachines(AdviceQuestion question) => (Quorum: question.Voters > 1, Writes: question.Replication > question.MinInsync) switch
    {
        (true, true) => "A voter and a broker can share a machine: if it is lost, the quorum survives, and writing goes on. Never put two voters or two brokers on one.",
        (false, _) => "Give the voter a machine of its own: if a broker shares it and it is lost, so is the quorum.",
        _ => "If any machine with a broker is lost, some partitions can't be written, whether a voter shares it or not.",
    };

    internal static IEnumerable<string> Of(AdviceQuestion question, IReadOnlyList<Placement> best, Placement? witnessed)
    {
        foreach (var site in question.Zones.GroupBy(zone => zone.Domain).Where(site => site.Count() > 1))
        {
            yield return $"{Names.Zones(site.Select(zone => zone.Name))} are one site, {site.Key}, and fail together.";
        }

        var domains = Advisor.DomainsOf(question);
        var survived = best[0].Domains.Count(loss => loss.Quorum);
        if (domains.Count == 1)
        {
            yield return $"There is only one site, {domains[0]}, so no placement survives its loss.";
        }
        else if (survived == domains.Count)
        {
            yield return $"The quorum can survive the loss of any one of the {domains.Count} sites: no site needs to hold {Quorum.Majority(question.Voters)} of {question.Voters} voters.";
        }
        else if (domains.Count == 2)
        {
            yield return $"With two sites, one of them has the majority, {Quorum.Majority(question.Voters)} or more of {question.Voters} voters. Its loss stops the quorum, whatever the placement.";
        }
        else
        {
            yield return $"No placement lets the quorum survive the loss of every site: the best survives {survived} of {domains.Count}.";
        }

        if (question.Zones.GroupBy(zone => zone.Domain).Any(site => site.Count() > 1) && question.Replication > 1)
        {
            yield return "Kafka spreads the replicas of a partition over zones (broker.rack), not sites. The table assumes the worst placement that this allows.";
        }

        if (witnessed is not null)
        {
            yield return OfWitness(question, best[0], witnessed);
        }
    }

    private static string OfWitness(AdviceQuestion question, Placement best, Placement witnessed)
    {
        var quorum = witnessed.Domains.Count(loss => loss.Quorum);
        var writes = witnessed.Domains.Where(loss => !loss.Writable).Select(loss => loss.Lost).ToList();
        var safe = witnessed.Domains.Where(loss => !loss.PowerSafe).Select(loss => loss.Lost).ToList();
        return $"A witness is one voter without a broker in a third place. With it, the quorum survives the loss of {quorum} of {witnessed.Domains.Count} sites instead of {best.Domains.Count(loss => loss.Quorum)} of {best.Domains.Count}."
            + " It holds no record, so it doesn't help min.insync.replicas."
            + (writes.Count == 0 ? " Topics stay writable, because enough replicas are left after any one loss." : $" Without {Names.Or(writes)}, writes with acks=all find fewer than {question.MinInsync} replicas.")
            + (safe.Count == 0 ? "" : $" A power loss of {Names.Or(safe)} can still take acknowledged records, if only its replicas were in sync.");
    }

    private static string Replicas(int count) => count == 1 ? "1 replica" : $"{count} replicas";
}

using KafkaChaos.Checking;

namespace KafkaChaos;

/// <summary>What a run shows of one claim. Where it shows nothing, an <see cref="InvalidOperationException"/> says why.</summary>
/// <param name="Holds">Whether the claim is true.</param>
/// <param name="Seen">What was measured.</param>
internal sealed record Proof(bool Holds, string Seen)
{
    public static Proof OfQuorum(Judgement run) => new(run.Quorum.Survived, $"{run.Quorum}");

    public static Proof OfQuorumLeader(Judgement run)
    {
        var quorum = run.Quorum;
        var all = QuorumOutcome.All(run.Trial!);
        Require(all.Any(loss => loss.HitLeader), "No fault hit the quorum's leader.");

        // A write while the old leader is down proves a new one, even if it came only after the next fault.
        var losses = all.Where(loss => loss.HitLeader && !loss.SurvivedWithLaterLoss(all)).ToList();
        Require(losses.TrueForAll(loss => loss.Survived is not null), "A fault ended before its election had to.");
        return new(losses.TrueForAll(loss => loss is { Survived: true, Successor: not null }), $"{quorum}");
    }

    public static Proof OfController(Judgement run)
    {
        var controller = run.Controller;
        var losses = ControllerOutcome.All(run.Trial!).Where(loss => loss.WasHit).ToList();
        Require(losses.Count > 0, "No fault hit the controller.");
        return new(losses.TrueForAll(loss => loss is { Stayed: false, After: not null, NeededUndo: false }), $"{controller}");
    }

    public static Proof OfPartitionLeaders(Judgement run)
    {
        var partitions = run.Partitions;
        return Tested(run, Leaders.Property, new(partitions.LeftWithoutLeader.Count == 0, $"{partitions}"));
    }

    public static Proof OfProducers(Judgement run, TimeSpan? limit)
    {
        var producer = run.Producer;
        var stalls = DamagingStalls.Of(run.Trial!).All.Select(explained => explained.Stall)
            .Where(stall => stall.Kind is StallKind.Write or StallKind.SlowWrite)
            .ToList();
        var isInTime = limit is null ? stalls.Count == 0 : producer.LongestPause <= limit;
        var holds = isInTime && !producer.StoppedUntilUndo && !stalls.Exists(stall => stall.IsOpen);
        Require(!holds || PassNeed.LastingFault.IsMet(run.Trial!), "No fault lasted long enough to show it.");
        return Tested(run, Availability.Property, new(holds, $"{producer}"));
    }

    public static Proof OfRecords(Judgement run) =>
        Tested(run, Lost.Property, new(run.Records.Lost == 0, $"{run.Records}"));

    public static Proof OfNoDamage(Judgement run) => OfAllTopics(
        run, new(run is { Verdict: Verdict.Passed, ExpectedDamage: null }, run.ExpectedDamage ?? $"{run.Verdict}"));

    public Proof Negate() => this with { Holds = !Holds };

    // Good news counts only if something was at risk.
    private static Proof Tested(Judgement run, string check, Proof proof)
    {
        var findings = run.Findings.Where(finding => finding.Property == check).ToList();
        var reason = findings.FirstOrDefault()?.Statement ?? "No fault put it at risk.";
        Require(!proof.Holds || findings.Exists(finding => !finding.NotTested), reason);
        return OfAllTopics(run, proof);
    }

    private static Proof OfAllTopics(Judgement run, Proof proof) =>
        proof.Holds && run.Trial is { } trial && Unwritten.StoppedWithoutTwin(trial) is { } stopped
            ? throw new InvalidOperationException(stopped)
            : proof;

    private static void Require(bool isShown, string otherwise)
    {
        if (!isShown)
        {
            throw new InvalidOperationException(otherwise);
        }
    }
}

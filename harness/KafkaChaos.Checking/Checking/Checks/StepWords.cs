using System.Text.Json;
using KafkaChaos.Histories;
using KafkaChaos.Model;

namespace KafkaChaos.Checking;

/// <summary>Faults and targets in the words of a scenario.</summary>
internal static class StepWords
{
    /// <summary>Such as <c>kill the zone of the ZooKeeper leader</c>.</summary>
    public static string Of(Step step) => step switch
    {
        { Options: FaultOptions.NewRate change } =>
            FormattableString.Invariant($"{Of(step.Fault)} of {change.Producer} to {change.Rate}/s"),
        { Fault: Fault.ElectLeaders } => Of(step.Fault),
        _ => $"{Of(step.Fault)} {Of(step.Target)}",
    };

    public static string Of(Fault fault) => FaultKind.Of(fault).Key;

    public static string Of(Condition condition) => condition switch
    {
        Condition.FullInSync => "all replicas are in sync",
        Condition.QuorumWhole => "every voter leads or follows",
        Condition.EveryNodeServes => "every node serves",
        Condition.WritesSucceed => "every partition and the quorum accept writes",
        Condition.WritesAsPredicted => "writes succeed, or a predicted outage is measured",
        Condition.Acknowledged records => FormattableString.Invariant($"{records.Records} records are acknowledged"),
        Condition.IsrShrunk { To: null } shrunk => $"the ISR of {Partition(shrunk.Leader)} has shrunk",
        Condition.IsrShrunk shrunk => $"the ISR of {Partition(shrunk.Leader)} has shrunk to {shrunk.To}",
        Condition.InMoment awaited => awaited.Moment.Clause + (awaited.Of is { } nodes ? $" ({Of(nodes)})" : ""),
        _ => condition.ToString(),
    };

    public static string Of(Phase phase) => phase switch
    {
        Phase.StartingCluster => "starting the cluster",
        Phase.WarmingUp => "warming up",
        Phase.Load => "load",
        Phase.Recovering => "recovering",
        Phase.FinalRead => "final read",
        Phase.CleaningUp => "cleaning up",
        _ => JsonNamingPolicy.KebabCaseLower.ConvertName(phase.ToString()),
    };

    private static string Of(Target target) => Where(target) + (target.Only is { } kind ? $", only {kind}" : "");

    private static string Partition(Target leader) =>
        leader is Target.LeaderOf named ? FormattableString.Invariant($"{named.Topic}/{named.Partition}") : Where(leader);

    private static string Where(Target target) => target switch
    {
        Target.Nodes nodes => string.Join(", ", nodes.Names),
        Target.Machines machines => $"machine {string.Join(", ", machines.Names)}",
        Target.Zones zones => $"zone {PlaceNames.List(zones.Names)}",
        Target.Domains domains => $"site {string.Join(", ", domains.Names)}",
        Target.HolderOf { Role: Role.ZooKeeperLeader } => "the ZooKeeper leader",
        Target.HolderOf { Role: Role.Controller } => "the controller",
        Target.QuorumLeader => "the quorum's leader",
        Target.LeaderOf leader => $"the leader of {Partition(leader)}",
        Target.FollowersOf followers => $"the followers of {Partition(followers.Leader)}",
        Target.Voters voters => $"all {voters.Word}",
        Target.CoordinatorOf { IsSpared: true } client => $"a broker that doesn't coordinate {client.Subject}",
        Target.CoordinatorOf client => $"the coordinator of {client.Subject}",
        Target.OutputLeader output => $"the leader of a partition that {output.Service} writes to",
        Target.Random random => $"a random {random.Unit.Noun()}",
        Target.MachineOf machine => $"the machine of {Of(machine.Inner)}",
        Target.ZoneOf zone => $"the zone of {Of(zone.Inner)}",
        Target.DomainOf domain => $"the site of {Of(domain.Inner)}",
        Target.SameAs same => $"the nodes of {same.Step}",
        _ => target.ToString(),
    };
}

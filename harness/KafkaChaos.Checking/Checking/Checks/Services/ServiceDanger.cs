using KafkaChaos.Histories;

namespace KafkaChaos.Checking;

/// <summary>What one failure put at risk for a service.</summary>
/// <param name="At">When it came.</param>
/// <param name="HasMissed">Whether it could not have cost the service an input, although it was meant to.</param>
internal closed record ServiceDanger(TimeSpan At, bool HasMissed);

/// <summary>A kill of an instance while the service should have been unable to write.</summary>
/// <param name="Kill">The fault.</param>
/// <param name="AtRisk">Null if no outage blocked the service's output then.</param>
internal sealed record KillDanger(ServiceFault Kill, InputsAtRisk? AtRisk)
    : ServiceDanger(Kill.At, HasMissed: AtRisk?.Risk is not (KillRisk.Real or KillRisk.NeedsNoBroker));

/// <summary>A start of an instance while all brokers were down.</summary>
/// <param name="Start">The step.</param>
/// <param name="Rest">How long they stayed down.</param>
/// <param name="Startup">How long it took to start in the warm-up; null if that is unknown.</param>
internal sealed record StartDanger(ServiceFault Start, TimeSpan Rest, TimeSpan? Startup)
    : ServiceDanger(Start.At, HasMissed: Rest < Startup);

/// <summary>An outage of the service's output in which no step killed it.</summary>
/// <param name="Reach">What it has met.</param>
/// <param name="Wait">How long the first input that it held up could have waited in it.</param>
internal sealed record OutlivedDanger(OutageReach Reach, TimeSpan Wait) : ServiceDanger(Reach.Outage.Span.From, HasMissed: false);

/// <summary>A long outage of a database that never came, because no other container could hold the output.</summary>
internal sealed record NoDatabaseDanger(TimeSpan At) : ServiceDanger(At, HasMissed: true);

/// <summary>An outage of nodes, or of the service's database.</summary>
internal sealed record OutageDanger(OutageReach Reach)
    : ServiceDanger(
        Reach.Outage.Span.From, HasMissed: Reach.IsAimed && (Reach.Inputs == 0 || Reach.HasHit == false || Reach.BlockedNothing));

/// <summary>A time in which an instance was held down, and how many inputs came meanwhile.</summary>
internal sealed record DowntimeDanger(ServiceFault Fault, int Inputs) : ServiceDanger(Fault.At, HasMissed: false);

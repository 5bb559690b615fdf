namespace KafkaChaos.Checking;

/// <summary>Why the polls leave a finding in doubt. On a quieter machine, another run may well decide it.</summary>
internal static class PollReasons
{
    public static Reason NotSeenYet { get; } = new(
        "The observer of the metadata had not seen it yet.",
        "Wait longer before the first step.",
        ReasonCodes.HostOverloaded);

    public static Reason StoppedEarly { get; } = Reason.Overloaded("Not every observer looked to the end.");

    /// <summary>Why a check that needs the final state can't pass with <see cref="ObserverGaps.StaleMetadata"/>.</summary>
    public static Reason WhyStale(Trial trial) =>
        EmptyEnsemble.Of(trial)?.Reason
        ?? RunCauses.Of(trial.History)
        ?? new("The last poll of the metadata is too old to show how the run ended.", Reason.Again, ReasonCodes.HostOverloaded);

    /// <param name="subject">What was waited for, such as <c>the leader</c>.</param>
    public static Reason JustInTime(string subject) =>
        Reason.Overloaded($"KafkaChaos looks ten times a second, and {subject} may have come just in time.");
}

namespace KafkaChaos.Benchmarks;

/// <summary>What a run must do to meet a real bug. The labels in <see cref="Defect.All"/> are model-labelled.</summary>
/// <param name="Word">For <c>--need</c>.</param>
/// <param name="Description">Follows "needs", in the benchmark's result and in the manual's tables.</param>
internal sealed record BugNeed(string Word, string Description)
{
    public static BugNeed Request { get; } = new("request", "a request");

    /// <summary>One or more faults, whose exact time doesn't matter.</summary>
    public static BugNeed PlainFault { get; } = new("fault", "a plain fault");

    public static BugNeed Moment { get; } = new("moment", "a fault at one moment");

    /// <summary>An order of threads inside a node, which no step decides.</summary>
    public static BugNeed ThreadRace { get; } = new("race", "a race between threads");

    /// <summary>The easiest to meet comes first.</summary>
    public static IReadOnlyList<BugNeed> All { get; } = [Request, PlainFault, Moment, ThreadRace];
}

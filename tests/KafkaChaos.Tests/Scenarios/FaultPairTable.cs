using KafkaChaos.Model;
using KafkaChaos.Runs;
using KafkaChaos.Scenarios;

namespace KafkaChaos.Tests.Scenarios;

/// <summary>One way to apply a fault to a node, as steps of a scenario without their times.</summary>
/// <param name="Name">The fault's key, and a word if it has several forms.</param>
/// <param name="Steps">The fault, after whatever it needs first.</param>
internal sealed record FaultForm(string Name, FaultKind Kind, IReadOnlyList<string> Steps)
{
    /// <summary>Null if it has none.</summary>
    public string? Undo => Kind.Undo is { } undo ? $"{FaultKind.Of(undo).Key}: {{ node: {FaultPairTable.Victim} }}" : null;

    public override string ToString() => Name;
}

/// <summary>Every lasting fault, and every step that can come on its node. Both are derived from <see cref="FaultKind.All"/>.</summary>
internal static class FaultPairTable
{
    public const string Victim = "zookeeper-a-1";

    /// <summary>The other end of faults that go to one link.</summary>
    public const string Peer = "kafka-b-1";

    public const string Older = "3.8.6";

    // The victim has the highest id, so it connects to the others, and needn't wait for them to learn a new address.
    public const string Topology = """
        topology:
          zones: { b: { zookeeper: 1, kafka: 1 }, c: { zookeeper: 1 }, a: { zookeeper: 1 }, d: { zookeeper: 1, kafka: 1 } }
          spare: [d]
          zookeeper: { version: 3.9.4, settings: { tickTime: 500, syncLimit: 10 } }
          kafka: { version: 3.9.2, metadata: zookeeper, settings: { zookeeper.session.timeout.ms: 3000, offsets.topic.num.partitions: 1 } }
          topics: { orders: { partitions: 1, replication: 1, min.insync.replicas: 1 } }
        """;

    /// <summary>Those with an undo, and a new address, which stays for good.</summary>
    public static IReadOnlyList<FaultForm> Lasting { get; } =
        [.. FaultKind.All.Where(kind => kind.Undo is not null || kind.NamesCachedFor > TimeSpan.Zero).SelectMany(LastingFormsOf)];

    /// <summary>The steps that one cluster can take again and again.</summary>
    public static IReadOnlyList<FaultForm> Repeatable { get; } =
        [.. FaultKind.All.Where(kind => !kind.IsUndo && !IsOneWay(kind) && kind.HasNodes).Select(StepOf)];

    /// <summary>Whether a step changes the cluster for good.</summary>
    public static bool IsOneWay(FaultKind kind) => kind.Fault.ChangesMembers() || kind.Fault is Fault.Migrate or Fault.Finalize;

    /// <summary>The steps of a pair: the fault, the other step, and their undos. One undo may end both.</summary>
    public static List<string> StepsOf(FaultForm fault, FaultForm step) =>
        [.. fault.Steps, .. step.Steps, .. new[] { step.Undo, fault.Undo }.OfType<string>().Distinct()];

    /// <returns>Why <c>validate</c> refuses these steps; null if it doesn't.</returns>
    public static string? Refusal(IEnumerable<string> steps)
    {
        var read = Read(steps);
        var problems = read.Scenario is { } scenario ? NotYet.Of(scenario) : read.Problems;
        return problems.FirstOrDefault(problem => problem.Severity == Severity.Error)?.Message;
    }

    public static ReadResult Read(IEnumerable<string> steps) => ScenarioReader.ReadText(
        $$"""
        question: Does a fault hold while other steps come to its node?
        {{Topology}}
        load: { rate: 10/s }
        steps: [ {{string.Join(", ", steps.Select(step => $"{{ after: 1s, {step} }}"))}} ]
        """,
        "pairs.yaml");

    private static IEnumerable<FaultForm> LastingFormsOf(FaultKind kind) => kind.Fault switch
    {
        Fault.Isolate => [Form(kind, ""), Form(kind, $"from: {{ node: {Peer} }}", "link")],
        Fault.Slow =>
        [
            Form(kind, "delay: 20ms, rate: 10Mbit/s"),
            Form(kind, $"loss: 100%, toward: {{ node: {Peer} }}", "loss"),
        ],
        Fault.StallDisk => [Form(kind, "blocks: writes", "writes"), Form(kind, "blocks: syncs", "syncs")],
        _ => [StepOf(kind)],
    };

    private static FaultForm StepOf(FaultKind kind) => kind.Fault switch
    {
        Fault.Isolate => Form(kind, "from: peers, direction: in"),
        Fault.Slow => Form(kind, "delay: 5ms"),
        Fault.SlowDisk => Form(kind, "iops: 20"),
        Fault.Damage => After(StepOf(FaultKind.Of(Fault.Kill)), Form(kind, "how: empty")),

        // Each leaves the version as it was, so that any step can follow.
        Fault.Downgrade or Fault.Upgrade => After(
            Form(FaultKind.Of(Fault.Downgrade), $"to: {Older}"), Form(FaultKind.Of(Fault.Upgrade), "to: 3.9.4")) with { Name = kind.Key },
        _ => Form(kind, ""),
    };

    private static FaultForm After(FaultForm first, FaultForm form) => form with { Steps = [.. first.Steps, .. form.Steps] };

    private static FaultForm Form(FaultKind kind, string options, string? variant = null)
    {
        string[] parts = [$"node: {Victim}", options, kind.ShutsDown ? "grace: 1s" : ""];
        var step = $"{kind.Key}: {{ {string.Join(", ", parts.Where(part => part.Length > 0))} }}";
        return new(variant is null ? kind.Key : $"{kind.Key} ({variant})", kind, [step]);
    }
}

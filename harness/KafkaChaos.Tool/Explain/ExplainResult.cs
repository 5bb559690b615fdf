using KafkaChaos.Checking;

namespace KafkaChaos.Tool.Explain;

/// <summary>What a run of <c>explain</c> is for.</summary>
internal enum ControlKind
{
    /// <summary>The run that is explained.</summary>
    First,

    /// <summary>The same scenario again.</summary>
    Repeat,

    /// <summary>The scenario without one of its faults.</summary>
    WithoutFault,

    /// <summary>The scenario with a fix.</summary>
    Fix,
}

/// <summary>One run, and a row of the table.</summary>
/// <param name="Kind">What it is for.</param>
/// <param name="Label">What was different, such as <c>without step 2 (kill)</c>.</param>
/// <param name="Damage">Null if it didn't run.</param>
internal sealed record ControlRun(ControlKind Kind, string Label, RunDamage? Damage)
{
    /// <summary>Why it proves nothing, in a sentence; null if it counts.</summary>
    public string? Doubt { get; init; }

    /// <summary>Which fault hit other roles than in the first run, in a sentence; null if none did.</summary>
    public string? Note { get; init; }

    public string? Folder { get; init; }
}

/// <summary>What leaving a fault out has shown.</summary>
/// <param name="Step">From 1; null for a step of a service.</param>
/// <param name="Name">Such as <c>the kill (step 2)</c>.</param>
internal sealed record FaultEffect(int? Step, string Name)
{
    /// <summary>Whether the result's why rests on it; null if that is unknown.</summary>
    public bool? IsInWhy { get; init; }

    /// <summary>What became of each symptom without it; null if nothing was proved.</summary>
    public IReadOnlyDictionary<Symptom, SymptomChange>? Without { get; init; }
}

/// <summary>What trying a fix has shown.</summary>
/// <param name="Label">Such as <c>replication 3</c>.</param>
/// <param name="Remedy">The same as advice.</param>
/// <param name="IsAdvised">Whether it is the result's own advice.</param>
internal sealed record FixEffect(string Label, string Remedy, bool IsAdvised)
{
    /// <summary>What became of each symptom in the worst of its runs; null if nothing was proved.</summary>
    public IReadOnlyDictionary<Symptom, SymptomChange>? With { get; init; }

    /// <summary>Damage that it has, and the first run had not.</summary>
    public IReadOnlyList<Symptom> NewSymptoms { get; init; } = [];

    /// <summary>The longest stall of each kind with it.</summary>
    public IReadOnlyDictionary<SymptomKind, TimeSpan> Stalls { get; init; } = new Dictionary<SymptomKind, TimeSpan>();

    /// <summary>What still had an outage with it.</summary>
    public MayStop Stopped { get; init; } = MayStop.Nothing;

    /// <summary>The checks that failed with it.</summary>
    public IReadOnlyList<string> FailedChecks { get; init; } = [];

    /// <summary>The sites or zones that the faults went to in turn; empty unless it is a placement.</summary>
    public IReadOnlyList<string> Places { get; init; } = [];

    /// <summary>Those for which it has no run that counts.</summary>
    public IReadOnlyList<string> OpenPlaces { get; init; } = [];

    /// <summary>What it costs or gives up, a sentence each.</summary>
    public IReadOnlyList<string> Costs { get; init; } = [];

    /// <summary>Whether it makes a loss of records more likely.</summary>
    public bool RisksLoss { get; init; }

    /// <summary>Whether no damage is left, wherever the faults go.</summary>
    public bool Works => this is { Helps: true, NewSymptoms: [], OpenPlaces: [] }
        && With!.Values.All(change => change == SymptomChange.Gone);

    /// <summary>Whether it ends or clearly shortens a symptom. A new one is a fair price only for the end of a graver one.</summary>
    public bool Helps => With is not null
        && With.Any(old => old.Value == SymptomChange.Gone || (old.Value == SymptomChange.Less && IsGravest(old.Key)))
        && NewSymptoms.All(price => With.Any(old => old.Value == SymptomChange.Gone && old.Key.Kind < price.Kind));

    private bool IsGravest(Symptom symptom) => With!.Keys.All(other => symptom.Kind <= other.Kind);
}

/// <summary>The scenario with the best fix.</summary>
/// <param name="Fix">What it has.</param>
/// <param name="Path">Of its file.</param>
/// <param name="Difference">The lines that went and came, after <c>-</c> and <c>+</c>.</param>
internal sealed record FixedScenario(FixEffect Fix, string Path, IReadOnlyList<string> Difference);

/// <summary>All that <c>explain</c> has found out so far.</summary>
/// <param name="Scenario">The name of the run's scenario.</param>
/// <param name="Runs">The first run, and then all others in their order.</param>
internal sealed record ExplainResult(string Scenario, IReadOnlyList<ControlRun> Runs)
{
    /// <summary>The symptoms that came again; null as long as no repetition has counted.</summary>
    public IReadOnlyList<Symptom>? Repeated { get; init; }

    public IReadOnlyList<FaultEffect> Faults { get; init; } = [];

    /// <summary>Those that were tried.</summary>
    public IReadOnlyList<FixEffect> Fixes { get; init; } = [];

    public FixedScenario? Fixed { get; init; }

    /// <summary>The labels of the runs for which there was no room.</summary>
    public IReadOnlyList<string> NotTried { get; init; } = [];

    /// <summary>How many runs would have been enough for those, too.</summary>
    public int RunsForAll { get; init; }

    /// <summary>The result's advice, if no change of the scenario stands for it; else null.</summary>
    public string? UntriedAdvice { get; init; }

    public bool HasService { get; init; }

    public bool IsCancelled { get; init; }
}

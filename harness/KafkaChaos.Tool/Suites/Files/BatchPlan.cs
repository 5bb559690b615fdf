using KafkaChaos.Clusters;
using KafkaChaos.Reports;
using KafkaChaos.Scenarios;

namespace KafkaChaos.Runs;

/// <summary>A scenario of a batch.</summary>
/// <param name="Name">Unique in the batch.</param>
/// <param name="Read">What is run; it has a scenario.</param>
internal sealed record BatchItem(string Name, ReadResult Read)
{
    /// <summary>Why it is not run; null where it is.</summary>
    public string? Skipped { get; init; }

    /// <summary>Whether the batch proves nothing if this is <see cref="Skipped"/>.</summary>
    public bool IsRequired { get; init; }

    /// <summary>The releases that were asked for, and that this variant is for.</summary>
    public IReadOnlyList<Model.Release> Releases { get; init; } = [];

    /// <summary>The name by which a user chooses it with its other variants; null if that is its own.</summary>
    public string? VariantOf { get; init; }

    /// <summary>Whether it runs only if it is chosen by its name, or by the tag of known bugs.</summary>
    public bool IsOnRequest { get; init; }

    /// <summary>Whether it runs only when it has its turn in the <see cref="Rotation"/>, or is chosen by its name.</summary>
    public bool IsRotating { get; init; }

    /// <summary>Changes with all that a test of a release depends on; null unless it has <see cref="Tool.ReleaseTurns"/>.</summary>
    public string? Fingerprint { get; init; }

    /// <summary>Its files without their secrets, because a short password could be guessed from a hash.</summary>
    public IEnumerable<string> HiddenTexts =>
        new[] { Read.Text, Read.TopologyFile?.Text ?? "" }.Select(new StoredScenario(Read.Secrets).Of).Prepend(Name);

    /// <summary>How long its steps will probably wait in all.</summary>
    public TimeSpan ExpectedWaits => Skipped is null
        ? Read.Required.Steps.Aggregate(TimeSpan.Zero, (sum, step) => sum + OutcomeWatch.ExpectedWait(Read.Required, step))
        : TimeSpan.Zero;

    /// <summary>What the batch file allows it; see <see cref="PauseLimits"/>.</summary>
    public Placed<TimeSpan>? PauseLimit { get; init; }

    /// <summary>In a comparison of layouts, the one that it runs on; otherwise null.</summary>
    public Layout? Layout { get; init; }

    /// <summary>What follows <c>run</c> in a command that runs it alone; empty where no command does.</summary>
    public IReadOnlyList<string> Arguments { get; init; } = [];

    /// <summary>Why it cannot start here; null where that is not known before.</summary>
    public EnvironmentException? Obstacle { get; init; }

    /// <summary>Whether its steps were made for exactly its topology, so that no smaller copy can take its place.</summary>
    public bool KeepsLayout { get; init; }

    /// <summary>The same test of the old release, which runs if this one fails; null if there is none.</summary>
    public ReadResult? BeforeUpgrade { get; init; }

    /// <summary>What may fail for a while.</summary>
    public IReadOnlyList<KnownFailure> Known { get; init; } = [];

    /// <summary>The known bugs that don't fail it.</summary>
    public IReadOnlyList<AllowedBug> AllowedBugs { get; init; } = [];
}

/// <summary>A known bug that fails no run of a batch, wherever a result names it.</summary>
/// <param name="Id">Its key in Apache's tracker.</param>
/// <param name="Why">In whole sentences.</param>
internal sealed record AllowedBug(string Id, string Why);

/// <summary>Checks of a scenario that may fail for a while.</summary>
/// <param name="Scenario">By its name.</param>
/// <param name="Checks">By the names of their properties.</param>
/// <param name="Reason">Why they are allowed to.</param>
/// <param name="Until">The last day, in UTC.</param>
internal sealed record KnownFailure(string Scenario, IReadOnlyList<string> Checks, string Reason, DateOnly Until);

/// <summary>What a batch runs, and how.</summary>
/// <param name="Name">For its summary, such as the name of a folder.</param>
/// <param name="Items">In their order.</param>
internal sealed record BatchPlan(string Name, IReadOnlyList<BatchItem> Items)
{
    public const long UsualThroughput = 1_000_000;

    /// <summary>Whether it compares layouts, as <c>run spread</c> does.</summary>
    public bool IsSpread { get; init; }

    /// <summary>What the user's producers write, in bytes a second: a comparison of layouts computes with it.</summary>
    public long Throughput { get; init; } = UsualThroughput;

    /// <summary>What the batch file accepts, and which of those lines can go, a sentence each.</summary>
    public IReadOnlyList<string> Accepted { get; init; } = [];

    /// <summary>The part of a suite that the items are; null if they are all of it.</summary>
    public Shard? Shard { get; init; }

    /// <summary>The tests of a release that need not run every night, also those of other shards.</summary>
    public IReadOnlyList<BatchItem> TakingTurns { get; init; } = [];

    /// <summary>How often each scenario is run.</summary>
    public int Rounds { get; init; } = 1;

    /// <summary>How often an inconclusive run is repeated.</summary>
    public int MoreTries { get; init; }

    /// <summary>How many runs go on at the same time; at least 1.</summary>
    public int AtOnce { get; init; } = 1;

    /// <summary>Decides the order; null for that of the items.</summary>
    public int? Seed { get; init; }

    /// <summary>Whether no run begins after one that failed or could not start.</summary>
    public bool FailFast { get; init; }

    /// <summary>Whether a run has shown that the others would prove nothing either, so that none is tried after it.</summary>
    public Func<BatchRun, bool> EndsAfter { get; init; } = _ => false;

    /// <summary>The same with options that every run gets, for the commands that run one alone.</summary>
    public BatchPlan With(IReadOnlyList<string> options) =>
        this with { Items = [.. Items.Select(item => item.Arguments.Count == 0 ? item : item with { Arguments = [.. item.Arguments, .. options] })] };

    /// <summary>Every run to be done. Each scenario has its turn before one has its second, so that a batch that is ended has seen the most.</summary>
    public IReadOnlyList<(int Round, BatchItem Item)> Order
    {
        get
        {
            var runs = Enumerable.Range(1, Rounds).SelectMany(round => Items.Where(item => item.Skipped is null).Select(item => (round, item))).ToArray();
            if (Seed is { } seed)
            {
                new Random(seed).Shuffle(runs);
            }

            return runs;
        }
    }
}

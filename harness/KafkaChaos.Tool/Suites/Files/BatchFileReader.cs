using KafkaChaos.Checking;
using KafkaChaos.Model;
using KafkaChaos.Scenarios;

namespace KafkaChaos.Runs;

/// <summary>Reads a batch file.</summary>
internal sealed class BatchFileReader : SectionReader<BatchFile>
{
    public const int MostRounds = 1000;

    public const string KnownKey = "known-failures";

    private static readonly Field<IReadOnlyList<Placed<string>>> Scenarios = new(
        ScenarioReader.BatchKey, new NamesReader("a scenario or a list of scenarios"), "Scenario files and folders, relative to this file, and names of built-in scenarios.", Required: true);

    public const string TopologiesKey = "topologies";

    public const string SpreadKey = "spread";

    public const string NoTransactions = $"{TransactionsKey}: none";

    private const string TransactionsKey = "transactions";

    private static readonly Field<IReadOnlyList<Placed<LayoutSource>>> Topologies = new(
        TopologiesKey, new LayoutSourcesReader(), "Topology files, relative to this file, names of built-in ones, and files to import. Every scenario runs on each in place of its own.");

    private static readonly Field<IReadOnlyList<Placed<string>>> Versions = new(
        "versions", new NamesReader("a version or a list of versions", Words.Version), "Releases of Kafka, each to be run in place of the scenarios' own.");

    private static readonly Field<int> Repeat = new("repeat", Units.Count(1, MostRounds), "How often each scenario is run; once where left out.");

    private static readonly Field<IReadOnlyList<Placed<PlacedFailure>>> Known = new(
        KnownKey, new ListReader<PlacedFailure>("known failures", new KnownFailureReader()) { MayBeEmpty = true }, "Checks that may fail for a while. They are shown, and don't fail the suite.");

    private static readonly Field<bool> Spread = new(
        SpreadKey, Words.YesNo, "Compares the topologies by one accident, and writes spread.html. It needs one scenario, whose steps name one domain.");

    private static readonly Field<IReadOnlyList<Named<TimeSpan>>> Limits = new(
        PauseLimits.Key,
        new NamedReader<TimeSpan>("times", Words.Text("the name of a scenario"), Units.Duration),
        "For scenarios by name, the longest time for which a producer may get no acknowledgement from a partition.");

    private static readonly Field<int> Rotating = new(
        Rotation.Key,
        Units.Count(0, 100),
        "How many further built-in scenarios each night runs, in turn. Above 0, the built-in tests of a release take turns, too.");

    private static readonly Field<IReadOnlyList<AcceptedLine>> Accepted = new(
        AcceptedHarmsReader.Key,
        new SuiteLinesReader(),
        "What the topology can't survive today, and known bugs of its releases. "
        + "The suite, and plan --must-survive, fail only for damage that is not listed.");

    private static readonly Field<bool> Transactions = new(
        TransactionsKey,
        Words.Choice(("none", false)),
        "With none, no application uses transactions. Then it is no damage if they stop, and the rotation doesn't test them.");

    private static readonly Field<IReadOnlyList<ClientEntry>> Clients = new(
        SuiteClientsReader.Key,
        new SuiteClientsReader(),
        "Your own clients, which run beside those of each scenario. Their files are relative to this one.");

    internal override IReadOnlyList<Field> Fields { get; } =
        [Scenarios, Topologies, Clients, Versions, Repeat, Limits, Rotating, Transactions, Accepted, Known, Spread];

    protected override BatchFile? Build(Section section)
    {
        var (scenarios, listed) = (section.Get(Scenarios), section.Get(Accepted)?.Value ?? []);
        var batch = new BatchFile(
            scenarios?.Value ?? [],
            section.Get(Topologies)?.Value ?? [],
            [.. (section.Get(Versions)?.Value ?? []).Select(version => version.Value)],
            section.Get(Repeat)?.Value,
            section.Get(Known)?.Value ?? [])
        {
            IsSpread = section.Get(Spread)?.Value ?? false,
            Limits = section.Get(Limits)?.Value ?? [],
            Entries = section.Get(Clients)?.Value ?? [],
            Rotating = section.Get(Rotating)?.Value ?? 0,
            Accepted = section.Get(Transactions) is null ? listed : [.. listed, AcceptedHarm.NoTransactions],
        };
        if (batch.IsSpread && listed.Count > 0)
        {
            section.Error(Accepted, $"not with {SpreadKey}, which compares topologies and demands nothing; leave it out");
        }

        if (batch is { IsSpread: true, Entries.Count: > 0 })
        {
            section.Error(Clients, $"not with {SpreadKey}, which compares topologies; leave it out");
        }

        if (batch is { IsSpread: true, Rotating: > 0 })
        {
            section.Error(Rotating, $"not with {SpreadKey}, which has one scenario; leave it out");
        }

        return scenarios is null ? null : batch;
    }
}

/// <summary>A known failure, and where its scenario is named.</summary>
internal sealed record PlacedFailure(KnownFailure Failure, Position At);

/// <summary>Reads one of <c>known-failures:</c>.</summary>
internal sealed class KnownFailureReader : SectionReader<PlacedFailure>
{
    private static readonly Field<string> Scenario = new("scenario", Words.Text("the name of a scenario"), "The scenario, by its name.", Required: true);

    private static readonly Field<IReadOnlyList<Placed<string>>> Checks = new(
        "checks", new NamesReader("a check or a list of checks", Words.Choice([.. Property.All.Select(property => (property.Name, property.Name))])), "The checks that may fail.", Required: true);

    private static readonly Field<string> Reason = new("reason", Words.Text("a sentence"), "Why they may, such as the number of an issue.", Required: true);

    private static readonly Field<DateOnly> Until = new("until", LineRemarks.Day, "The last day on which they may, in UTC.", Required: true);

    internal override IReadOnlyList<Field> Fields { get; } = [Scenario, Checks, Reason, Until];

    protected override PlacedFailure? Build(Section section)
    {
        var scenario = section.Get(Scenario);
        var checks = section.Get(Checks);
        var reason = section.Get(Reason);
        var until = section.Get(Until);
        return scenario is null || checks is null || reason is null || until is null ? null
            : new PlacedFailure(new KnownFailure(scenario.Value, [.. checks.Value.Select(check => check.Value)], reason.Value, until.Value), scenario.At);
    }
}

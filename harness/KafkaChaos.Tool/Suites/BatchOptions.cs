using System.CommandLine;

namespace KafkaChaos.Tool;

/// <summary>The options of <c>run</c> for several runs.</summary>
internal sealed class BatchOptions
{
    private readonly Option<string[]> _only = Words("--only", "Run only the scenarios with these names or tags.");
    private readonly Option<string[]> _skip = Words("--skip", "Leave out the scenarios with these names or tags.");

    private readonly Option<string[]> _versions = new("--version")
    {
        Description = "Use these releases, such as 3.7.0,3.9.2 or zookeeper:3.9.4.",
        HelpName = "version",
        Arity = ArgumentArity.OneOrMore,
    };

    private readonly Option<int> _repeat =
        Counts.Option("--repeat", "Run each scenario this many times.", 1, BatchFileReader.MostRounds);

    private readonly Option<int?> _again = new("--repeat-inconclusive")
    {
        Description = "Repeat an inconclusive run up to this many times.",
    };

    private readonly Option<int?> _atOnce = new("--at-once")
    {
        Description = "Run this many scenarios at the same time. [default: as many as memory and cores allow]",
    };

    private readonly Option<int?> _shuffle = new("--shuffle")
    {
        Description = "Run in a random order. The same number gives the same order.",
        HelpName = "seed",
    };

    private readonly Option<bool> _failFast = new("--fail-fast")
    {
        Description = "Stop after the first run that fails or can't start.",
    };

    private readonly Option<string?> _shard = new("--shard")
    {
        Description = "Run one of several even parts of the suite, such as 2/4. check --shards merges their results.",
        HelpName = "number/count",
    };

    private readonly Option<bool> _keepPartitions = new("--keep-partitions")
    {
        Description = "If a topology runs as a smaller copy, add idle partitions until its brokers have as many as the topology's.",
    };

    private readonly AnswerOptions _answers = new();

    public Option<string[]> Topologies { get; } = new("--topology")
    {
        Description = "Use your topology, or a file or folder to import. Can be repeated.",
        HelpName = "file or name",
        Arity = ArgumentArity.OneOrMore,
        CompletionSources = { BuiltIns.LayoutNames },
    };

    public Option<string?> Throughput { get; } = new("--throughput")
    {
        Description = "What your producers write. A spread computes the traffic between zones from it. [default: 1MB/s]",
        HelpName = "rate",
    };

    /// <summary>Of the options that make a suite of any scenario.</summary>
    public IEnumerable<string> Names => All.Concat(_answers.All).Select(option => option.Name);

    private IEnumerable<Option> All =>
    [
        _shard, _only, _skip, Topologies, _keepPartitions, _versions, _repeat, _again, _atOnce, _shuffle, Throughput, _failFast,
    ];

    public void AddTo(Verb verb)
    {
        _again.Validators.Add(given =>
        {
            if (given.GetValueOrDefault<int?>() is < 0 or > BatchFileReader.MostRounds)
            {
                given.AddError($"{_again.Name}: give 0 to {BatchFileReader.MostRounds}");
            }
        });
        _atOnce.Validators.Add(given =>
        {
            if (given.GetValueOrDefault<int?>() is < 1)
            {
                given.AddError($"{_atOnce.Name}: give at least 1");
            }
        });
        Throughput.Validators.Add(given =>
        {
            if (given.GetValueOrDefault<string?>() is { } text && NetworkUnits.ParseThroughput(text) is null)
            {
                given.AddError($"{Throughput.Name}: give a rate from 1KB/s to 100GB/s, such as 20MB/s");
            }
        });
        _shard.Validators.Add(given =>
        {
            if (given.Tokens is [var text] && Shard.Parse(text.Value) is null)
            {
                given.AddError($"{_shard.Name}: give a number from 1 and a count of up to {Shard.MaxCount}, such as 2/4");
            }
        });

        // The subcommands of run only know it to say why they refuse it.
        _shard.Hidden = verb is RunSubcommand;
        AddChoiceTo(verb);
        verb.AddGroup("Suites", [.. All.Except(verb.Options)]);
    }

    /// <summary>Adds only the options that decide which scenarios run, and on what.</summary>
    public void AddChoiceTo(Verb verb)
    {
        _versions.Validators.Add(given =>
        {
            var words = Split(given.GetValueOrDefault<string[]>());
            foreach (var word in words.Where(word => !Scenarios.Words.IsVersion(VersionWord.Read(word).QualifiedVersion)))
            {
                given.AddError($"{_versions.Name}: {word} is no version; give one such as 3.9.2 or zookeeper:3.9.4");
            }
        });
        foreach (var option in (Option[])[Topologies, _versions, _only, _skip])
        {
            verb.Add(option);
        }

        _answers.AddTo(verb);
    }

    /// <summary>Whether any of them is given.</summary>
    public bool AreIn(ParseResult parsed) => All.Concat(_answers.All).Any(option => parsed.GetResult(option) is { Implicit: false });

    /// <exception cref="ScenarioException">No scenario has a name or tag that is asked for.</exception>
    /// <param name="parsed">With the options.</param>
    /// <param name="name">The batch's.</param>
    /// <param name="items">To choose from.</param>
    /// <param name="isObserved">Whether the runs' metrics are watched.</param>
    /// <param name="isLaidOut">Whether the items are on the topology that is asked for already.</param>
    /// <param name="file">What a batch file says, where there is one; options go before it.</param>
    public BatchPlan Plan(ParseResult parsed, string name, IReadOnlyList<BatchItem> items, bool isObserved, BatchFile? file = null, bool isLaidOut = false)
    {
        var isSpread = file is { IsSpread: true };
        if (!isSpread && parsed.GetResult(Throughput) is { Implicit: false })
        {
            throw new ScenarioException([new Problem(Throughput.Name, 0, 0, "", $"only {BatchFileReader.SpreadKey}: true computes with it, as in run spread", null, [])]);
        }

        var (variants, hasLayouts) = Variants(parsed, items, file, isLaidOut);

        // The split comes before anything that depends on this machine, so that all machines agree on it.
        var shard = ShardOf(parsed, variants, isComparison: isSpread || isLaidOut);
        var due = shard is null ? variants : [.. variants.Where(shard.Includes)];
        var small = hasLayouts || isLaidOut ? SmallerCopies.Of(due, Platforms.HasRoomFor, parsed.GetValue(_keepPartitions)) : due;
        var fitting = hasLayouts ? BatchVariants.WithLeadingBrokers(small) : small;
        var accepted = file?.Accepted ?? [];
        var harms = new NightAcceptance([.. accepted.OfType<AcceptedHarm>()], accepted.Count == 0 ? [] : TestedBy(parsed, file!, variants));
        var clients = new NightClients(file?.Clients ?? [], accepted);
        var hasTurns = file is { Rotating: > 0 } && Split(parsed.GetValue(_only)) is [];
        return new(name, [.. fitting.Zip(due, harms.Apply).Select(clients.Apply).Select(item => BugAcceptance.Apply(item, accepted))])
        {
            Accepted = accepted.Count == 0 ? [] : DescribeAccepted(parsed, file!, variants),
            Shard = shard,
            TakingTurns = hasTurns ? [.. variants.Where(ReleaseTurns.TakesTurns)] : [],
            // Runs beside each other would blur the times that a comparison shows.
            AtOnce = parsed.GetValue(_atOnce) ?? (isSpread ? 1 : Platforms.RunsAtOnce([.. fitting.Where(item => item.Skipped is null).Select(item => item.Read.Required.Topology)], isObserved)),
            IsSpread = isSpread,
            Throughput = parsed.GetValue(Throughput) is { } text && NetworkUnits.ParseThroughput(text) is { } throughput ? throughput : BatchPlan.UsualThroughput,
            Rounds = file?.Rounds is { } said && parsed.GetResult(_repeat) is not { Implicit: false } ? said : parsed.GetValue(_repeat),
            MoreTries = parsed.GetValue(_again) ?? 0,
            Seed = parsed.GetValue(_shuffle),
            FailFast = parsed.GetValue(_failFast),
        };
    }

    /// <summary>The chosen scenarios on every layout and with every version, which is the same on every machine.</summary>
    /// <exception cref="ScenarioException">A layout can't be read, or no scenario has a name or tag that is asked for.</exception>
    public (IReadOnlyList<BatchItem> Items, bool HasLayouts) Variants(
        ParseResult parsed, IReadOnlyList<BatchItem> items, BatchFile? file, bool isLaidOut = false)
    {
        var (given, own) = (isLaidOut ? [] : Layouts(parsed), file?.Layouts ?? []);
        var isSpread = file is { IsSpread: true };

        // A comparison keeps its layouts, and shows the user's own beside them. Those run first, for the first answer.
        var layouts = isSpread ? [.. given, .. own] : given.Count > 0 ? given : own;
        var only = BatchVariants.OwnNames(Split(parsed.GetValue(_only)), items, layouts);
        var skip = BatchVariants.OwnNames(Split(parsed.GetValue(_skip)), items, layouts);
        var chosen = BatchInput.Choose(items, only, skip).ToLookup(item => item.IsRotating);
        var versions = Split(parsed.GetValue(_versions)) is { Count: > 0 } asked ? asked : file?.Versions ?? [];
        var listed = isSpread ? Spread.On([.. chosen[false]], layouts) : BatchVariants.On([.. chosen[false]], layouts, skip);
        var rotating = BatchVariants.On([.. chosen[true]], layouts, skip).ExceptBy(listed.Select(NameOf), NameOf);
        if (file is { Rotating: > 0 } && only.Count == 0)
        {
            var runNumber = Rotation.RunNumber(Environment.GetEnvironmentVariable, DateTimeOffset.UtcNow);
            rotating = Rotation.Choose(rotating.Where(item => NightAcceptance.Concerns(item, file.Accepted)), file.Rotating, runNumber);
        }

        var laidOut = listed.Concat(rotating).Select(PauseLimits.Apply).ToList();

        // A rehearsal finds its runs by their names, and was planned for these releases already.
        var isPlanned = isLaidOut && items.All(item =>
            item.Read.Scenario is { TestsRelease: true } or { Topology.Deployment.IsRehearsed: true });
        return (isPlanned ? laidOut : BatchVariants.WithVersions(laidOut, versions), layouts.Count > 0);

        static string NameOf(BatchItem item) => item.Name;
    }

    /// <summary>The topologies that are asked for.</summary>
    /// <exception cref="ScenarioException">One cannot be read.</exception>
    public IReadOnlyList<Layout> Layouts(ParseResult parsed) =>
        Layouts(parsed, Releases(parsed).Where(release => release.Kind == NodeKind.Kafka));

    /// <summary>The same, where an import takes the only release of each software for the cluster's own.</summary>
    public IReadOnlyList<Layout> Layouts(ParseResult parsed, IEnumerable<Release> releases)
    {
        var paths = BuiltIns.FindTopologies(parsed.GetValue(Topologies) ?? []);
        return _answers.Layouts(parsed, paths, OnlyOf(NodeKind.Kafka), OnlyOf(NodeKind.ZooKeeper));

        string? OnlyOf(NodeKind kind) =>
            releases.Where(release => release.Kind == kind).ToList() is [var only] ? only.QualifiedVersion : null;
    }

    public IEnumerable<Release> Releases(ParseResult parsed) => Split(parsed.GetValue(_versions)).Select(VersionWord.Read);

    public bool KeepsPartitions(ParseResult parsed) => parsed.GetValue(_keepPartitions);

    private List<string> DescribeAccepted(ParseResult parsed, BatchFile file, IReadOnlyList<BatchItem> items)
    {
        // The tests of a release have none of the team's places, but they do run its releases.
        var layouts = TestedBy(parsed, file, items);
        List<Topology> readings = [.. layouts, .. file.Layouts.SelectMany(layout => layout.OtherReadings)];
        var producers = HeldProducer.Of(file.Clients, file.Layouts.SelectMany(layout => layout.ClientFiles), isSuite: true);
        var run = items.Where(item => item.Skipped is null).Select(item => item.Read.Required.Topology);
        return
        [
            .. SuiteAcceptance.Describe([.. file.Accepted.OfType<AcceptedHarm>()], readings, Acks.All),
            .. new ExpiringSends(producers, readings, file.Accepted).DescribeAccepted(),
            .. BugAcceptance.Describe(file.Accepted, [.. layouts, .. run], isInDoubt: false),
        ];
    }

    // A suite's own layouts count even if none of tonight's scenarios runs on them.
    private List<Topology> TestedBy(ParseResult parsed, BatchFile file, IReadOnlyList<BatchItem> items) =>
        file.Layouts.Count > 0 && parsed.GetResult(Topologies) is null
            ? [.. file.Layouts.Select(layout => layout.Read())]
            : [.. items.Where(SuiteAcceptance.IsOfLayout).Select(item => item.Read.Required.Topology)];

    private Shard? ShardOf(ParseResult parsed, IReadOnlyList<BatchItem> suite, bool isComparison)
    {
        if (Shard.Parse(parsed.GetValue(_shard)) is not var (number, count))
        {
            return null;
        }

        const string Refusal = "spread, upgrade and move compare their runs, so these need one machine, and clients is one run; leave it out";
        return isComparison
            ? throw new ScenarioException([new Problem(_shard.Name, 0, 0, "", Refusal, null, [])])
            : Shard.Of(number, count, suite);
    }

    private static Option<string[]> Words(string name, string description) => new(name)
    {
        Description = description,
        HelpName = "name,tag",
        CompletionSources = { BuiltIns.ScenarioNames },
        Arity = ArgumentArity.OneOrMore,
    };

    private static IReadOnlyList<string> Split(string[]? words) => [.. (words ?? []).SelectMany(word => word.Split(',', StringSplitOptions.RemoveEmptyEntries | StringSplitOptions.TrimEntries))];
}

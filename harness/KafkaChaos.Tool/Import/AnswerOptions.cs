using System.CommandLine;
using KafkaChaos.Importing;

namespace KafkaChaos.Tool;

/// <summary>The options that answer what a team's files leave open, for every command that takes such files.</summary>
internal sealed class AnswerOptions
{
    private readonly Option<string[]> _sameSite =
        Several("--same-site", "Zones that share a site, such as a,b or east=a,b. Repeat it for each site. With none, no zones do.", "zones or none");

    private readonly Option<string[]> _zones =
        Several("--zones", "Zones for the nodes that have none, such as a,b,c or kafka-1=a.", "zones or node=zone");

    private readonly Option<string[]> _machines = Several(
        "--machines",
        "Nodes that share a machine, such as kafka-1=m1,zk-1=m1. With separate, each has its own.",
        "separate or node=machine");

    private readonly Option<string?> _cluster = new("--cluster")
    {
        Description = "If the files have several clusters: the name of one, of its file or folder, or of its node.",
        HelpName = "name",
    };

    private readonly Option<int?> _brokers = Count("--brokers", "The number of brokers. It overrides the files.");

    private readonly Option<int?> _zooKeepers =
        Count("--zookeepers", "The number of ZooKeeper servers. It overrides the files.");

    private readonly Option<int?> _controllers =
        Count("--controllers", "The number of KRaft controllers. It overrides the files.");

    private readonly Option<string?> _version = new("--version")
    {
        Description = "The Kafka release. It overrides the files.",
        HelpName = "version",
    };

    private readonly Option<string?> _zooKeeperVersion = new("--zookeeper-version")
    {
        Description = "The ZooKeeper release. It overrides the files.",
        HelpName = "version",
    };

    private readonly Option<string[]> _topics =
        Several(
            "--topics", "Your topics. orders:12:3:2 has 12 partitions, 3 replicas and min.insync.replicas 2.", "topics");

    private readonly Option<string[]> _confirm = Several(
        ConfirmedValues.Option,
        "Unconfirmed values that you have checked, such as min.insync.replicas=2,racks=true,voters.",
        "values");

    private readonly Option<string[]> _exclude =
        Several("--exclude", "A file or folder to leave out of the search. Repeat it for each.", "path");

    /// <summary>What the suite that was opened last imports; null if it was no such suite.</summary>
    public OwnFiles? OfSuite { get; private set; }

    /// <summary>Whether a suite was opened in place of a layout.</summary>
    public bool IsSuite => Suite is not null;

    /// <summary>That suite.</summary>
    public SourceFile? Suite { get; private set; }

    /// <summary>What the suite which was opened last accepts.</summary>
    public IReadOnlyList<AcceptedLine> AcceptedLines { get; private set; } = [];

    /// <summary>The harms of places among that.</summary>
    public IReadOnlyList<AcceptedHarm> Accepted => [.. AcceptedLines.OfType<AcceptedHarm>()];

    /// <summary>The command's own option for acks, if it has one.</summary>
    public Option? Acks { get; init; }

    /// <summary>Whether the command has a use for <c>--zones</c> even if nothing is imported.</summary>
    public bool TakesFurtherZones { get; init; }

    public IEnumerable<Option> All =>
    [
        _sameSite, _zones, _machines, _cluster, _brokers, _zooKeepers, _controllers, _version, _zooKeeperVersion, _topics,
        _confirm, _exclude,
    ];

    /// <summary>Adds those options whose names the command doesn't have yet.</summary>
    public void AddTo(Verb verb) => verb.AddGroup("Import", All.Where(option => !verb.HasOption(option.Name)));

    public ImportAnswers Of(ParseResult parsed) => new()
    {
        Cluster = parsed.GetValue(_cluster),
        Excluded = Split(parsed.GetValue(_exclude)),
        Brokers = parsed.GetValue(_brokers),
        ZooKeepers = parsed.GetValue(_zooKeepers),
        Controllers = parsed.GetValue(_controllers),
        Zones = Split(parsed.GetValue(_zones)),
        Machines = Split(parsed.GetValue(_machines)),
        SameSite = parsed.GetValue(_sameSite) ?? [],
        Version = parsed.GetValue(_version),
        ZooKeeperVersion = parsed.GetValue(_zooKeeperVersion),
        Topics = Split(parsed.GetValue(_topics)),
        Confirmed = Split(parsed.GetValue(_confirm)),
        HasAcks = Acks is not null && parsed.GetResult(Acks) is not null,
        Ask = Prompt.Ask,
    };

    /// <summary>Opens a topology or a scenario, or imports a team's own files and tells what that assumed.</summary>
    /// <param name="parsed">With the options.</param>
    /// <param name="paths">One file of ours, or any number of the team's files and folders.</param>
    /// <param name="shows">Tells which remarks to print.</param>
    /// <exception cref="ScenarioException">A file can't be read, or there are answers and nothing to import.</exception>
    public (SourceFile File, ImportResult? Result) Open(ParseResult parsed, IReadOnlyList<string> paths, Func<Remark, bool> shows)
    {
        var (file, result) = OpenQuietly(parsed, paths);
        ImportSnapshot.Warn(file);
        if (result is not null)
        {
            Show(parsed, result, shows);
        }

        return (file, result);
    }

    /// <summary>The same, for a command whose answer must come before any remark.</summary>
    public (SourceFile File, ImportResult? Result) OpenQuietly(
        ParseResult parsed, IReadOnlyList<string> paths, bool isOnlyForLosses = false)
    {
        var (file, result) = OpenOrImport(paths, Of(parsed) with { IsOnlyForLosses = isOnlyForLosses });
        if (result is null)
        {
            RefuseIfGiven(parsed);
        }

        return (file, result);
    }

    /// <summary>Reads a layout from each path: a topology's own file, or a team's file or folder.</summary>
    /// <param name="parsed">With the options.</param>
    /// <param name="paths">As given, or of built-in files.</param>
    /// <param name="version">The release of Kafka, if the command has an option of its own for it.</param>
    /// <exception cref="ScenarioException">One can't be read, or there are answers and nothing to import.</exception>
    public IReadOnlyList<Layout> Layouts(
        ParseResult parsed, IReadOnlyList<string> paths, string? version = null, string? zooKeeperVersion = null)
    {
        using var heartbeat = new Heartbeat("reading the topology");
        var given = Of(parsed);
        var answers = given with
        {
            Version = given.Version ?? version,
            ZooKeeperVersion = given.ZooKeeperVersion ?? zooKeeperVersion,

            // An option holds for all layouts, so it can't answer a question about one of several.
            Ask = paths.Count == 1 ? given.Ask : null,
        };
        var sources = paths.Select(path => OpenOrImport([path], answers)).ToList();
        if (sources.TrueForAll(source => source.Result is null))
        {
            RefuseIfGiven(parsed);
        }

        var layouts = new List<Layout>();
        foreach (var (file, result) in sources)
        {
            ImportSnapshot.Warn(file);
            var layout = Layout.Read(file, out var problems) ?? throw new ScenarioException(problems);
            if (result is not null)
            {
                Show(parsed, result, _ => true);
            }

            layouts.Add(result is null ? layout : layout with { Name = NameOf(file.Path), Answers = [.. Arguments(parsed)] });
        }

        return layouts;
    }

    /// <summary>What results call the layout of a file or a folder.</summary>
    public static string NameOf(string path) => Path.GetFileNameWithoutExtension(Sources.NameOf(path)) is { Length: > 0 } name ? name : "layout";

    /// <summary>Prints the warnings of an import. Those that need no action take <c>--verbose</c>.</summary>
    /// <remarks>If a suite will store the answers, the hints name its keys, because options are then refused.</remarks>
    public static void Show(
        ParseResult parsed, ImportResult result, Func<Remark, bool> shows, string? suite = null, Action<string>? tell = null)
    {
        tell ??= Prompt.Tell;
        foreach (var problem in result.Problems)
        {
            tell($"{problem}");
        }

        var remarks = result.SkippedFiles is { } skipped
            ? result.Remarks.Prepend(new(Part.Whole, skipped) { IsDetail = true })
            : result.Remarks;
        var shown = remarks.Where(remark => shows(remark) && (!remark.IsDetail || Details.AreWanted(parsed)));
        foreach (var remark in shown.OrderBy(remark => (remark.IsUnconfirmed, remark.Part)))
        {
            var text = suite is null ? remark.Text : OwnFilesReader.WithKeys(remark.Text, $"the import line of {suite}");
            tell($"- {(remark.IsUnconfirmed ? "Unconfirmed: " : "")}{text}");
        }
    }

    /// <summary>The options and a suite's answers that hold for the rendered files, too, as a shell takes them.</summary>
    public string ForRendered(ParseResult parsed, params Option[] further)
    {
        var answers = Of(parsed).Or(OfSuite?.Answers ?? new());
        (Option Option, object? Value)[] values =
        [
            .. answers.SameSite.Select(site => ((Option)_sameSite, (object?)site)),
            (_zones, string.Join(',', answers.Zones)),
            (_machines, string.Join(',', answers.Machines)),
            (_brokers, answers.Brokers),
            (_zooKeepers, answers.ZooKeepers),
            (_controllers, answers.Controllers),
            (_version, answers.Version),
            (_zooKeeperVersion, answers.ZooKeeperVersion),
            (_topics, string.Join(',', answers.Topics)),
        ];
        var words = values.Where(given => given.Value is not (null or ""))
            .SelectMany(given => new[] { given.Option.Name, $"{given.Value}" });
        return string.Join(' ', words.Concat(Arguments(parsed, further)).Select(ShellText.Quoted));
    }

    // A suite stands for its layout, so that its nights and the gate for pull requests have the same answers.
    private (SourceFile File, ImportResult? Result) OpenOrImport(IReadOnlyList<string> paths, ImportAnswers answers)
    {
        var (file, result) = Import.OpenOrRead(paths, answers, Environment.GetEnvironmentVariable);
        if (result is not null || !ScenarioReader.IsBatch(file.Text))
        {
            return (file, result);
        }

        (var ofLayout, OfSuite, AcceptedLines) = BatchFile.OnlyLayout(file, BuiltIns.Named);
        Suite = file;
        var all = OfSuite is null ? answers : answers.Or(OfSuite.Answers.AsStored()) with { Ask = null };
        try
        {
            var (opened, imported) = Import.OpenOrRead(ofLayout, all, Environment.GetEnvironmentVariable);
            return (imported is null ? opened : opened with { Path = file.Path }, imported);
        }
        catch (ScenarioException refused) when (OfSuite is { } stored)
        {
            var located = refused.Problems.Select(problem => stored.Locate(problem, typed: answers)).ToList();
            var isOfAnswer = located.Zip(refused.Problems).Any(pair => pair.First.File != pair.Second.File);
            if (isOfAnswer && ImportSnapshot.Beside(file.Path, stored) is { } snapshot)
            {
                var next = $"after that edit, accept the change {snapshot.HowToAccept}";
                located.Add(Problem.Of(snapshot.File.Path, next));
            }

            throw new ScenarioException(located);
        }
    }

    private IEnumerable<string> Arguments(ParseResult parsed, IEnumerable<Option>? options = null) =>
        from option in options ?? All
        from token in parsed.GetResult(option)?.Tokens ?? []
        from word in new[] { option.Name, token.Value }
        select word;

    private void RefuseIfGiven(ParseResult parsed)
    {
        if (Arguments(parsed, TakesFurtherZones ? All.Except([_zones]) : All).FirstOrDefault() is { } option)
        {
            const string Message = "is only for files that are imported, such as a compose file; in a topology, change the file itself";
            throw new ScenarioException([new Problem(option, 0, 0, "", Message, null, [])]);
        }
    }

    private static Option<string[]> Several(string name, string description, string help) => new(name) { Description = description, HelpName = help, Arity = ArgumentArity.OneOrMore };

    private static Option<int?> Count(string name, string description)
    {
        var count = new Option<int?>(name) { Description = description, HelpName = "number" };
        count.Validators.Add(given =>
        {
            if (given.GetValueOrDefault<int?>() is < 1 or > 999)
            {
                given.AddError($"{name}: give 1 to 999");
            }
        });
        return count;
    }

    public static IReadOnlyList<string> Split(string[]? words) => [.. (words ?? []).SelectMany(word => word.Split(',', StringSplitOptions.RemoveEmptyEntries | StringSplitOptions.TrimEntries))];
}

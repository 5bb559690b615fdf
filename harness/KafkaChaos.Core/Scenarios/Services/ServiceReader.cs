using System.Text.RegularExpressions;
using KafkaChaos.Model;

namespace KafkaChaos.Scenarios;

/// <summary>Reads <c>service:</c>.</summary>
internal sealed class ServiceReader : SectionReader<TeamService>
{
    private static readonly Regex NamePattern = new(@"^[A-Za-z0-9][A-Za-z0-9._-]{0,49}\z");

    private static readonly Regex OutputPattern = new(
        @"^((?!\.{1,2}\z)(?!__)[A-Za-z0-9._-]{1,249}|log:[A-Za-z0-9][A-Za-z0-9._-]{0,49})\z");

    private static readonly Regex VariablePattern = new(@"^[A-Za-z_][A-Za-z0-9_.:-]*\z");
    private static readonly Regex AddressPattern = new(@"^[A-Za-z][A-Za-z0-9._-]*:[1-9][0-9]{0,4}\z");

    public const string Key = "service";
    public const string ComposeKey = "compose";
    public const string CommandKey = "command";
    public const string HostCommandKey = "host-command";
    public const string SetUpKey = "set-up";
    public const string FolderKey = "folder";
    public const string OutputContainerKey = "output-container";
    public const string MayExitKey = "may-exit";

    private const int MaxInstances = 12;

    private static readonly Reader<string> ServiceName =
        Words.Matching("the name of a service, such as billing", NamePattern);

    private static readonly Field<string> Name =
        new("name", ServiceName, "Its name in its Compose file, and in steps.", Required: true);

    private static readonly Field<IReadOnlyList<Placed<string>>> Compose = new(
        ComposeKey, new NamesReader("a file or a list of files"), "Its Compose files, by their paths from this file.");

    private static readonly Field<IReadOnlyList<Placed<string>>> With = new(
        "with", new NamesReader("a service or a list of services", ServiceName), "More services of that file to start.");

    private static readonly Field<IReadOnlyList<Placed<string>>> Without = new(
        "without", new NamesReader("a service or a list of services", ServiceName), "Services of that file to leave out.");

    private static readonly Field<string> Image =
        new("image", Words.Text("an image"), "Its image, if it is in no Compose file.");

    private static readonly Field<IReadOnlyList<Placed<PrivateText>>> Command = new(
        CommandKey, new ListReader<PrivateText>("words", Words.Private("a word")), "With image, what replaces the image's command.");

    private static readonly Field<IReadOnlyList<Placed<PrivateText>>> HostCommand = new(
        HostCommandKey,
        new ListReader<PrivateText>("words", new PrivateReader(new ScalarReader<string>("a word", ParseArgument))),
        "The program and arguments that start one instance on your machine. A run asks first.");

    private static readonly Field<PrivateText> SetUp = new(
        SetUpKey, Words.Private("a shell command"),
            "A shell command that runs on your machine before the first input. It is repeated until it succeeds, "
            + "for 90s or pause-at-most, and one try may take 10 minutes.");

    private static readonly Field<string> Folder = new(
        FolderKey, Words.Text("a folder"), "The folder of the commands on your machine. Default: this file's.");

    private static readonly Field<IReadOnlyList<Named<PrivateText>>> Variables = new(
        "env",
        new NamedReader<PrivateText>(
            "values", Words.Matching("a name such as BROKERS", VariablePattern), Words.Private("a value")),
        "Environment variables on top of its own. ${NAME} takes a value from KafkaChaos's environment.");

    private static readonly Field<IReadOnlyList<Placed<string>>> Brokers = new(
        "brokers",
        new NamesReader(
            "an address or a list of addresses", Words.Matching("a name and port such as kafka:9092", AddressPattern)),
        "Where it expects Kafka, if neither its Compose file nor its environment shows that.");

    private static readonly Field<IReadOnlyList<Placed<string>>> Zone = new(
        "zone", new NamesReader("a zone or a list of zones"),
            "The zones that its instances take in turn. An instance fails with its zone, but keeps its disk. "
            + "Default: none.");

    private static readonly Field<int> Instances =
        new("instances", Units.Count(1, MaxInstances), "How many instances run. Default: 1.");

    private static readonly Field<string> Group = new(
        "group", Words.Text("a group id"), "Its consumer group. Default: the first that commits offsets of its input.");

    private static readonly Field<ServiceFeed> Input =
        new("input", new ServiceFeedReader(), "Its inputs: records in a topic, or HTTP requests.", Required: true);

    private static readonly Field<IReadOnlyList<Placed<string>>> Output = new(
        "output",
        new NamesReader("a topic or a list of topics", Words.Matching($"{Words.TopicName.Expected}, or log:NAME", OutputPattern)),
        "Its output topics, those for dead letters included, or log:NAME for the log of a service. The topology "
        + "must have them, and the input topic. Default: its own log.");

    private static readonly Field<PrivateText> OutputCommand = new(
        "output-command", Words.Private("a shell command"),
            "A shell command that prints the id of every input that has arrived, such as a query of its database. "
            + "It may take 60s.");

    private static readonly Field<string> OutputContainer = new(
        OutputContainerKey, ServiceName,
            "The service in whose container that command runs, or localhost. Default: this service.");

    private static readonly Field<bool> ExactlyOnce = new("exactly-once", Words.YesNo, "Whether a duplicate is a failure.");
    private static readonly Field<bool> MayExit =
        new(MayExitKey, Words.YesNo, "Whether it may end by itself, to be restarted.");
    private static readonly Field<bool> NeverCommits = new(
        "never-commits", Words.YesNo, "Whether its group may do without commits, as with offsets in a database.");

    private static readonly Field<TimeSpan> PauseLimit = new(
        "pause-at-most", Units.Duration, "How long an input may wait beyond the cluster's outage. Default: 90s.");

    private static readonly Field<TimeSpan> AnswerLimit = new(
        "answers-within", Units.Duration, "How long an HTTP answer may take. Without it, a slow one is only noted.");

    private static readonly Field<IReadOnlyList<Placed<ServiceConsent>>> Allow = new(
        "allow",
        new ListReader<ServiceConsent>("consents", Words.Choice([.. TeamService.ConsentWords])),
        "What its containers may reach beyond the run.");

    internal override IReadOnlyList<Field> Fields { get; } =
    [
        Name, Compose, With, Without, Image, Command, HostCommand, SetUp, Folder, Variables, Brokers, Zone, Instances, Group,
        Input, Output, OutputCommand, OutputContainer, ExactlyOnce, MayExit, NeverCommits, PauseLimit, AnswerLimit, Allow,
    ];

    internal override IReadOnlyList<IReadOnlyList<Field>> Ways { get; } = [[Compose], [Image], [HostCommand]];

    /// <summary>Whether the text can be the name of a service.</summary>
    internal static bool IsName(string text) => NamePattern.IsMatch(text);

    internal static Dictionary<string, PrivateText> Map(Placed<IReadOnlyList<Named<PrivateText>>>? entries) => (entries?.Value ?? [])
        .Where(entry => entry.Value is not null)
        .ToDictionary(entry => entry.Name.Value, entry => entry.Value!.Value);

    protected override TeamService? Build(Section section)
    {
        var (name, input) = (section.Get(Name)?.Value, section.Get(Input)?.Value);
        var outputs = Values(section.Get(Output))
            .ToLookup(output => output.StartsWith(TeamService.LogPrefix, StringComparison.Ordinal));
        var service = new TeamService(name ?? "", input ?? new(null, null))
        {
            ComposeFiles = Values(section.Get(Compose)),
            With = Values(section.Get(With)),
            Without = Values(section.Get(Without)),
            Image = section.Get(Image)?.Value,
            Command = Values(section.Get(Command)),
            HostCommand = Values(section.Get(HostCommand)),
            SetUp = section.Get(SetUp)?.Value,
            Folder = section.Get(Folder)?.Value ?? "",
            Environment = Map(section.Get(Variables)),
            Brokers = Values(section.Get(Brokers)),
            Zones = Values(section.Get(Zone)),
            Instances = section.Get(Instances)?.Value ?? 1,
            Group = section.Get(Group)?.Value,
            OutputTopics = [.. outputs[false]],
            NamedLogs = [.. outputs[true].Select(log => log[TeamService.LogPrefix.Length..])],
            OutputCommand = section.Get(OutputCommand)?.Value,
            OutputContainer = section.Get(OutputContainer)?.Value,
            IsExactlyOnce = section.Get(ExactlyOnce)?.Value ?? false,
            MayExit = section.Get(MayExit)?.Value ?? false,
            NeedsNoCommits = section.Get(NeverCommits)?.Value ?? false,
            PauseLimit = section.Get(PauseLimit)?.Value ?? TeamService.DefaultPauseLimit,
            StatedAnswerLimit = section.Get(AnswerLimit)?.Value,
            Allowed = Values(section.Get(Allow)),
        };
        CheckKeys(section);
        CheckPlaces(section, service);
        CheckTopics(section, service);
        CheckCluster(section, service);
        return name is null || input is null ? null : service;
    }

    // A program must get each argument as it was typed, even an empty one.
    private static bool ParseArgument(string text, out string value, out string refusal)
    {
        (value, refusal) = (text, "");
        return !text.Contains('\0', StringComparison.Ordinal);
    }

    private static List<T> Values<T>(Placed<IReadOnlyList<Placed<T>>>? list) =>
        [.. (list?.Value ?? []).Select(item => item.Value)];

    private static void CheckKeys(Section section)
    {
        (Field Given, Field Needed)[] pairs = [(With, Compose), (Without, Compose), (Command, Image), (OutputContainer, OutputCommand)];
        foreach (var (given, needed) in pairs.Where(pair => section.Has(pair.Given) && !section.Has(pair.Needed)))
        {
            section.Error(given, $"only with {needed.Name}");
        }

        if (!section.Has(Compose) && !section.Has(Image) && !section.Has(HostCommand))
        {
            section.Error($"say how it starts: give {Compose.Name}, {Image.Name} or {HostCommand.Name}");
        }

        foreach (var field in new Field[] { Image, Zone, Instances }.Where(field => section.Has(field) && section.Has(HostCommand)))
        {
            section.Error(field, $"not with {HostCommand.Name}, which runs once, on your machine");
        }
    }

    private static void CheckPlaces(Section section, TeamService service)
    {
        var program = service.HostCommand is [var first, ..] ? first.Reveal() : null;
        if (section.Get(HostCommand)?.Value is [] || program == "")
        {
            section.Error(HostCommand, "is empty; give the program and its arguments");
        }

        if (Path.GetFileName(program) is "docker" or "docker-compose" or "podman")
        {
            section.Error(HostCommand, $"no step could end the container that {program} starts; give its Compose file or its image");
        }

        if (section.Has(Compose))
        {
            return;
        }

        if (service.OutputPlace != service.Name && service.OutputPlace != TeamService.Localhost)
        {
            section.Error(OutputContainer, $"only with {Compose.Name}, unless it is {TeamService.Localhost}");
        }

        if (service.NamedLogs.Except([service.Name]).Any())
        {
            section.Error(Output, $"without {Compose.Name}, the only log is {TeamService.LogPrefix}{service.Name}");
        }
    }

    private static void CheckTopics(Section section, TeamService service)
    {
        if (service.OutputTopics.Contains(service.Input.Topic))
        {
            section.Error(Output, "the input topic can't be an output, because every input would be found there");
        }

        var known = section.Reading.Topics?.Select(topic => topic.Name).ToList();
        foreach (var topic in known is null ? [] : service.Topics.Except(known))
        {
            section.Error(
                topic == service.Input.Topic ? Input : Output, $"the topology has no topic {topic}; add it", known);
        }
    }

    private static void CheckCluster(Section section, TeamService service)
    {
        if (section.Reading.Launched is not { } topology)
        {
            return;
        }

        var obstacle = section.Reading.Running is not null ? "only with a cluster that KafkaChaos launches"
            : !topology.Brokers.Any() ? "needs a topology with brokers"
            : topology.Security is not null
                ? "an unchanged service lacks the run's certificates and users; leave security out"
            : topology.Hosts.Count > 1 ? "only with a cluster on this machine; leave hosts out"
            : null;
        if (obstacle is not null)
        {
            section.Error(obstacle);
        }

        var zones = topology.Nodes.Select(node => node.Zone).Distinct().ToList();
        if (service.Zones.Except(zones).Any())
        {
            section.Error(Zone, "unknown zone", zones);
        }
    }
}

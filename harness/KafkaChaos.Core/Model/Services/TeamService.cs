using System.Collections.Immutable;

namespace KafkaChaos.Model;

/// <summary>What a service may do only if the user agrees.</summary>
internal enum ServiceConsent
{
    Network,
    HostFolders,
    Privileged,
    DockerSocket,
}

/// <summary>A team's own service, which runs unchanged. A run feeds it, and looks for each input in its outputs.</summary>
internal sealed record TeamService(string Name, ServiceFeed Input)
{
    /// <summary>Stands for the command among the outputs. No topic has a space in its name.</summary>
    public const string CommandOutput = "the command's output";

    /// <summary>Stands for the user's machine where a container could be named.</summary>
    public const string Localhost = "localhost";

    /// <summary>Before a service's name, it makes that one's log an output. No topic has a colon in its name.</summary>
    public const string LogPrefix = "log:";

    /// <summary>Stock clients wait up to 60 s for a dead broker, and 45 s for a dead member of their group.</summary>
    public static readonly TimeSpan DefaultPauseLimit = TimeSpan.FromSeconds(90);

    public static readonly TimeSpan DefaultAnswerLimit = TimeSpan.FromSeconds(10);

    private static readonly string[] DeadLetterWords = ["dlt", "dlq", "dead", "error", "fail", "reject", "retry"];

    public static IReadOnlyList<(string Word, ServiceConsent Consent)> ConsentWords { get; } =
    [
        ("network", ServiceConsent.Network),
        ("host-folders", ServiceConsent.HostFolders),
        ("privileged", ServiceConsent.Privileged),
        ("docker-socket", ServiceConsent.DockerSocket),
    ];

    /// <summary>Full paths. Later files override earlier ones. Only a service that <see cref="IsOutside"/> may have none.</summary>
    public IReadOnlyList<string> ComposeFiles { get; init; } = [];

    /// <summary>Services of those files to start beside the ones that it is seen to depend on.</summary>
    public IReadOnlyList<string> With { get; init; } = [];

    /// <summary>Services of those files that don't start, whatever depends on them.</summary>
    public IReadOnlyList<string> Without { get; init; } = [];

    public string? Image { get; init; }

    /// <summary>Replaces the image's command; empty to keep that.</summary>
    public IReadOnlyList<PrivateText> Command { get; init; } = [];

    /// <summary>The program and arguments that are the service on the user's machine; empty for a container.</summary>
    public IReadOnlyList<PrivateText> HostCommand { get; init; } = [];

    /// <summary>A shell command that runs on the user's machine before the first input; null if there is none.</summary>
    public PrivateText? SetUp { get; init; }

    /// <summary>The full path at which commands on the user's machine run.</summary>
    public string Folder { get; init; } = "";

    public IReadOnlyDictionary<string, PrivateText> Environment { get; init; } = ImmutableDictionary<string, PrivateText>.Empty;

    /// <summary>Addresses at which it expects Kafka, beside those that its files show.</summary>
    public IReadOnlyList<string> Brokers { get; init; } = [];

    /// <summary>The instances take them in turn. Empty for a service outside of all zones.</summary>
    public IReadOnlyList<string> Zones { get; init; } = [];

    public int Instances { get; init; } = 1;

    /// <summary>Null for the first group that commits offsets of the input.</summary>
    public string? Group { get; init; }

    public IReadOnlyList<string> OutputTopics { get; init; } = [];

    /// <summary>The services whose logs are named as outputs.</summary>
    public IReadOnlyList<string> NamedLogs { get; init; } = [];

    /// <summary>A shell command that prints the ids that have arrived; null if there is none.</summary>
    public PrivateText? OutputCommand { get; init; }

    /// <summary>The service in whose container that command runs, or <see cref="Localhost"/>; null for this one.</summary>
    public string? OutputContainer { get; init; }

    public bool IsExactlyOnce { get; init; }

    public bool MayExit { get; init; }

    /// <summary>Whether its group may do without commits, as if it keeps its offsets in a database.</summary>
    public bool NeedsNoCommits { get; init; }

    /// <summary>How long an input may wait while the cluster could serve, and no step holds the service down.</summary>
    public TimeSpan PauseLimit { get; init; } = DefaultPauseLimit;

    /// <summary>How long it may take for each thing that the warm-up waits for.</summary>
    public TimeSpan StartLimit => PauseLimit > DefaultPauseLimit ? PauseLimit : DefaultPauseLimit;

    /// <summary>Null if a slow answer is only noted.</summary>
    public TimeSpan? StatedAnswerLimit { get; init; }

    public TimeSpan AnswerLimit => StatedAnswerLimit ?? DefaultAnswerLimit;

    public IReadOnlyList<ServiceConsent> Allowed { get; init; } = [];

    public IReadOnlyList<ServiceStep> Steps { get; init; } = [];

    public bool IsOnHost => HostCommand.Count > 0;

    /// <summary>Whether it is no part of its Compose files, and finds their services at the ports that they publish.</summary>
    public bool IsOutside => IsOnHost || Image is not null;

    /// <summary>Where the output command runs: a service's name, or <see cref="Localhost"/>.</summary>
    public string OutputPlace => (OutputContainer ?? Name) is var place && place == Name && IsOnHost ? Localhost : place;

    public bool IsOutputOnHost => OutputCommand is not null && OutputPlace == Localhost;

    /// <summary>Whether anything of it runs on the user's machine, which needs the user's consent and ports.</summary>
    public bool UsesHost => IsOnHost || SetUp is not null || IsOutputOnHost;

    /// <summary>Whether no output is named, so that its own log counts.</summary>
    public bool IsOutputAssumed => OutputTopics.Count == 0 && NamedLogs.Count == 0 && OutputCommand is null;

    /// <summary>The services whose logs are outputs.</summary>
    public IReadOnlyList<string> OutputLogs => IsOutputAssumed ? [Name] : NamedLogs;

    public IReadOnlyList<string> Outputs =>
        [.. OutputTopics, .. OutputLogs.Select(LogOutput), .. OutputCommand is null ? [] : new[] { CommandOutput }];

    /// <summary>The first output that isn't named like dead letters. A service that writes none there doesn't work.</summary>
    public string MainOutput => Outputs.FirstOrDefault(
        output => !DeadLetterWords.Any(word => output.Contains(word, StringComparison.OrdinalIgnoreCase)), Outputs[0]);

    public IReadOnlyList<string> Topics => Input.Topic is { } topic ? [topic, .. OutputTopics] : OutputTopics;

    /// <summary>Such as <c>billing</c> and <c>billing.2</c>.</summary>
    public IReadOnlyList<string> InstanceNames =>
        [.. Enumerable.Range(1, Instances).Select(number => number == 1 ? Name : $"{Name}.{number}")];

    /// <summary>What stands for a service's log among the outputs.</summary>
    public static string LogOutput(string service) => $"the log of {service}";

    /// <returns>Null for a container outside of all zones, as those of other services are.</returns>
    public string? ZoneOf(string container) =>
        InstanceNames.ToList().IndexOf(container) is >= 0 and var index && Zones.Count > 0
            ? Zones[index % Zones.Count]
            : null;
}

/// <summary>The inputs of a service: records of a topic, or HTTP requests. Each text is a template.</summary>
internal sealed record ServiceFeed(string? Topic, PrivateText? Url)
{
    public const string DefaultValue = """{"id":"{id}"}""";
    public const double DefaultRate = 10;
    public const double MinRate = 0.1;

    /// <summary>Stands in for an input that the user didn't name. The warm-up then only tells what the service reads.</summary>
    public const string UnnamedTopic = "kafkachaos-unnamed-input";

    public string Method { get; init; } = "POST";

    public PrivateText Key { get; init; } = InputIds.Placeholder;

    public PrivateText Value { get; init; } = DefaultValue;

    public IReadOnlyDictionary<string, PrivateText> Headers { get; init; } = ImmutableDictionary<string, PrivateText>.Empty;

    /// <summary>The marker in a record of the topic that takes the place of key and value; null if there is none.</summary>
    public string? Sample { get; init; }

    /// <summary>The texts that are sent with each input.</summary>
    public IEnumerable<PrivateText> Templates => [Url ?? Key, Method == "GET" ? "" : Value, .. Headers.Values];

    /// <summary>The scheme, the host and the port of its URL; null for a topic, and while a variable in those is not set.</summary>
    public Uri? Address => Uri.TryCreate(Harmless.Url(Url?.Reveal() ?? "", _ => ""), UriKind.Absolute, out var address) ? address : null;

    /// <summary>Null leaves the rate to the warm-up.</summary>
    public double? StatedRate { get; init; }

    /// <summary>Unless it is stated, the warm-up lowers it for a slow service.</summary>
    public double Rate => StatedRate ?? DefaultRate;

    /// <summary>How long after each start of the service it gets no request.</summary>
    public TimeSpan ReadyAfter { get; init; }

    /// <summary>A rate as a scenario has it.</summary>
    public static string RateText(double rate) => FormattableString.Invariant($"{rate:0.#}/s");
}

/// <summary>When the step that starts a service ends.</summary>
internal enum ServiceStartWait
{
    /// <summary>After the time that it needed to start in the warm-up, which also works during an outage.</summary>
    Startup,

    /// <summary>When it passes on new inputs.</summary>
    Outputs,
}

/// <summary>A step that kills, stops, starts, pauses or resumes a service, or cuts it off from its database.</summary>
/// <param name="Before">The index of the cluster's step that follows it, whose wait includes this one's.</param>
/// <param name="After">Since the step before it.</param>
/// <param name="Fault">What is done.</param>
/// <param name="Instances">By their names.</param>
internal sealed record ServiceStep(int Before, TimeSpan After, Fault Fault, IReadOnlyList<string> Instances)
{
    public Await? When { get; init; }

    /// <summary>Whether a kill waits until inputs are held up, and the service could have committed them.</summary>
    public bool IsAfterCommit { get; init; }

    /// <summary>Of a start; null if the step ends when the process runs.</summary>
    public ServiceStartWait? Wait { get; init; }

    /// <summary>Whether an isolated database resets each connection, as a stopped one does, so that writes fail.</summary>
    public bool ResetsConnections { get; init; }

    public bool IsOfDatabase => Fault is Fault.Isolate or Fault.Heal;

    /// <summary>How much of the wait before a step of the cluster belongs to the service's steps.</summary>
    public static TimeSpan WaitBefore(IEnumerable<ServiceStep> steps, int index) =>
        TimeSpan.FromTicks(steps.Where(step => step.Before == index).Sum(step => step.After.Ticks));
}

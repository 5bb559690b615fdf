using System.CommandLine;
using KafkaChaos.Checking;
using KafkaChaos.Clusters;
using KafkaChaos.Extensions.Localhost;
using KafkaChaos.Extensions.Services;
using KafkaChaos.Importing;

namespace KafkaChaos.Tool;

/// <summary><c>up [COMPOSE-FILE...] [-- COMMAND]</c>: a cluster that tests in any language break over HTTP.</summary>
internal sealed class UpVerb : Verb
{
    public const string BootstrapVariable = "KAFKA_BOOTSTRAP_SERVERS";
    public const string UrlVariable = "KAFKACHAOS_URL";
    public const string ZooKeeperVariable = "KAFKACHAOS_ZOOKEEPER";

    private const string Ending =
        "up is ending: it waits for your tests and the cluster's recovery; a second Ctrl-C skips that and the verdict";

    private readonly Argument<string[]> _words = new("compose-file -- command")
    {
        Description = "Your Compose files, whose broker is replaced. After --, your tests; without them, Ctrl-C ends it.",
        Arity = ArgumentArity.ZeroOrMore,
    };

    private readonly Option<string?> _topology = new("--topology")
    {
        Description = "Use your topology, or a file or folder to import. [default: three KRaft nodes, one in each zone]",
        HelpName = "file or name",
        CompletionSources = { BuiltIns.LayoutNames },
    };

    private readonly Option<string[]> _versions = new("--version")
    {
        Description = "Use this release, such as 4.3.1 or zookeeper:3.9.4.",
        HelpName = "version",
        Arity = ArgumentArity.OneOrMore,
    };

    private readonly Option<bool> _open = new("--open")
    {
        Description = "Show the cluster live in a browser, with buttons that break it.",
    };

    private readonly Option<bool> _attach = new("--attach")
    {
        Description = "For a test fixture: print one line of JSON when ready, and end when standard input closes.",
    };

    private readonly Option<string> _runs = Home.RunsOption();
    private readonly LocalhostOptions _localhost = new();
    private readonly AnswerOptions _answers = new();
    private readonly ResultOptions _result = new();
    private ComposeStack? _stack;

    public UpVerb()
        : base(
            UpScenario.Name,
            "Start a cluster that your own tests can break, in any language.",
            "up",
            "up -- mvn test",
            "up docker-compose.yml -- mvn test")
    {
        ForeignCommand = _words;
        Add(_words);
        Add(_topology);
        Add(_versions);
        _localhost.AddTo(this);
        Add(_open);
        Add(_attach);
        Add(_runs);
        _result.AddTo(this);
        _answers.AddTo(this);
        SetAction(RunAsync);
    }

    /// <summary>Does on the user's machine what the same command asks for from Docker's.</summary>
    internal async Task<object> AnswerAsync(ParseResult parsed, LinkRequest request, CancellationToken stop) => request switch
    {
        LinkRequest.RunCommand run => await RunTestsHereAsync(DashedWords.Read(parsed, _words).Command, run, fence: null, stop),
        LinkRequest.OpenPage page => await OpenHereAsync(page.Url, stop),
        _ => throw new NotSupportedException($"up has no answer to {request.GetType().Name}"),
    };

    private static Dictionary<string, string> Variables(LinkRequest.RunCommand addresses)
    {
        (string Name, string Value)[] variables =
            [(BootstrapVariable, addresses.Bootstrap), (UrlVariable, addresses.Url), (ZooKeeperVariable, addresses.ZooKeeper)];
        return variables.Where(variable => variable.Value.Length > 0).ToDictionary();
    }

    private async Task<int> RunAsync(ParseResult parsed, CancellationToken token)
    {
        var (files, command) = DashedWords.Read(parsed, _words).RequireProgram();
        var isAttached = parsed.GetValue(_attach);
        if (isAttached && command.Length > 0)
        {
            throw new ScenarioException([Problem.Of(_attach.Name, "is for tests that start up; leave it or the command out")]);
        }

        var port = _localhost.ReadPort(parsed);
        _stack = await _localhost.ReadStackAsync(parsed, files, token);
        var (draft, layout, differences) = ReadScenario(parsed);
        var topology = draft.With([]).Required.Topology;
        _localhost.CheckLogins(parsed, _stack, topology);
        InputCheck.StopHere(needsDocker: true);

        using var localhost = await LocalhostCluster.TakeAsync(topology, _stack, port, LinkedMachine.Current, token);
        var options = Home.Options(parsed.GetValue(_runs)!, keep: false, agent: true);

        // On a linked machine, the user's clients get only addresses of localhost.
        var fencing = LinkedMachine.Current is null ? new FenceExtension() : null;
        options = options with { Extensions = options.Extensions with { Localhost = localhost, Fence = fencing } };
        await Platforms.RequireAsync(options, token);

        // The command writes to the same terminal, which a panel would paint over.
        var view = new PlainProgress(Console.Error) { ShowsStatus = false, IsVerbose = true };
        using var signals = new UpSignals { Ending = () => view.Say(Ending) };
        token.ThrowIfCancellationRequested();
        UpOutcome outcome;
        string? scenario;
        using (view)
        {
            Say(view, _stack is null ? [] : LocalhostOptions.Describe(_stack, topology, differences));
            await using var session =
                await ClusterSession.StartAsync(draft, SessionFaults.Common, layout, options, view, signals.Abort);
            await using var fence = fencing is null ? null : await UpFence.RaiseAsync(fencing.GetPlan(), view.Say);
            using var server = ControlServer.Start(session);
            var url = server.UrlAt(await localhost.ShareAsync(server.Port, signals.Abort));
            await localhost.OpenAsync(session.Stage.Folder.Logs, signals.Abort);
            Say(view, localhost.Notes);
            await (parsed.GetValue(_open) ? OpenAsync(url, signals.Abort) : Task.CompletedTask);
            var addresses = new LinkRequest.RunCommand(localhost.Bootstrap, url, localhost.ZooKeeperConnect);
            var commandCode = await ServeAsync(session, command, isAttached, addresses, fence, signals, view);

            var wasAborted = session.Completion.IsCompleted;
            session.End();
            outcome = new(await session.Completion, commandCode)
            {
                WasAborted = wasAborted,
                HasFailedRequest = !session.CanPass,
                ExpectsDamage = server.ExpectsDamage,
            };
            scenario = session.SavedScenario;
        }

        return await ReportAsync(parsed, outcome, scenario);
    }

    /// <returns>The exit code.</returns>
    private async Task<int> ReportAsync(ParseResult parsed, UpOutcome outcome, string? scenario)
    {
        var (run, commandCode) = outcome;
        var code = outcome.Code;
        var wasUneventful = scenario is null && outcome.CodeOfRun == ExitCode.Passed;
        if (wasUneventful && _result.AreBrief(parsed))
        {
            Console.WriteLine("Your tests asked for no fault, so there is nothing to judge.");
        }
        else
        {
            _result.Write(parsed, run.Judgement, run.Folder.Path, code);
        }

        if (scenario is not null && _result.AreForPeople(parsed))
        {
            Console.WriteLine($"To take the same steps again: {SafeText.Line(BuiltIns.CommandOf([scenario]))}");
        }

        if (!wasUneventful && outcome.Explanation is { } explanation && _result.AreForPeople(parsed))
        {
            Console.WriteLine(explanation);
        }

        // The verdict is only about the cluster, and must not be the last word on tests that failed.
        if (commandCode != 0)
        {
            await Console.Error.WriteLineAsync(FormattableString.Invariant($"Your command failed with exit code {commandCode}."));
        }

        return code;
    }

    /// <summary>Leaves the cluster to the user until the command ends, or a signal comes, or the run is over.</summary>
    /// <returns>The command's exit code; 0 if there is none.</returns>
    private static async Task<int> ServeAsync(
        ClusterSession session, string[] command, bool isAttached, LinkRequest.RunCommand addresses, UpFence? fence,
        UpSignals signals, PlainProgress view)
    {
        signals.NoteReady();
        using var stop = CancellationTokenSource.CreateLinkedTokenSource(signals.Abort);
        var limit = Task.Delay(ClusterSession.TimeLimit, stop.Token);
        var running = command.Length > 0 || isAttached ? RunTestsAsync(command, addresses, fence, stop.Token) : null;
        if (running is null)
        {
            fence?.KeepForWhoeverConnects();
            Console.Out.Write(string.Concat(Variables(addresses).Select(variable => $"{variable.Key}={variable.Value}\n")));
            view.Say("the cluster is ready; press Ctrl-C to end it and get the verdict");
        }

        // A command gets the signal, too, and decides when it ends.
        Task?[] ends = [running, command.Length == 0 ? signals.End : null, limit, session.Completion];
        await Task.WhenAny(ends.OfType<Task>());
        if (limit.IsCompletedSuccessfully)
        {
            view.Say($"up ends by itself after {Plurals.Count((int)ClusterSession.TimeLimit.TotalHours, "hour")}");
        }

        await stop.CancelAsync();
        return command.Length == 0 ? 0 : await running!;
    }

    private static Task<int> RunTestsHereAsync(string[] command, LinkRequest.RunCommand addresses, UpFence? fence, CancellationToken stop)
    {
        if (command.Length > 0)
        {
            return UpCommand.RunAsync(command, Variables(addresses), guard => fence?.KeepFor(guard), stop);
        }

        if (fence is not null && UpCaller.FindProcess() is { } caller)
        {
            fence.KeepFor(caller);
        }

        return UpCaller.ServeAsync(addresses, stop);
    }

    private static async Task<int> RunTestsAsync(
        string[] command, LinkRequest.RunCommand addresses, UpFence? fence, CancellationToken stop)
    {
        if (LinkedMachine.Current is not { } user)
        {
            return await RunTestsHereAsync(command, addresses, fence, stop);
        }

        try
        {
            return await user.AskAsync<int>(addresses, stop);
        }
        catch (OperationCanceledException)
        {
            // The user's program ends the command with SIGTERM, for which a shell has this code.
            return 128 + Signals.SigTerm;
        }
    }

    private static Task<bool> OpenAsync(string url, CancellationToken token) =>
        LinkedMachine.Current is { } user ? user.AskAsync<bool>(new LinkRequest.OpenPage(url), token) : OpenHereAsync(url, token);

    /// <returns>Whether a browser was started.</returns>
    private static async Task<bool> OpenHereAsync(string url, CancellationToken token)
    {
        var ticket = PageTicket.Issue(url);
        if (await Browser.OpenAsync(ticket.Url, token) is not { } obstacle)
        {
            return true;
        }

        ticket.Dispose();
        await Console.Error.WriteLineAsync($"{obstacle} Open {url} in a browser.", CancellationToken.None);
        return false;
    }

    private static void Say(PlainProgress view, IEnumerable<string> lines)
    {
        foreach (var line in lines)
        {
            view.Say(line);
        }
    }

    /// <exception cref="ScenarioException">A version is wrong.</exception>
    private List<Release> ReadReleases(ParseResult parsed)
    {
        List<Release> releases = [.. AnswerOptions.Split(parsed.GetValue(_versions)).Select(VersionWord.Read).Distinct()];
        if (releases.Find(release => !Words.IsVersion(release.QualifiedVersion)) is { } wrong)
        {
            var message = $"{VersionWord.Of(wrong)} is no version; give one such as 3.9.2 or zookeeper:3.9.4";
            throw new ScenarioException([Problem.Of(_versions.Name, message)]);
        }

        if (releases.CountBy(release => release.Kind).Any(kind => kind.Value > 1))
        {
            throw new ScenarioException([Problem.Of(_versions.Name, "up starts one cluster; give one release of each software")]);
        }

        return releases;
    }

    /// <summary>Options go first, then the broker of the Compose file, then the defaults.</summary>
    /// <returns>The scenario, the name of its layout, and how it differs from that broker.</returns>
    /// <exception cref="ScenarioException">The topology or a version is wrong.</exception>
    private (ScenarioDraft Draft, string Layout, IEnumerable<string> Differences) ReadScenario(ParseResult parsed)
    {
        var releases = ReadReleases(parsed);
        var paths = BuiltIns.FindTopologies(parsed.GetValue(_topology) is { } topology ? [topology] : []);
        var kafka = releases.Find(release => release.Kind == NodeKind.Kafka)?.QualifiedVersion;
        var isLinked = LinkedMachine.Current is not null;
        var given = _answers.Layouts(parsed, paths, kafka) is [var only] ? only : null;
        var broker = _stack is null ? null : ReplacedBroker.Read(_stack);
        var followed = given is null ? broker?.Under(releases) : null;
        releases.AddRange(followed?.Version is { } version ? [new(NodeKind.Kafka, version)] : []);
        var layout = given ?? UpScenario.DefaultLayout(releases, followed?.Mode);
        if (_stack is not null && ScenarioDraft.BrokersOf(layout.Topology) == 0)
        {
            const string Message = "has no brokers that could replace those of a Compose file; leave the file out";
            throw new ScenarioException([Problem.Of(layout.Name, Message)]);
        }

        var draft = UpScenario.Draft(layout, releases, isLinked);
        if (broker is null)
        {
            return (draft, layout.Name, []);
        }

        var replacement = new BrokerReplacement(_stack!, broker, draft.With([]).Required.Topology, isOwnLayout: given is not null);
        var differences = replacement.Notes.Prepend(followed?.Remark).OfType<string>();
        return (UpScenario.Draft(replacement.Apply(layout), releases, isLinked), layout.Name, differences);
    }
}

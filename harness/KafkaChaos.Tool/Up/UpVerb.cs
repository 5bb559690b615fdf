using System.CommandLine;
using System.CommandLine.Parsing;
using KafkaChaos.Checking;
using KafkaChaos.Clusters;
using KafkaChaos.Model;
using KafkaChaos.Reports;
using KafkaChaos.Runs;
using KafkaChaos.Scenarios;

namespace KafkaChaos.Tool;

/// <summary><c>up [-- COMMAND]</c>: a cluster that tests in any language break over HTTP.</summary>
internal sealed class UpVerb : Verb
{
    public const string BootstrapVariable = "KAFKA_BOOTSTRAP_SERVERS";
    public const string UrlVariable = "KAFKACHAOS_URL";

    private readonly Argument<string[]> _words = new("command")
    {
        Description = "After --, the command that runs your tests. Without one, press Ctrl-C when you are done.",
        Arity = ArgumentArity.ZeroOrMore,
    };

    private readonly Option<string?> _topology = new("--topology")
    {
        Description = "Use your topology, or a file or folder to import. [default: three zones]",
        HelpName = "file or name",
        CompletionSources = { BuiltIns.LayoutNames },
    };

    private readonly Option<string[]> _versions = new("--version")
    {
        Description = "Use this release, such as 4.3.1 or zookeeper:3.9.4.",
        HelpName = "version",
        Arity = ArgumentArity.OneOrMore,
    };

    private readonly Option<string> _runs = Home.RunsOption();
    private readonly AnswerOptions _answers = new();
    private readonly ResultOptions _result = new();

    public UpVerb()
        : base(UpScenario.Name, "Start a cluster that your own tests can break, in any language.", "up", "up -- mvn test")
    {
        ForeignCommand = _words;
        Add(_words);
        Add(_topology);
        Add(_versions);
        Add(_runs);
        _result.AddTo(this);
        _answers.AddTo(this);
        SetAction((parsed, _) => RunAsync(parsed));
    }

    /// <summary>The command's code comes first, because a test may have an outage that is too short to judge, or none.</summary>
    /// <param name="command">Its exit code; 0 if there is no command.</param>
    /// <param name="run">What the run came to.</param>
    /// <param name="wasAborted">Whether the run ended before anybody asked it to.</param>
    internal static int ExitCodeOf(int command, RunResult run, bool wasAborted) => run switch
    {
        { Cancelled: true } => ExitCode.Cancelled,
        _ when command != 0 => command,
        { Judgement.Verdict: Verdict.Failed } => ExitCode.Failed,
        _ => wasAborted ? ExitCode.Environment : ExitCode.Passed,
    };

    private async Task<int> RunAsync(ParseResult parsed)
    {
        var command = ReadCommand(parsed);
        var draft = ReadScenario(parsed);
        var options = Home.Options(parsed.GetValue(_runs)!, keep: false, agent: true);
        InputCheck.StopHere(needsDocker: true);

        // The command writes to the same terminal, which a panel would paint over.
        var view = new PlainProgress(Console.Error) { ShowsStatus = false };
        using var signals = new UpSignals();
        RunResult run;
        int code;
        string? scenario;
        using (view)
        {
            await using var session = await UpSession.StartAsync(draft, options, view, signals.Abort);
            using var server = ControlServer.Start(session);
            var variables = new Dictionary<string, string>
            {
                [BootstrapVariable] = session.Stage.Access.Bootstrap,
                [UrlVariable] = server.Url,
            };
            var commandCode = await ServeAsync(session, command, variables, signals, view);

            var wasAborted = session.Completion.IsCompleted;
            session.End();
            run = await session.Completion;
            code = ExitCodeOf(commandCode, run, wasAborted);
            scenario = session.SavedScenario;
        }

        _result.Write(parsed, run.Judgement, run.Folder.Path, code);
        if (scenario is not null && _result.AreForPeople(parsed))
        {
            Console.WriteLine($"To take the same steps again: {Printable.Line(BuiltIns.CommandOf([scenario]))}");
        }

        return code;
    }

    /// <summary>Leaves the cluster to the user until the command ends, or a signal comes, or the run is over.</summary>
    /// <returns>The command's exit code; 0 if there is none.</returns>
    private static async Task<int> ServeAsync(
        UpSession session, string[] command, Dictionary<string, string> variables, UpSignals signals, PlainProgress view)
    {
        signals.NoteReady();
        using var stop = CancellationTokenSource.CreateLinkedTokenSource(signals.Abort);
        var limit = Task.Delay(UpSession.TimeLimit, stop.Token);
        var running = command.Length > 0 ? UpCommand.RunAsync(command, variables, stop.Token) : null;
        if (running is null)
        {
            Console.Out.Write(string.Concat(variables.Select(variable => $"{variable.Key}={variable.Value}\n")));
            view.Say("the cluster is ready; press Ctrl-C to end it and get the verdict");
        }

        await Task.WhenAny(running ?? signals.End, limit, session.Completion);
        if (limit.IsCompletedSuccessfully)
        {
            view.Say($"up ends by itself after {Plurals.Count((int)UpSession.TimeLimit.TotalHours, "hour")}");
        }

        await stop.CancelAsync();
        return running is null ? 0 : await running;
    }

    /// <exception cref="ScenarioException">It doesn't stand behind <c>--</c>, or there is no such program.</exception>
    private string[] ReadCommand(ParseResult parsed)
    {
        var words = parsed.GetValue(_words)!;
        var behindDashes = parsed.Tokens.SkipWhile(token => token.Type != TokenType.DoubleDash).Skip(1).Count();
        if (words.Length > behindDashes)
        {
            throw new ScenarioException([Problem.Of(words[0], "put -- before the command")]);
        }

        return words is [var program, ..] && !UserCommand.IsProgram(program)
            ? throw new ScenarioException([Problem.Of(program, "there is no such program")])
            : words;
    }

    /// <exception cref="ScenarioException">The topology or a version is wrong.</exception>
    private ScenarioDraft ReadScenario(ParseResult parsed)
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

        var paths = BuiltIns.FindAll(parsed.GetValue(_topology) is { } topology ? [topology] : []);
        var kafka = releases.Find(release => release.Kind == NodeKind.Kafka)?.QualifiedVersion;
        var layout = _answers.Layouts(parsed, paths, kafka) is [var given] ? given : UpScenario.DefaultLayout(releases);
        return UpScenario.Draft(layout, releases);
    }
}

using System.CommandLine;
using System.Runtime.InteropServices;
using KafkaChaos.Clusters;
using KafkaChaos.Histories;

namespace KafkaChaos.Tool;

/// <summary>Ends every failure in one message and the right exit code.</summary>
internal static class Guarded
{
    public static async Task<int> InvokeAsync(RootCommand root, string[] args)
    {
        await using var messages = new FailSafeWriter(Console.Error);
        await using var results = new FailSafeWriter(Console.Out);
        Console.SetError(messages);
        Console.SetOut(results);
        var code = await ParseAndInvokeAsync(root, args);
        if (results.Failure is not { } failure)
        {
            return code;
        }

        // Messages may be lost, but a command whose result is lost has not succeeded.
        var message = $"Standard output can't be written: {failure}. Send it to a file or a pipe that can take it.";
        return Say(code == ExitCode.Passed ? ExitCode.Environment : code, message);
    }

    private static async Task<int> ParseAndInvokeAsync(RootCommand root, string[] args)
    {
        var isCheck = args is [InputCheck.Name, _, ..];
        var parsed = RunVerb.Parse(root, isCheck ? args[1..] : args);
        SuiteStart? suite = null;

        // Not by the library: what it cancels fails before anybody can know why, and what looks at no token it lets go on.
        var configuration = new InvocationConfiguration { EnableDefaultExceptionHandler = false, ProcessTerminationTimeout = null };
        using var stop = new CancellationTokenSource();
        using var interrupted = PosixSignalRegistration.Create(PosixSignal.SIGINT, Stop);
        using var terminated = PosixSignalRegistration.Create(PosixSignal.SIGTERM, Stop);
        using var hungUp = PosixSignalRegistration.Create(PosixSignal.SIGHUP, HangUp);

        // Nobody is left to read a result when the program on the user's machine is gone.
        _ = LinkedMachine.Current?.Gone.ContinueWith(_ => stop.Cancel(), TaskScheduler.Default);
        try
        {
            if (root is CommandTree)
            {
                suite = SuiteStart.Begin(parsed, isCheck);
            }

            if (UsageErrors.Of(parsed) is { Count: > 0 } errors)
            {
                suite?.Fail();
                return Refuse(root, parsed, errors);
            }

            var acting = Task.Run(() => isCheck
                ? InputCheck.InvokeAsync(parsed, configuration, stop.Token)
                : Interview.ConductAsync(
                    root, parsed, args, (answered, words) => Elsewhere.InvokeAsync(answered, words, configuration, stop.Token)));
            var code = await (CommandTree.CleansUp(parsed) ? acting : acting.WaitAsync(stop.Token));
            suite?.End(code);
            return code;
        }
        catch (Exception problem) when (stop.IsCancellationRequested && (problem is OperationCanceledException or EnvironmentException { MayPass: true } || EngineFailure.Is(problem)))
        {
            return Fail(ExitCode.Cancelled, "cancelled");
        }
        catch (Exception problem) when (EngineFailure.Is(problem))
        {
            return Fail(ExitCode.Environment, EngineFailure.Wrap(problem).Message);
        }
        catch (OperationCanceledException unasked)
        {
            // Nobody asked for it: a wait of this program's own ran out inside of a call.
            return Fail(ExitCode.Environment, EngineFailure.Wrap(new TimeoutException("no answer in time", unasked)).Message);
        }
        catch (EnvironmentException problem)
        {
            return Fail(ExitCode.Environment, problem.Message);
        }
        catch (NotAgreedException)
        {
            return ExitCode.Cancelled;
        }
        catch (ScenarioException problem)
        {
            return Fail(ExitCode.BadInput, problem.Message);
        }
        catch (HistoryFormatException problem)
        {
            return Fail(ExitCode.BadInput, problem.Message);
        }
        catch (Exception problem) when (problem is IOException or UnauthorizedAccessException)
        {
            return Fail(ExitCode.Environment, FileFailure.Wrap(problem, parsed.CommandResult.Command).Message);
        }
        catch (Exception problem)
        {
            return Fail(ExitCode.Internal, $"This is a bug in KafkaChaos {RunEnvironment.ToolVersion}; please report it with what follows and the run folder.\n{problem}");
        }

        int Fail(int code, string message)
        {
            suite?.Fail();
            return Say(code, message);
        }

        void Stop(PosixSignalContext signal)
        {
            signal.Cancel = true;
            stop.Cancel();
        }

        // Writing to a terminal that was closed fails.
        void HangUp(PosixSignalContext signal)
        {
            Console.SetOut(Console.IsOutputRedirected ? Console.Out : TextWriter.Null);
            Console.SetError(Console.IsErrorRedirected ? Console.Error : TextWriter.Null);
            Stop(signal);
        }
    }

    private static int Refuse(RootCommand root, ParseResult parsed, IReadOnlyList<string> errors)
    {
        if (parsed.Tokens.Count == 0)
        {
            root.Parse("--help").Invoke();
            return ExitCode.BadInput;
        }

        var help = root is CommandTree ? HelpText.CommandFor(parsed.CommandResult.Command) : "--help";
        return Say(ExitCode.BadInput, string.Join('\n', [.. errors, $"For help: {help}"]));
    }

    private static int Say(int code, string message)
    {
        Console.Error.WriteLine(SafeText.Lines(message));
        return code;
    }
}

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
        var isCheck = args is [InputCheck.Name, _, ..];
        var parsed = RunVerb.Parse(root, isCheck ? args[1..] : args);
        if (UsageErrors.Of(parsed) is { Count: > 0 } errors)
        {
            return Refuse(root, parsed, errors);
        }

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
            var acting = Task.Run(() => isCheck
                ? InputCheck.InvokeAsync(parsed, configuration, stop.Token)
                : Interview.ConductAsync(
                    root, parsed, args, (answered, words) => Elsewhere.InvokeAsync(answered, words, configuration, stop.Token)));
            return await (CommandTree.CleansUp(parsed) ? acting : acting.WaitAsync(stop.Token));
        }
        catch (Exception problem) when (stop.IsCancellationRequested && (problem is OperationCanceledException or EnvironmentException { MayPass: true } || EngineFailure.Is(problem)))
        {
            return Say(ExitCode.Cancelled, "cancelled");
        }
        catch (Exception problem) when (EngineFailure.Is(problem))
        {
            return Say(ExitCode.Environment, EngineFailure.Wrap(problem).Message);
        }
        catch (OperationCanceledException unasked)
        {
            // Nobody asked for it: a wait of this program's own ran out inside of a call.
            return Say(ExitCode.Environment, EngineFailure.Wrap(new TimeoutException("no answer in time", unasked)).Message);
        }
        catch (EnvironmentException problem)
        {
            return Say(ExitCode.Environment, problem.Message);
        }
        catch (NotAgreedException)
        {
            return ExitCode.Cancelled;
        }
        catch (ScenarioException problem)
        {
            return Say(ExitCode.BadInput, problem.Message);
        }
        catch (HistoryFormatException problem)
        {
            return Say(ExitCode.BadInput, problem.Message);
        }
        catch (Exception problem) when (problem is IOException or UnauthorizedAccessException)
        {
            return Say(ExitCode.Environment, FileFailure.Wrap(problem, parsed.CommandResult.Command).Message);
        }
        catch (Exception problem)
        {
            return Say(ExitCode.Internal, $"This is a bug in KafkaChaos {RunEnvironment.ToolVersion}; please report it with what follows and the run folder.\n{problem}");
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

using System.CommandLine;
using System.Runtime.InteropServices;
using KafkaChaos.Clusters;

namespace KafkaChaos.Tool;

/// <summary><c>watch CLUSTER.yaml [-- COMMAND]</c>: writes to a cluster while its team changes it, and judges what came of that.</summary>
internal static class WatchVerb
{
    public const string Name = "watch";

    public static Command Create()
    {
        var file = new Argument<string>("cluster") { Description = "The file that says where the cluster is." };
        var command = new Argument<string[]>("command")
        {
            Description = "After --, the command that changes the cluster. Without one, press Ctrl-C when you are done.",
            Arity = ArgumentArity.ZeroOrMore,
        };
        var runs = Home.RunsOption();
        var verb = new Verb(
            Name,
            "Check that no records are lost while you change your cluster.",
            "watch cluster.yaml",
            "watch cluster.yaml -- ./rolling-restart.sh") { file, command, runs };
        verb.ForeignCommand = command;
        var result = new ResultOptions();
        result.AddTo(verb);
        verb.Validators.Add(given =>
        {
            if (given.GetValue(command) is [var program, ..] && !UserCommand.IsProgram(program))
            {
                given.AddError($"{Harmless.Command(program)}: there is no such program");
            }
        });
        verb.SetAction(async (parsed, token) =>
        {
            // A command writes to the same terminal, which a panel would paint over.
            var view = new PlainProgress(Console.Error) { IsVerbose = result.AreVerbose(parsed) };
            var change = new WatchedChange(parsed.GetValue(command)!, view.Say);
            using var stop = new CancellationTokenSource();
            var interrupts = 0;
            using var interrupted = PosixSignalRegistration.Create(PosixSignal.SIGINT, signal => Stop(signal, Interlocked.Increment(ref interrupts) > 1));
            using var terminated = PosixSignalRegistration.Create(PosixSignal.SIGTERM, signal => Stop(signal, true));
            using var hungUp = PosixSignalRegistration.Create(PosixSignal.SIGHUP, signal => Stop(signal, true));
            RunResult run;
            using (view)
            {
                var folder = Path.GetFullPath(parsed.GetValue(runs)!);
                run = await Watch.ExecuteAsync(parsed.GetValue(file)!, change, folder, Home.ClusterWatcher, view, stop.Token);
            }

            result.Write(parsed, run.Judgement, run.Folder.Path, run.Code);
            return run.Code;

            // The first Ctrl-C is how a change without a command ends.
            void Stop(PosixSignalContext signal, bool atOnce)
            {
                signal.Cancel = true;
                if (atOnce || !change.HasBegun)
                {
                    if (signal.Signal == PosixSignal.SIGINT)
                    {
                        change.Interrupt();
                    }

                    stop.Cancel();
                }
                else
                {
                    change.End();
                }
            }
        });
        return verb;
    }
}

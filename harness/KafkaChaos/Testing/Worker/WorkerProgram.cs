using System.Collections.Concurrent;
using System.Globalization;
using System.Text.Json;
using System.Threading.Channels;
using KafkaChaos.Clusters;
using KafkaChaos.Extensions.Localhost;
using KafkaChaos.Runs;
using KafkaChaos.Scenarios;

namespace KafkaChaos;

/// <summary>The entry point of the library: a <see cref="Worker"/>, here or on Docker's machine, or its watcher.</summary>
/// <remarks>A worker's input ends with the test's process, however that dies. It then removes its run.</remarks>
internal static class WorkerProgram
{
    public const string WorkArgument = "work";

    private const string GuardArgument = "guard";

    public static async Task<int> Main(string[] arguments)
    {
        CultureInfo.DefaultThreadCurrentCulture = CultureInfo.InvariantCulture;
        switch (arguments)
        {
            case [WorkArgument]:
                return await WorkAsync(() => Task.Factory.StartNew(Console.ReadLine, TaskCreationOptions.LongRunning));
            case [LinkedToolContainer.Argument] when ToolImage.IsThis:
                return await LinkedProgram.InvokeAsync(() => WorkAsync(ReadLinkedLineAsync));
            case [GuardArgument, var run, var lockFile, var log]:
                return await GuardAsync(run, lockFile, log);
            default:
                await Console.Error.WriteLineAsync("Only TestCluster and TestScenario start this. The tool is KafkaChaos.Tool.");
                return ExitCode.BadInput;
        }
    }

    /// <summary>Removes a run whose program is gone, and reports how far it got.</summary>
    public static async Task<int> GuardAsync(string run, string lockFile, string log)
    {
        var folder = Path.GetDirectoryName(log)!;
        var isClean = await RunWatcher.WatchAsync(
            run, lockFile, log, (outputs, secrets, token) => DiedRun.KeepLogsAsync(folder, outputs, secrets, token));
        await DiedRun.ReportAsync(folder);
        return isClean ? ExitCode.Passed : ExitCode.Environment;
    }

    private static async Task<string?> ReadLinkedLineAsync() =>
        (await LinkedMachine.Current!.AskAsync<string?[]>(new LinkRequest.ReadLine(), CancellationToken.None))[0];

    private static async Task<int> WorkAsync(Func<Task<string?>> readLineAsync)
    {
        var (input, closed) = (Channel.CreateUnbounded<string>(), new CancellationTokenSource());
        _ = CopyInputAsync();

        // The job stays in the input until it is clear on which machine it is done.
        if (await input.Reader.WaitToReadAsync() && input.Reader.TryPeek(out var first))
        {
            var job = (WorkerOrder.Job)JsonSerializer.Deserialize<WorkerOrder>(first)!;
            try
            {
                await EngineFailure.ReportAsync(() => WorkWhereDockerIsAsync(job, input, closed.Token));
            }
            catch (Exception failure)
            {
                Console.WriteLine(WorkerReply.Of(job.Id, failure).ToLine());
            }
        }

        return ExitCode.Passed;

        async Task CopyInputAsync()
        {
            try
            {
                while (await readLineAsync() is { } line)
                {
                    input.Writer.TryWrite(line);
                }
            }
            finally
            {
                input.Writer.Complete();
                await closed.CancelAsync();
            }
        }
    }

    private static async Task WorkWhereDockerIsAsync(WorkerOrder.Job job, ChannelReader<string> input, CancellationToken abort)
    {
        var files = new ConcurrentDictionary<string, byte[]>();
        SourceFile.Opened = file => files[Path.GetFullPath(file.Path)] = file.Bytes;
        var read = Worker.ReadScenario(job);
        Runnable.Require(RunPlan.Of(read, read.Required));
        try
        {
            await Platforms.RequireAsync(job.Options, abort);
        }
        catch (EngineElsewhereException elsewhere) when (!ToolImage.IsThis)
        {
            var container = new LinkedToolContainer(elsewhere.Endpoint, job.Options.Runs, job.Options.Home);
            await container.RunAsync([], files, PassLineOnAsync, abort);
            return;
        }

        await input.ReadAsync(abort);
        await WorkHereAsync(job, input, abort);

        async Task<object> PassLineOnAsync(LinkRequest request, CancellationToken abandoned) =>
            new[] { await input.WaitToReadAsync(abandoned) ? await input.ReadAsync(abandoned) : null };
    }

    private static async Task WorkHereAsync(WorkerOrder.Job job, ChannelReader<string> orders, CancellationToken abort)
    {
        var options = job.Options with
        {
            // Two containers don't see each other's run folders, and could choose the same name.
            Runs = Path.Combine(job.Options.Runs, ToolContainer.Current ?? ""),
            Watcher = [.. LibraryProgram.Here!.Command, GuardArgument],
        };

        // A test at a breakpoint reads nothing, and the run must not wait for it.
        var output = Channel.CreateUnbounded<string>();
        var printing = Task.Factory.StartNew(Print, TaskCreationOptions.LongRunning);
        await new Worker(job with { Options = options }, orders, line => output.Writer.TryWrite(line), abort).RunAsync();
        output.Writer.Complete();
        await printing;

        void Print()
        {
            foreach (var line in output.Reader.ReadAllAsync(CancellationToken.None).ToBlockingEnumerable(CancellationToken.None))
            {
                Console.WriteLine(line);
            }
        }
    }
}

using System.Diagnostics;
using System.IO.Pipes;
using System.Text.Json;

namespace KafkaChaos.Mutation;

/// <summary>Runs tests in a <see cref="TestHost"/>, and starts a new one after a mutant hung or crashed it.</summary>
/// <param name="folder">The built tests, with the mutated assemblies and this program.</param>
internal sealed class HostProcess(string folder) : IAsyncDisposable
{
    // A host that is this late with an answer is in a loop that asks no switch, or waits for something that never comes.
    private static readonly TimeSpan GracePeriod = TimeSpan.FromSeconds(10);

    private Connection? _connection;

    public async Task<string[]> ListTestsAsync(CancellationToken cancellationToken) =>
        (await ConnectAsync(cancellationToken)).Tests;

    public async Task<TestOutcome> RunAsync(TestRequest request, CancellationToken cancellationToken)
    {
        var connection = await ConnectAsync(cancellationToken);
        using var deadline = CancellationTokenSource.CreateLinkedTokenSource(cancellationToken);
        deadline.CancelAfter(request.Timeout + GracePeriod);
        try
        {
            await connection.Requests.WriteLineAsync(JsonSerializer.Serialize(request));
            if (await connection.Answers.ReadLineAsync(deadline.Token) is { } answer)
            {
                return JsonSerializer.Deserialize<TestOutcome>(answer)!;
            }
        }
        catch (Exception lost) when (lost is IOException or OperationCanceledException)
        {
            cancellationToken.ThrowIfCancellationRequested();
        }

        await DisposeAsync();
        return new TestOutcome("The test host hung or crashed.", request.Timeout, request.Mutants);
    }

    /// <summary>Ends the process. The next test starts another.</summary>
    public async ValueTask DisposeAsync()
    {
        if (Interlocked.Exchange(ref _connection, null) is { } connection)
        {
            await connection.Kill.CancelAsync();
            await connection.Exit.ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
            connection.Answers.Dispose();
            connection.Kill.Dispose();
        }
    }

    private async Task<Connection> ConnectAsync(CancellationToken cancellationToken)
    {
        if (_connection is not null)
        {
            return _connection;
        }

        var pipeName = $"kafkachaos-mutants-{Guid.NewGuid():N}";
        var pipe = new NamedPipeServerStream(pipeName, PipeDirection.InOut, 1, default, PipeOptions.Asynchronous);
        var kill = CancellationTokenSource.CreateLinkedTokenSource(cancellationToken);
        var exit = RunHostAsync(pipeName, kill.Token);
        var answers = new StreamReader(pipe);
        await Task.WhenAny(exit, pipe.WaitForConnectionAsync(cancellationToken));
        var tests = pipe.IsConnected ? await answers.ReadLineAsync(cancellationToken) : null;
        if (tests is null)
        {
            // The host closes the pipe before it prints its exception.
            await exit;
            cancellationToken.ThrowIfCancellationRequested();
            throw new MutationException($"The test host didn't start.\n{await File.ReadAllTextAsync(Log, cancellationToken)}");
        }

        var requests = new StreamWriter(pipe) { AutoFlush = true };
        return _connection = new Connection(JsonSerializer.Deserialize<string[]>(tests)!, requests, answers, kill, exit);
    }

    private string Log => Path.Combine(folder, $"host-{GetHashCode()}.log");

    // The host runs with the tests' own packages and settings. A mutant that allocates without end fails at 4 GiB.
    private async Task RunHostAsync(string pipeName, CancellationToken kill)
    {
        string[] arguments =
        [
            "exec", "--depsfile", $"{TestHost.Tests}.deps.json", "--runtimeconfig", $"{TestHost.Tests}.runtimeconfig.json",
            Path.GetFileName(typeof(TestHost).Assembly.Location), TestHost.Argument, pipeName,
        ];
        using var nowhere = File.OpenNullHandle();
        using var log = File.OpenHandle(Log, FileMode.Create, FileAccess.Write);
        using var host = Process.Start(new ProcessStartInfo("dotnet", arguments)
        {
            WorkingDirectory = folder,
            StandardInputHandle = nowhere,
            StandardOutputHandle = nowhere,
            StandardErrorHandle = log,
            Environment =
            {
                ["KAFKACHAOS_HOME"] = Checkout.Root,
                ["KAFKACHAOS_TESTS"] = "first",
                ["KAFKACHAOS_RENEW"] = null,
                ["DOTNET_GCgen0size"] = "0x4000000",
                ["DOTNET_GCHeapHardLimit"] = "0x100000000",
            },
        })!;
        await using var killing = kill.Register(() => host.Kill(entireProcessTree: true));
        await host.WaitForExitAsync(CancellationToken.None);
    }

    private sealed record Connection(
        string[] Tests, StreamWriter Requests, StreamReader Answers, CancellationTokenSource Kill, Task Exit);
}

using System.IO.Pipelines;
using Docker.DotNet;
using Docker.DotNet.Models;
using KafkaChaos.Clusters;

namespace KafkaChaos.Extensions.Localhost;

/// <summary>A <see cref="ToolContainer"/> that reaches back to this machine, by a link over its standard input and output.</summary>
/// <remarks>Its input ends with this program, however that dies. It then removes its run and ends, and Docker removes it.</remarks>
/// <param name="endpoint">The engine.</param>
/// <param name="results">A folder that the command makes or adds to, by full path; null for none.</param>
/// <param name="home">The project's folder, for building images.</param>
internal sealed class LinkedToolContainer(DockerEndpoint endpoint, string? results, string? home)
{
    /// <summary>The first argument of the program in the container.</summary>
    public const string Argument = "linked";

    private static readonly TimeSpan RemovalTimeout = TimeSpan.FromMinutes(1);

    private Func<Task>? _interruptAsync;
    private int? _exitCode;

    /// <summary>Sends the program there a Ctrl-C, if it runs.</summary>
    public void Interrupt() => _ = _interruptAsync?.Invoke();

    /// <param name="arguments">As this program got them.</param>
    /// <param name="files">What it reads, by full path.</param>
    /// <param name="answerAsync">As for <see cref="LinkServer"/>.</param>
    /// <param name="cancellationToken">Ends the start. After that, only <see cref="Interrupt"/> ends it.</param>
    /// <returns>Its exit code.</returns>
    public async Task<int> RunAsync(
        string[] arguments,
        IReadOnlyDictionary<string, byte[]> files,
        Func<LinkRequest, CancellationToken, Task<object>> answerAsync,
        CancellationToken cancellationToken)
    {
        using var engine = await DockerEngine.ConnectAnywhereAsync(endpoint, cancellationToken);
        var containers = engine.Client.Containers;
        var id = await ToolContainer.CreateAsync(engine, [Argument, .. arguments], cancellationToken);
        using (var stream = await StartAsync(engine, id, files, cancellationToken))
        {
            _interruptAsync = () => containers.KillContainerAsync(id, new() { Signal = "SIGINT" }, CancellationToken.None);
            await ServeAsync(stream, new LinkServer(endpoint.Variable.Value, AnswerAsync));
        }

        _interruptAsync = null;
        await Wait.UntilAsync("Docker to remove the container of KafkaChaos", RemovalTimeout, IsRemovedAsync, CancellationToken.None)
            .ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        return _exitCode ?? throw await CleanUpAsync(engine, id);

        async Task<Look> IsRemovedAsync(CancellationToken cancelled) => new(await engine.InspectAsync(id, cancelled) is null, "");

        async Task<object> AnswerAsync(LinkRequest request, CancellationToken abandoned)
        {
            switch (request)
            {
                case LinkRequest.FindDistribution wanted:
                    return Distributions.Of(home).Find(wanted.Kind, wanted.Version) ?? "";
                case LinkRequest.BuildImage wanted:
                    return await new ImageSource(engine, home, Console.Error.WriteLine).AnswerAsync(wanted, abandoned);
                case LinkRequest.Finish finish:
                    await KeepAsync(containers, id, finish.Summary);
                    _exitCode = finish.ExitCode;
                    return true;
                default:
                    return await answerAsync(request, abandoned);
            }
        }
    }

    private async Task KeepAsync(IContainerOperations containers, string id, string summary)
    {
        if (results is not null)
        {
            await ToolContainer.FetchAsync(containers, id, results);
        }

        if (summary.Length > 0 && Environment.GetEnvironmentVariable(ToolContainer.SummaryVariable) is { Length: > 0 } file)
        {
            await File.AppendAllTextAsync(file, summary);
        }
    }

    // The watchers of the container's runs have ended with it.
    private static async Task<EnvironmentException> CleanUpAsync(DockerEngine engine, string container)
    {
        var left = await new Cleaner(engine).RemoveRunsOfAsync(container, CancellationToken.None);
        return new(
            "KafkaChaos ended on Docker's machine without a result.",
            engine.Info.Name,
            $"its container ended; {(left.Count == 0 ? "its run was removed" : $"not removed: {string.Join(", ", left)}")}",
            "a container that runs to its end",
            "give Docker more memory, or find out who ended the container");
    }

    private static async Task<MultiplexedStream> StartAsync(
        DockerEngine engine, string id, IReadOnlyDictionary<string, byte[]> files, CancellationToken cancellationToken)
    {
        var containers = engine.Client.Containers;
        var attach = new ContainerAttachParameters { Stream = true, Stdin = true, Stdout = true, Stderr = true };
        MultiplexedStream? stream = null;
        try
        {
            await ToolContainer.PutAsync(engine, id, files, cancellationToken);
            stream = await containers.AttachContainerAsync(id, attach, cancellationToken);
            await containers.StartContainerAsync(id, new ContainerStartParameters(), CancellationToken.None);
            return stream;
        }
        catch
        {
            stream?.Dispose();
            await engine.RemoveAsync(id);
            throw;
        }
    }

    private static async Task ServeAsync(MultiplexedStream stream, LinkServer server)
    {
        var frames = new Pipe();
        _ = CopyOutputAsync();
        await server.RunAsync(frames.Reader.AsStream(), frame => stream.WriteAsync(frame, 0, frame.Length, CancellationToken.None));

        async Task CopyOutputAsync()
        {
            await using var output = frames.Writer.AsStream();
            await stream.CopyOutputToAsync(Stream.Null, output, Console.OpenStandardError(), CancellationToken.None);
        }
    }
}

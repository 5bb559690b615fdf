using System.IO.Pipelines;
using KafkaChaos.Clusters;
using KafkaChaos.Model;

namespace KafkaChaos.Observing;

/// <summary>Stores what the nodes printed, without secrets.</summary>
internal sealed class LogFiles(KnownSecrets secrets)
{
    public static string PathOf(string folder, string node) => Path.Combine(folder, $"{node}.log");

    /// <exception cref="IOException">The folder cannot be written.</exception>
    public Task WriteAsync(IEnumerable<INodeOutput> outputs, string folder, CancellationToken token)
    {
        Directory.CreateDirectory(folder);
        return Task.WhenAll(outputs.Select(async output =>
        {
            await using var file = new FileStream(PathOf(folder, output.Node), FileMode.Create, FileAccess.Write, FileShare.Read);
            await (secrets.IsEmpty ? output.CopyAsync(file, token) : CopyLinesAsync(output, file, token));
        }));
    }

    private async Task CopyLinesAsync(INodeOutput output, Stream file, CancellationToken token)
    {
        var pipe = new Pipe();
        var fetching = Task.Run(FetchAsync, CancellationToken.None);
        var filter = new LogFilter(secrets);
        using var printed = new StreamReader(pipe.Reader.AsStream());
        await using var stored = new StreamWriter(file, leaveOpen: true) { NewLine = "\n" };
        while (await printed.ReadLineAsync(token) is { } line)
        {
            await stored.WriteLineAsync(filter.Hide(line));
        }

        await fetching;

        async Task FetchAsync()
        {
            await using var target = pipe.Writer.AsStream();
            await output.CopyAsync(target, token);
        }
    }
}

using System.Collections.Concurrent;
using System.IO.Pipelines;
using System.Runtime.CompilerServices;
using KafkaChaos.Clusters;
using KafkaChaos.Model;

namespace KafkaChaos.Observing;

/// <summary>Stores what the nodes printed, without secrets, and reads it back.</summary>
internal sealed class LogFiles(KnownSecrets secrets)
{
    // A password such as "leader" also hides that word where it proves an event, so such lines are remembered by their numbers.
    private readonly ConcurrentDictionary<string, Dictionary<int, string>> _wordsInFull = [];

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

    /// <summary>The lines of a node for those who look for events in them.</summary>
    public async IAsyncEnumerable<string> ReadAsync(string folder, string node, [EnumeratorCancellation] CancellationToken token)
    {
        var inFull = _wordsInFull.GetValueOrDefault(node, []);
        var number = 0;
        await foreach (var line in File.ReadLinesAsync(PathOf(folder, node), token))
        {
            yield return inFull.GetValueOrDefault(number++, line);
        }
    }

    private async Task CopyLinesAsync(INodeOutput output, Stream file, CancellationToken token)
    {
        var pipe = new Pipe();
        var fetching = Task.Run(FetchAsync, CancellationToken.None);
        var inFull = _wordsInFull[output.Node] = [];
        using var printed = new StreamReader(pipe.Reader.AsStream());
        await using var stored = new StreamWriter(file, leaveOpen: true) { NewLine = "\n" };
        for (var number = 0; await printed.ReadLineAsync(token) is { } line; number++)
        {
            var (hidden, meaning) = (secrets.Hide(line), secrets.HideCertain(line));
            if (hidden != meaning)
            {
                inFull[number] = meaning;
            }

            await stored.WriteLineAsync(hidden);
        }

        await fetching;

        async Task FetchAsync()
        {
            await using var target = pipe.Writer.AsStream();
            await output.CopyAsync(target, token);
        }
    }
}

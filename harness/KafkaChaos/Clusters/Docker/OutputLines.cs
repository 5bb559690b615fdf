using System.Runtime.CompilerServices;
using Docker.DotNet;

namespace KafkaChaos.Clusters;

/// <summary>Reads what a container or a command prints, line by line and in bounded memory.</summary>
internal static class OutputLines
{
    public static async IAsyncEnumerable<(string Text, bool IsError)> LinesAsync(
        this MultiplexedStream stream, [EnumeratorCancellation] CancellationToken cancellationToken)
    {
        var (lines, buffer) = (new Queue<string>(), new byte[16 * 1024]);
        var (output, errors) = (new LineSplitter(lines), new LineSplitter(lines));
        while (await stream.ReadOutputAsync(buffer, 0, buffer.Length, cancellationToken) is { EOF: false } read)
        {
            var isError = read.Target != MultiplexedStream.TargetStream.StandardOut;
            (isError ? errors : output).Add(buffer.AsSpan(0, read.Count));
            while (lines.TryDequeue(out var line))
            {
                yield return (line, isError);
            }
        }

        foreach (var splitter in new[] { output, errors })
        {
            splitter.End();
            if (lines.TryDequeue(out var rest))
            {
                yield return (rest, splitter == errors);
            }
        }
    }
}

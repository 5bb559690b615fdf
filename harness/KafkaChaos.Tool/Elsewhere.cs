using System.Collections.Concurrent;
using System.CommandLine;
using System.Text;
using KafkaChaos.Clusters;
using KafkaChaos.Runs;
using KafkaChaos.Scenarios;

namespace KafkaChaos.Tool;

/// <summary>Has a verb act where the engine is, if that is on another machine.</summary>
internal static class Elsewhere
{
    /// <param name="parsed">The verb.</param>
    /// <param name="arguments">Of which it was parsed.</param>
    /// <param name="configuration">For the verb.</param>
    /// <param name="token">Ends it.</param>
    /// <returns>The exit code, from wherever.</returns>
    public static async Task<int> InvokeAsync(ParseResult parsed, string[] arguments, InvocationConfiguration configuration, CancellationToken token)
    {
        // A verb reads its input before it looks for an engine.
        var files = new ConcurrentDictionary<string, byte[]>();
        SourceFile.Opened = file => files[Path.GetFullPath(file.Path)] = Encoding.UTF8.GetBytes(file.Text);
        try
        {
            return await parsed.InvokeAsync(configuration, token);
        }
        catch (EngineElsewhereException elsewhere) when (!ToolImage.IsThis)
        {
            var runs = Home.RunsOf(parsed);
            if (parsed.CommandResult.Command is UpVerb up)
            {
                // The program there decides what a signal means, as it would here.
                var container = new LinkedToolContainer(elsewhere.Endpoint, runs!);
                using var signals = new UpSignals { Received = container.Interrupt };
                return await container.RunAsync(arguments, files, (request, stop) => up.AnswerAsync(parsed, request, stop), token);
            }

            // The page of a suite shows earlier nights, too.
            if (runs is not null && new BatchFolder(runs, _ => { }).Nights is var nights && File.Exists(nights))
            {
                files[nights] = await File.ReadAllBytesAsync(nights, token);
            }

            return await ToolContainer.RunAsync(elsewhere.Endpoint, arguments, files, runs, token);
        }
    }
}

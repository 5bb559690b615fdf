using System.Globalization;
using KafkaChaos.Clusters;

namespace KafkaChaos.Tool;

/// <summary>A process of the tool that holds the <see cref="SubnetFence"/> of <c>up</c>, whose clients may outlive it.</summary>
/// <remarks>It reads the id of a process from each line. It stays until its input and all these processes have ended.</remarks>
internal static class FenceKeeper
{
    /// <summary>The first argument of the tool as such a process.</summary>
    public const string Argument = "keep-fence";

    /// <summary>Its first line, unless it has failed. A second one names the processes that outlive its input.</summary>
    public const string Ready = "ready";

    private static readonly TimeSpan PollInterval = TimeSpan.FromMilliseconds(250);

    public static async Task<int> RunAsync(FencePlan plan)
    {
        // The signals that end up and its clients must not open the addresses before these have ended.
        var ignored = GuardHandle.OnSignals(_ => { });
        try
        {
            await using var fence = await SubnetFence.RaiseAsync(plan, CancellationToken.None);
            Console.WriteLine(Ready);
            await AwaitClientsAsync();
            return ExitCode.Passed;
        }
        catch (EnvironmentException refused)
        {
            Console.WriteLine($"{refused.What} {refused.Seen}".ReplaceLineEndings(" "));
            return ExitCode.Environment;
        }
        finally
        {
            GC.KeepAlive(ignored);
        }
    }

    private static async Task AwaitClientsAsync()
    {
        var lines = (await Console.In.ReadToEndAsync()).Split('\n', StringSplitOptions.RemoveEmptyEntries);
        var clients = lines.Select(line => int.Parse(line, CultureInfo.InvariantCulture)).Distinct().Where(IsAlive).ToList();
        if (clients.Count > 0)
        {
            Console.WriteLine(string.Join(", ", clients.Select(id => FormattableString.Invariant($"process {id}"))));
        }

        while (clients.Count > 0)
        {
            await Task.Delay(PollInterval);
            clients = clients.FindAll(IsAlive);
        }
    }

    private static bool IsAlive(int process) => ProcessTable.ReadFromProc(process) is not null;
}

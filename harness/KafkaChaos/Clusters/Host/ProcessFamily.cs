using System.Diagnostics;

namespace KafkaChaos.Clusters;

/// <summary>All processes that a command on the host has started, also those that have left its process group.</summary>
/// <remarks>
/// Each inherits a variable with the command's mark. That also finds a process which a daemon starts for the command
/// with the command's environment, as Gradle's daemon does. The daemon itself stays, unless the command started it.
/// </remarks>
/// <param name="guard">The id of the <see cref="CommandGuard"/>, which is no member.</param>
/// <param name="mark">Unique to the command.</param>
internal sealed class ProcessFamily(int guard, string mark)
{
    public const string MarkVariable = "KAFKACHAOS_COMMAND";

    // Docker gives a container as long.
    private static readonly TimeSpan StopTimeout = TimeSpan.FromSeconds(10);
    private static readonly TimeSpan PollInterval = TimeSpan.FromMilliseconds(20);

    private static int SigStop => OperatingSystem.IsLinux() ? 19 : 17;

    private static int SigContinue => OperatingSystem.IsLinux() ? 18 : 19;

    public HashSet<int> MembersIn(IReadOnlyList<ListedProcess> table)
    {
        var children = table.ToLookup(process => process.Parent, process => process.Id);
        var members = new HashSet<int>();
        var evident = table.Where(process => process.Group == guard || process.Mark == mark);
        var open = new Stack<int>(evident.Select(process => process.Id));
        while (open.TryPop(out var id))
        {
            foreach (var child in members.Add(id) ? children[id] : [])
            {
                open.Push(child);
            }
        }

        members.Remove(guard);
        return members;
    }

    /// <summary>Freezes all members, also those that the others start meanwhile.</summary>
    /// <returns>Those that it was allowed to.</returns>
    public List<int> Freeze()
    {
        var (seen, frozen) = (new HashSet<int>(), new List<int>());
        while (Members().Where(seen.Add).ToList() is [_, ..] found)
        {
            frozen.AddRange(found.Where(id => Signals.Send(id, SigStop)));
        }

        return frozen;
    }

    public void Thaw() => Send(SigContinue);

    /// <summary>Asks all members to end, and gives them the time for it.</summary>
    public Task StopAsync()
    {
        Send(Signals.SigTerm);
        Thaw();
        return WaitForEndAsync(Members());
    }

    /// <summary>They are frozen first, so that none sees another die, and shuts down in order or starts a new one.</summary>
    public Task KillAsync()
    {
        var frozen = Freeze();
        frozen.ForEach(id => Signals.Send(id, Signals.SigKill));
        return WaitForEndAsync(frozen);
    }

    private static async Task WaitForEndAsync(IReadOnlyCollection<int> ids)
    {
        var waited = Stopwatch.StartNew();
        while (ids.Count > 0 && waited.Elapsed < StopTimeout && ProcessTable.Read().Exists(process => ids.Contains(process.Id)))
        {
            await Task.Delay(PollInterval);
        }
    }

    private HashSet<int> Members() => MembersIn(ProcessTable.Read());

    private void Send(int signal)
    {
        foreach (var id in Members())
        {
            Signals.Send(id, signal);
        }
    }
}

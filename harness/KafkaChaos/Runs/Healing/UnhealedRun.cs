using KafkaChaos.Checking;
using KafkaChaos.Clusters;
using KafkaChaos.Histories;
using KafkaChaos.Model;

namespace KafkaChaos.Runs;

/// <summary>A run whose program is gone, and whose journal says that something is left in a running cluster.</summary>
/// <param name="Folder">The run's folder.</param>
/// <param name="Journal">What is left.</param>
internal sealed record UnhealedRun(string Folder, JournalState Journal)
{
    /// <summary>The command that heals it.</summary>
    public string Command => $"{ToolName.Here} heal {ShellText.Quoted(Folder)}";

    /// <summary>A command of the journal for a message. It may be the user's own, and so have a secret.</summary>
    public static string Shortened(string command) => $"{Harmless.Command(command)} (see heal.txt in the run folder)";

    /// <returns>Null if the run left nothing, or a program still has its journal.</returns>
    /// <exception cref="EnvironmentException">The journal is damaged.</exception>
    public static UnhealedRun? In(string folder) =>
        UndoJournal.ExistsIn(folder) && UndoJournal.Peek(folder) is { IsClosed: false } journal
            ? new(Path.GetFullPath(folder), journal)
            : null;

    /// <summary>Whether the run in a folder, or its watcher, still works on a running cluster.</summary>
    public static bool IsBusy(string folder) => UndoJournal.ExistsIn(folder) && UndoJournal.Peek(folder) is null;

    /// <summary>All in a folder of runs. A journal that can't be read must not hide the others.</summary>
    public static IReadOnlyList<UnhealedRun> AllIn(string runs, Action<string> say)
    {
        var found = new List<UnhealedRun>();
        foreach (var folder in Directory.Exists(runs) ? Directory.GetDirectories(runs).Order(StringComparer.Ordinal).ToList() : [])
        {
            try
            {
                found.AddRange(In(folder) is { } run ? [run] : []);
            }
            catch (Exception unreadable) when (unreadable is EnvironmentException or UnauthorizedAccessException)
            {
                say($"the journal in {folder} can't be read");
            }
        }

        return found;
    }

    /// <summary>Stops a run before it asks the cluster, which may be too broken to answer.</summary>
    /// <exception cref="EnvironmentException">An earlier run on this cluster is not healed.</exception>
    public static void RequireNone(string runs, string bootstrap)
    {
        if (AllIn(runs, _ => { }).FirstOrDefault(run => run.Journal.Header.Bootstrap == bootstrap) is { } run)
        {
            var nodes = run.Journal.Broken.Keys.ToList();
            throw new EnvironmentException(
                $"Run {run.Journal.Header.Run} ended before it had cleaned up this cluster.",
                bootstrap,
                nodes.Count > 0 ? $"{string.Join(", ", nodes)} may still be down" : "its topics may still be there",
                "a cluster that was healed after its last run",
                run.Command);
        }
    }

    /// <summary>Puts what the journal knows into the result of a run that died, whose history can't say it.</summary>
    public Judgement AddTo(Judgement judgement)
    {
        List<UnhealedNode> nodes =
        [
            .. Journal.Broken.Values.Select(node => new UnhealedNode(
                node.Node.Name, Shortened(node.Last.Command), "KafkaChaos ended before it had seen the node healed.")),
        ];
        var finding = nodes.Count > 0
            ? LeftoversWords.OfUnhealed(nodes, Command, isCertain: false)
            : LeftoversWords.OfTopics([.. Journal.Header.Topics.Select(topic => $"topic {topic}")], Command);
        return judgement.With([finding, .. judgement.Findings.Where(other => other.Property != finding.Property)]);
    }
}

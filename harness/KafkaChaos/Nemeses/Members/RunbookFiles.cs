using System.Text;
using KafkaChaos.Clusters;
using KafkaChaos.Model;

namespace KafkaChaos.Nemeses;

/// <summary>The nodes' configuration files, as a runbook copies and edits them, and as ZooKeeper rewrites them.</summary>
/// <remarks>A node that doesn't run has no container to edit in, so it gets a new one at its start.</remarks>
internal sealed class RunbookFiles(MemberWork work)
{
    private readonly Dictionary<INode, Installation> _offline = [];

    public async Task CopyAsync(INode from, INode to, CancellationToken cancellationToken) =>
        Install(to, new(await ReadAsync(from, cancellationToken)));

    public async Task EditAsync(
        INode node, IReadOnlyList<string> removes, IEnumerable<string> lines, CancellationToken cancellationToken)
    {
        var kept = (await ReadAsync(node, cancellationToken)).Where(setting => !removes.Any(key => Matches(key, setting.Key)));
        var settings = Defaults.Over(kept.ToDictionary(), JavaProperties.Parse(string.Join('\n', lines)));
        if (work.IsUp(node))
        {
            await ApacheTools.WriteAsync(node, RunbookShell.ConfigOf(node), NodeConfiguration.Properties(settings), cancellationToken);
        }
        else
        {
            Install(node, Offline(node) with { Settings = settings });
        }
    }

    public void RunBeforeStart(INode node, IReadOnlyList<string> command) => Install(node, Offline(node) with { Command = command });

    /// <summary>Keeps the file of a node that is about to stop, for a rollback.</summary>
    public async Task KeepAsync(INode node, CancellationToken cancellationToken) =>
        _offline[node] = new(await ReadAsync(node, cancellationToken));

    private static bool Matches(string pattern, string key) =>
        pattern is [.. var prefix, '*'] ? key.StartsWith(prefix, StringComparison.Ordinal) : key == pattern;

    private void Install(INode node, Installation installation) =>
        work.Cluster.Membership!.Install(node, _offline[node] = installation);

    private Installation Offline(INode node) => _offline.GetValueOrDefault(node)
        ?? throw new FaultException($"{node.Name} doesn't run, and the runbook has given it no configuration");

    private async Task<IReadOnlyDictionary<string, string>> ReadAsync(INode node, CancellationToken cancellationToken)
    {
        if (!work.IsUp(node))
        {
            return Offline(node).Settings;
        }

        using var file = new MemoryStream();
        await node.ExecuteAsync(["cat", RunbookShell.ConfigOf(node)], file, cancellationToken);
        return JavaProperties.Parse(Encoding.Latin1.GetString(file.ToArray()));
    }
}

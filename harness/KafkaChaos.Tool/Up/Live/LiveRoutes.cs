using System.Globalization;
using System.Net;
using System.Text;

namespace KafkaChaos.Tool;

/// <summary>Answers the requests of the live page.</summary>
internal sealed class LiveRoutes(ILiveCluster cluster)
{
    private readonly Lazy<LiveBoard> _board = new(() => new(cluster.Scenario, cluster.Recorder));

    public ControlReply Page()
    {
        var html = new LivePage(cluster.Scenario.Topology.AtLaunch, cluster.LayoutName).Write();
        return new(HttpStatusCode.OK, "text/html; charset=utf-8", Encoding.UTF8.GetBytes(html));
    }

    /// <param name="target">The number of the site, zone or node that the buttons are for.</param>
    public async Task<ControlReply> ViewAsync(string target)
    {
        var board = _board.Value;
        if (!int.TryParse(target, NumberStyles.None, CultureInfo.InvariantCulture, out var index) || index >= board.Targets.Count)
        {
            return ControlReply.Error(HttpStatusCode.NotFound, "the page has no such target");
        }

        return cluster.IsEnding
            ? ControlReply.Error(HttpStatusCode.Gone, "up is ending")
            : ControlReply.Json(HttpStatusCode.OK, board.View(await cluster.SnapshotAsync(), board.Targets[index]));
    }

    public async Task<ControlReply> CountAsync()
    {
        var answer = await cluster.CountAsync();
        if (answer.Records is not { } count)
        {
            return ControlReply.Of(answer);
        }

        _board.Value.Add(count);
        return ControlReply.Json(HttpStatusCode.OK, new { answer.Nodes, count.Acknowledged, count.Lost, count.Unread });
    }
}

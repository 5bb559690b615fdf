using System.Net;

namespace KafkaChaos.Tool;

/// <summary>What each path below <c>KAFKACHAOS_URL</c> does. Requests come here only after the guards of the server.</summary>
internal sealed class ControlRoutes(IClusterControl cluster)
{
    private const string Paths = "/steps, /wait, /reset, /count and /expect-damage";

    private readonly LiveRoutes? _live = cluster is ILiveCluster shown ? new(shown) : null;

    /// <summary>Whether a test, or the live page, has said that it means to lose records.</summary>
    public bool ExpectsDamage { get; private set; }

    /// <param name="method">Such as <c>GET</c>. Only <c>POST</c> may change anything.</param>
    /// <param name="path">What follows the token, without slashes at its ends.</param>
    /// <param name="body">Empty unless the method is <c>POST</c>.</param>
    /// <param name="wantsPage">Whether a browser asks for a page to show.</param>
    public async Task<ControlReply> AnswerAsync(string method, string path, byte[] body, bool wantsPage)
    {
        try
        {
            if ((method, path) is ("POST", "reset" or "count" or "expect-damage"))
            {
                StepJson.RequireEmpty(body);
            }

            return await RouteAsync(method, path, body, wantsPage);
        }
        catch (ScenarioException invalid)
        {
            return ControlReply.Of(new(StepOutcome.Invalid, invalid.Message));
        }
    }

    private async Task<ControlReply> RouteAsync(string method, string path, byte[] body, bool wantsPage) => (method, path) switch
    {
        ("GET", "") when wantsPage && _live is not null => _live.Page(),
        ("GET", _) when path.Split('/') is ["view", var target] && _live is not null => await _live.ViewAsync(target),
        ("POST", "count") when _live is not null => await _live.CountAsync(),
        ("GET", "") => ControlReply.Json(HttpStatusCode.OK, await cluster.SnapshotAsync()),
        ("POST", "steps") => ControlReply.Of(await cluster.TakeAsync(StepJson.Parse(body))),
        ("POST", "wait") => ControlReply.Of(await cluster.WaitAsync(StepJson.ParseWait(body))),
        ("POST", "reset") => ControlReply.Of(await cluster.ResetAsync()),
        ("POST", "expect-damage") => ExpectDamage(),
        (_, "") => ControlReply.Error(HttpStatusCode.MethodNotAllowed, $"use GET here, or POST to one of {Paths}"),
        (_, "steps" or "wait" or "reset" or "count" or "expect-damage") =>
            ControlReply.Error(HttpStatusCode.MethodNotAllowed, "use POST here"),
        _ => ControlReply.Error(HttpStatusCode.NotFound, $"there are only {Paths}"),
    };

    private ControlReply ExpectDamage()
    {
        ExpectsDamage = true;
        return ControlReply.Of(new(StepOutcome.Done));
    }
}

using System.Net;

namespace KafkaChaos.Runs;

/// <summary>What each path below <c>KAFKACHAOS_URL</c> does. Requests come here only after the guards of the server.</summary>
internal sealed class ControlRoutes(IClusterControl cluster)
{
    /// <param name="method">Such as <c>GET</c>. Only <c>POST</c> may change anything.</param>
    /// <param name="path">What follows the token, without slashes at its ends.</param>
    /// <param name="body">Empty unless the method is <c>POST</c>.</param>
    public async Task<ControlReply> AnswerAsync(string method, string path, byte[] body) => (method, path) switch
    {
        ("GET", "") => ControlReply.Json(HttpStatusCode.OK, await cluster.SnapshotAsync()),
        ("POST", "steps") => await TakeAsync(body),
        ("POST", "reset") => ControlReply.Of(await cluster.ResetAsync()),
        (_, "") => ControlReply.Error(HttpStatusCode.MethodNotAllowed, "use GET here, or POST to /steps or /reset"),
        (_, "steps" or "reset") => ControlReply.Error(HttpStatusCode.MethodNotAllowed, "use POST here"),
        _ => ControlReply.Error(HttpStatusCode.NotFound, "there are only /steps and /reset"),
    };

    private async Task<ControlReply> TakeAsync(byte[] body)
    {
        try
        {
            return ControlReply.Of(await cluster.TakeAsync(StepJson.Parse(body)));
        }
        catch (ScenarioException invalid)
        {
            return ControlReply.Of(new(StepOutcome.Invalid, invalid.Message));
        }
    }
}

using System.Net;
using System.Text.Encodings.Web;
using System.Text.Json;

namespace KafkaChaos.Tool;

/// <summary>The answer to a request.</summary>
internal sealed record ControlReply(HttpStatusCode Status, string ContentType, byte[] Body)
{
    // People read the messages in a terminal, and no browser takes JSON for a page.
    private static readonly JsonSerializerOptions Options = new(JsonSerializerDefaults.Web)
    {
        Encoder = JavaScriptEncoder.UnsafeRelaxedJsonEscaping,
    };

    public static ControlReply Json<T>(HttpStatusCode status, T value) =>
        new(status, "application/json; charset=utf-8", [.. JsonSerializer.SerializeToUtf8Bytes(value, Options), (byte)'\n']);

    public static ControlReply Error(HttpStatusCode status, string error) => Json(status, new { error });

    public static ControlReply Of(StepAnswer answer) => answer.Outcome switch
    {
        StepOutcome.Done => Json(HttpStatusCode.OK, new { answer.Nodes }),
        StepOutcome.Invalid => Error(HttpStatusCode.BadRequest, answer.Error!),
        StepOutcome.Impossible => Error(HttpStatusCode.Conflict, answer.Error!),
        StepOutcome.Failed => Json(HttpStatusCode.InternalServerError, new { answer.Error, answer.Nodes }),
        _ => Error(HttpStatusCode.Gone, answer.Error!),
    };
}

using System.Net;
using System.Text.RegularExpressions;

namespace KafkaChaos.Clusters;

/// <summary>The causes of a failed pull that have different remedies.</summary>
internal enum PullFailureKind
{
    /// <summary>The registry doesn't have the image, or Docker names a cause of none of the other kinds.</summary>
    Missing,

    /// <summary>The registry wants a login, or another one.</summary>
    Refused,

    /// <summary>The registry is there, but it is busy, or a download broke off or stalled.</summary>
    Temporary,

    /// <summary>No registry answered. A machine without one must not wait to hear that again.</summary>
    Unreachable,
}

/// <summary>Why an image was not pulled.</summary>
/// <param name="Kind">Decides the remedy, and whether the pull is tried again.</param>
/// <param name="Seen">Mostly Docker's own words.</param>
internal sealed record PullFailure(PullFailureKind Kind, string Seen)
{
    private const RegexOptions Words = RegexOptions.IgnoreCase | RegexOptions.CultureInvariant;

    /// <summary>Whether it is temporary because the registry limits pulls. A login raises such a limit.</summary>
    public bool IsRateLimit { get; private init; }

    /// <summary>Classifies Docker's message. Its API has no code for most causes, and each image store has its own words.</summary>
    /// <param name="wasAnswered">Whether the registry had sent the image's manifest.</param>
    /// <param name="status">Of Docker's own answer. The containerd store shows a registry's error code only there.</param>
    public static PullFailure Of(string message, bool wasAnswered, HttpStatusCode? status = null)
    {
        // An image or a host may have any of the words in its name.
        var cause = Names.Replace(message, "");
        if (status == HttpStatusCode.TooManyRequests || RateLimit.IsMatch(cause))
        {
            return new(PullFailureKind.Temporary, message) { IsRateLimit = true };
        }

        var gotNoAnswer = FailedRequest.IsMatch(message);
        var kind = Busy.IsMatch(cause) ? PullFailureKind.Temporary
            : wasAnswered && (gotNoAnswer || BrokenDownload.IsMatch(cause)) ? PullFailureKind.Temporary
            : gotNoAnswer ? PullFailureKind.Unreachable
            : status is HttpStatusCode.ServiceUnavailable ? PullFailureKind.Temporary
            : status is HttpStatusCode.Unauthorized or HttpStatusCode.Forbidden || Denied.IsMatch(cause) ? PullFailureKind.Refused
            : PullFailureKind.Missing;
        return new(kind, message);
    }

    /// <summary>What to do to get the image.</summary>
    public string Remedy(string reference)
    {
        var login = $"docker login {RegistryLogin.HostOf(reference)}".TrimEnd();
        return Kind switch
        {
            PullFailureKind.Temporary when IsRateLimit => $"raise the registry's limit on pulls with {login}, or wait and try again",
            PullFailureKind.Temporary => "try again later, because the registry is busy or its connection broke",
            PullFailureKind.Refused => $"check the image's name, and log in with {login} as somebody who may pull it",
            PullFailureKind.Unreachable => $"check Docker's network and proxy, until this works: docker pull {reference}",
            _ => $"check the image's name and tag, until this works: docker pull {reference}",
        };
    }

    /// <summary>One line that tells the user why they get another image.</summary>
    /// <param name="reference">Of the image that was wanted.</param>
    /// <param name="instead">What is done now, such as <c>building one</c>.</param>
    public string Notice(string reference, string instead) =>
        $"image {reference} cannot be pulled ({Seen.Trim().ReplaceLineEndings(" ")}): {instead} in its place";

    public override string ToString() => Seen;

    private static Regex Names => field ??= new(@"\S*/\S*|(?<=\bfor )\S+", Words);

    private static Regex RateLimit => field ??= new(@"too ?many ?requests|rate limit|rate exceeded|\s429(\s|$)", Words);

    // A proxy that can't reach the registry says "Service Unavailable", too, but Docker then shows no number.
    private static Regex Busy => field ??= new(@"(\s|^)(50[0234]|52\d|408)(\s|$)", Words);

    // This is how Go tells of a request that got no answer, as in: Get "https://host/v2/": connection refused.
    private static Regex FailedRequest => field ??= new(
        @"\b(get|head|post) ""?https?://[^\s""]+""?: (?!unauthorized|denied|no basic auth|unknown)|dial tcp", Words);

    private static Regex Denied => field ??= new(
        @"unauthori[sz]ed|(?<!permission )denied|forbidden|credentials|authenticat|authorization|\s40[13](\s|$)", Words);

    private static Regex BrokenDownload => field ??= new(
        @"\bEOF\b|short read|connection (reset|timed out)|broken pipe|timeout|deadline exceeded|stream error|GOAWAY", Words);
}

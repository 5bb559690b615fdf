using System.Globalization;
using System.Net;
using System.Net.WebSockets;
using System.Text.Json;
using System.Text.Json.Nodes;
using k8s.Autorest;
using KafkaChaos.Clusters;

namespace KafkaChaos.Tool;

/// <summary>Says what Kubernetes refused or failed to do, and what helps.</summary>
internal static class KubernetesFailure
{
    public static bool Is(Exception problem) =>
        problem is HttpOperationException or HttpRequestException or WebSocketException
            or OperationCanceledException { InnerException: TimeoutException };

    /// <param name="problem">As the client reports it.</param>
    /// <param name="right">That the request needs, such as <c>delete pods</c>.</param>
    /// <param name="place">The namespace.</param>
    /// <param name="address">Of the API.</param>
    public static EnvironmentException Wrap(Exception problem, string right, string place, Uri address)
    {
        if (problem is not HttpOperationException refused)
        {
            return new("Kubernetes can't be reached.", address.ToString(), problem.InnerException?.Message ?? problem.Message, "its API", "look whether kubectl get pods works here", problem) { MayPass = true };
        }

        var status = refused.Response.StatusCode;
        var seen = string.Create(CultureInfo.InvariantCulture, $"{(int)status} {Said(refused)}");
        return status switch
        {
            HttpStatusCode.Unauthorized => new("Kubernetes doesn't accept the login.", address.ToString(), seen, "the login of a kubeconfig", "log in again, as for kubectl", problem),
            HttpStatusCode.Forbidden => Forbidden([right], place, seen, problem),
            _ => new($"Kubernetes refused to {right}.", $"namespace {place}", seen, "an API that does what it is asked for", "look at what it says", problem) { MayPass = status is HttpStatusCode.TooManyRequests or >= HttpStatusCode.InternalServerError },
        };
    }

    /// <param name="rights">That are missing.</param>
    /// <param name="place">The namespace.</param>
    /// <param name="seen">What Kubernetes says.</param>
    /// <param name="cause">Null where nothing was tried.</param>
    public static EnvironmentException Forbidden(IReadOnlyList<string> rights, string place, string seen, Exception? cause = null) => new(
        $"The login may not {string.Join(", ", rights)}.",
        $"namespace {place}",
        seen,
        "a role with that right",
        $"give it one; docs/cluster-files.md shows which, and kubectl auth can-i {AsArguments(rights[0])} -n {place} checks it",
        cause);

    /// <summary>The error for an object of the team's that has the name which a fault needs.</summary>
    public static EnvironmentException NameTaken(string resource, string name, string place) => new(
        $"KafkaChaos needs the name {name} for a fault.",
        $"namespace {place}",
        $"{resource} {name}, which no run of KafkaChaos made",
        "nothing of that name",
        "give it another name");

    // After a slash, kubectl expects the name of an object.
    private static string AsArguments(string right) => right.Replace("/", " --subresource=", StringComparison.Ordinal);

    // The message of a Status, without the JSON around it; a proxy may answer with a page.
    private static string Said(HttpOperationException refused)
    {
        var body = refused.Response.Content?.Trim() ?? "";
        try
        {
            return (string?)JsonNode.Parse(body)?["message"] ?? body;
        }
        catch (Exception other) when (other is JsonException or InvalidOperationException)
        {
            return body;
        }
    }
}

using System.ComponentModel;
using System.Text;
using System.Text.Json;
using System.Text.Json.Nodes;
using Docker.DotNet.Models;
using KafkaChaos.Model;

namespace KafkaChaos.Clusters;

/// <summary>Finds the credentials that <c>docker pull</c> would use for an image.</summary>
/// <remarks>Testcontainers keeps its reader to itself, and its pulls show no progress.</remarks>
/// <param name="variable">Reads the environment.</param>
internal sealed class RegistryLogin(Func<string, string?> variable)
{
    private const string InlineVariable = "DOCKER_AUTH_CONFIG";

    // Docker keeps the login of its default registry under this name.
    private const string DefaultServer = "https://index.docker.io/v1/";

    // A helper may ask its user to unlock a keyring.
    private static readonly TimeSpan HelperTimeout = TimeSpan.FromSeconds(30);

    /// <summary>The registry that an image's name begins with; empty for Docker's default one.</summary>
    public static string HostOf(string reference)
    {
        var host = ImageMirror.NamesRegistry(reference) ? reference.Split('/')[0] : "";
        return host is "docker.io" or "index.docker.io" ? "" : host;
    }

    /// <returns>The credentials, if there are any; or why they can't be read, in words that quote none of them.</returns>
    public async Task<(AuthConfig? Login, string? Problem)> FindAsync(string reference, CancellationToken token)
    {
        var server = HostOf(reference) is { Length: > 0 } host ? host : DefaultServer;
        var source = InlineVariable;
        try
        {
            if (variable(InlineVariable) is { Length: > 0 } inline && Stored(JsonNode.Parse(inline), server) is { } given)
            {
                return (given, null);
            }

            source = Path.Combine(DockerEndpoint.ConfigurationFolder(variable), "config.json");
            var text = File.Exists(source) ? await File.ReadAllTextAsync(source, token) : "";
            var configuration = string.IsNullOrWhiteSpace(text) ? null : JsonNode.Parse(text);
            var helper = (string?)configuration?["credHelpers"]?[server] ?? (string?)configuration?["credsStore"];
            if (string.IsNullOrEmpty(helper))
            {
                return (Stored(configuration, server), null);
            }

            source = $"docker-credential-{helper}";
            return await AskHelperAsync(source, server, token);
        }
        catch (Win32Exception)
        {
            return (null, $"{source} can't be started");
        }
        catch (OperationCanceledException) when (!token.IsCancellationRequested)
        {
            return (null, $"{source} gave no answer");
        }
        catch (Exception unreadable) when (unreadable is JsonException or InvalidOperationException or FormatException
            or ArgumentException or IOException or UnauthorizedAccessException)
        {
            return (null, $"{source} can't be read");
        }
    }

    private static AuthConfig? Stored(JsonNode? configuration, string server)
    {
        var entries = configuration?["auths"]?.AsObject();
        var entry = entries?[server] ?? entries?.FirstOrDefault(other => HostOfServer(other.Key) == HostOfServer(server)).Value;
        var pair = Encoding.UTF8.GetString(Convert.FromBase64String((string?)entry?["auth"] ?? "")).Split(':', 2);
        var (user, password) = pair is [var name, var secret]
            ? (name, secret)
            : ((string?)entry?["username"], (string?)entry?["password"]);
        return LoginOf(server, user, password, (string?)entry?["identitytoken"]);
    }

    // Older versions of Docker stored a server as a URL.
    private static string HostOfServer(string server) => server.Split("://")[^1].Split('/')[0];

    private async Task<(AuthConfig? Login, string? Problem)> AskHelperAsync(string helper, string server, CancellationToken token)
    {
        using var limit = CancellationTokenSource.CreateLinkedTokenSource(token);
        limit.CancelAfter(HelperTimeout);
        var folders = (variable("PATH") ?? "").Split(Path.PathSeparator, StringSplitOptions.RemoveEmptyEntries);
        var program = folders.Select(folder => Path.Combine(folder, helper)).FirstOrDefault(File.Exists) ?? helper;
        var answer = await ChildProcess.RunAsync(new(program, ["get"]), server, limit.Token);
        if (answer.ExitStatus.ExitCode != 0)
        {
            var hasNone = answer.StandardOutput.Contains("credentials not found", StringComparison.Ordinal);
            return (null, hasNone ? null : $"{helper} failed");
        }

        var found = JsonNode.Parse(answer.StandardOutput);
        var (user, secret) = ((string?)found?["Username"], (string?)found?["Secret"]);
        return (user == "<token>" ? LoginOf(server, null, null, secret) : LoginOf(server, user, secret, null), null);
    }

    private static AuthConfig? LoginOf(string server, string? user, string? password, string? identityToken) =>
        string.IsNullOrEmpty(password) && string.IsNullOrEmpty(identityToken)
            ? null
            : new() { ServerAddress = server, Username = user!, Password = password!, IdentityToken = identityToken! };
}

using System.CommandLine;
using System.Net;
using KafkaChaos.Clusters;
using KafkaChaos.Extensions.Services;

namespace KafkaChaos.Tool;

/// <summary>The part of <c>up</c>'s input that says where its cluster answers, and what starts beside it.</summary>
internal sealed class LocalhostOptions
{
    private readonly Option<int?> _port = new("--port")
    {
        Description = "Kafka's port on localhost; 0 takes a free one. [default: the Compose file's, or 9092]",
        HelpName = "number",
    };

    private readonly Option<string[]> _allow = new("--allow")
    {
        Description = "Let the Compose file's services have network, host-folders, privileged or docker-socket.",
        HelpName = "what",
        CompletionSources = { TeamService.ConsentWords.Select(known => known.Word).ToArray() },
    };

    private readonly Option<bool> _requireLogin = new("--require-login")
    {
        Description = "Don't start unless the Compose file's broker has SASL listeners, and the cluster can offer them all.",
    };

    public void AddTo(Verb verb)
    {
        verb.Add(_port);
        verb.Add(_allow);
        verb.Add(_requireLogin);
    }

    /// <returns>Null if none is given.</returns>
    /// <exception cref="ScenarioException">It is no port.</exception>
    public int? ReadPort(ParseResult parsed) => parsed.GetValue(_port) switch
    {
        < 0 or > IPEndPoint.MaxPort => throw Refusal(_port.Name, $"give a number from 0 to {IPEndPoint.MaxPort}"),
        var port => port,
    };

    /// <returns>Null if there is no file.</returns>
    /// <exception cref="ScenarioException">A file is missing, or a consent is unknown.</exception>
    /// <exception cref="EnvironmentException">Compose is missing or refuses the files, or a service needs a consent.</exception>
    public async Task<ComposeStack?> ReadStackAsync(ParseResult parsed, string[] files, CancellationToken cancellationToken)
    {
        List<ServiceConsent> allowed = [.. AnswerOptions.Split(parsed.GetValue(_allow)).Select(ConsentOf)];

        // On a linked machine, the user's own program has looked for them.
        if (LinkedMachine.Current is null && files.FirstOrDefault(file => !File.Exists(file)) is { } missing)
        {
            throw Refusal(missing, "there is no such Compose file; if this is your command, put -- before it");
        }

        return files.Length == 0 ? null : await ComposeStack.ReadAsync(files, allowed, cancellationToken);
    }

    /// <summary>If the user depends on logins, refuses a cluster that would not check them.</summary>
    /// <exception cref="ScenarioException">There is no listener with SASL, or the cluster can't have one of them.</exception>
    public void CheckLogins(ParseResult parsed, ComposeStack? stack, Topology topology)
    {
        if (!parsed.GetValue(_requireLogin))
        {
            return;
        }

        if (stack?.Logins is not { } logins || !logins.Mechanisms.Any())
        {
            throw Refusal(_requireLogin.Name, "needs a Compose file whose broker has a listener with SASL; give one, or leave it out");
        }

        var offered = (logins.On(topology)?.Listeners ?? []).Select(listener => listener.Name);
        var withSasl = logins.Listeners.Where(listener => listener.Mechanisms.Count > 0);
        if (withSasl.ExceptBy(offered, listener => listener.Name).FirstOrDefault() is { } lacking)
        {
            var mechanisms = string.Join(", ", lacking.Mechanisms);
            throw Refusal(_requireLogin.Name, $"this cluster can't offer {mechanisms} on the listener {lacking.Name}; leave it out");
        }
    }

    /// <summary>Says what takes the place of the file's broker.</summary>
    /// <param name="stack">The file.</param>
    /// <param name="topology">Of the run.</param>
    /// <param name="differences">How that differs from the broker.</param>
    public static IEnumerable<string> Describe(ComposeStack stack, Topology topology, IEnumerable<string> differences)
    {
        var release = ProjectVersion.Name(NodeKind.Kafka, topology.Kafka!.QualifiedVersion);
        var cluster = $"{release} on {(topology.IsKRaft ? "KRaft" : "ZooKeeper")}";
        yield return stack.Replaced.Count > 0
            ? $"{cluster} replaces {string.Join(", ", stack.Replaced.Select(entry => entry.Name))} of the Compose file."
            : $"The Compose file has no broker. Its services find {cluster} at kafka:9092.";
        foreach (var change in differences.Concat(stack.Changes))
        {
            yield return change;
        }
    }

    private static ScenarioException Refusal(string subject, string message) => new([Problem.Of(subject, message)]);

    private ServiceConsent ConsentOf(string word) => TeamService.ConsentWords.Any(known => known.Word == word)
        ? TeamService.ConsentWords.First(known => known.Word == word).Consent
        : throw Refusal(_allow.Name, $"{word} is none of {string.Join(", ", TeamService.ConsentWords.Select(known => known.Word))}");
}

using KafkaChaos.Clusters;
using KafkaChaos.Model;
using KafkaChaos.Planning;

namespace KafkaChaos.Extensions.Services;

/// <summary>What a service was seen to do with topics.</summary>
/// <param name="Read">It has subscribed to them, or has asked for them in vain.</param>
/// <param name="Written">With whether each has an input's id.</param>
internal sealed record TopicUse(IReadOnlyList<string> Read, IReadOnlyDictionary<string, bool> Written)
{
    public override string ToString() => $"In the warm-up, it read {Listed(Read)}, and wrote to {Listed([.. Written.Keys])}.";

    /// <returns>Null if the topics that the user has named, or has left out, are not the problem.</returns>
    public EnvironmentException? MismatchWith(TeamService service)
    {
        var (name, input) = (service.Name, service.Input.Topic);
        if (input == ServiceFeed.UnnamedTopic)
        {
            var remedy = Read.Count > 0 ? UseInput : "use --input with its topic or its URL, such as http://localhost:8080/orders";
            return Mismatch($"No input of {name} is named", remedy);
        }

        if (input is not null && Read.Count > 0 && !Read.Contains(input))
        {
            return Mismatch($"{name} doesn't read {input}", UseInput);
        }

        // On the way to a database or to another service's log, inputs may pass through any topic.
        var unnamed = Written.Where(topic => topic.Value).Select(topic => topic.Key).Except(service.OutputTopics).ToList();
        if (unnamed.Count == 0 || service.OutputCommand is not null || service.NamedLogs.Count > 0)
        {
            return null;
        }

        var orLog = service.IsOutputAssumed ? $", or --output {TeamService.LogPrefix}{name} if only its log counts" : "";
        return Mismatch(
            $"{name} writes its inputs to {Names.And(unnamed)}, which no output names",
            $"use --output {string.Join(',', unnamed)}{orLog}");

        EnvironmentException Mismatch(string what, string remedy) =>
            new($"{what}, so nothing was judged.", name, ToString(), "the topics that it really uses", remedy);
    }

    private string UseInput => $"use --input {string.Join(" or ", Read)}";

    private static string Listed(IReadOnlyList<string> topics) => topics.Count == 0 ? "no topic" : Names.And(topics);
}

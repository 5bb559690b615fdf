using KafkaChaos.Importing;

namespace KafkaChaos.Extensions.Services;

/// <summary>The topics that a project creates, as far as its Compose files spell them out.</summary>
/// <param name="OfBrokers">The replaced brokers would create them, so the run must.</param>
/// <param name="OfJobs">Jobs create them in the run, too.</param>
/// <param name="HasUnread">Whether a replaced broker has a command for topics that can't be read, such as a loop.</param>
internal sealed record ProjectTopics(IReadOnlyList<FoundTopic> OfBrokers, IReadOnlyList<FoundTopic> OfJobs, bool HasUnread)
{
    public static ProjectTopics Of(ComposeProject project)
    {
        var ofBrokers = project.Replaced.SelectMany(CreatedBy).ToList();
        var listed = project.Replaced.SelectMany(broker => TopicCommands.Listed(broker.Variables.ToDictionary()));
        return new(
            [.. listed.Concat(ofBrokers.OfType<FoundTopic>()).Where(CanBeLaidOut).DistinctBy(topic => topic.Name)],
            [.. project.TopicJobs.SelectMany(CreatedBy).OfType<FoundTopic>()],
            ofBrokers.Contains(null));
    }

    /// <returns>Null if the files give no number.</returns>
    public int? PartitionsOf(string topic) => OfBrokers.Concat(OfJobs).FirstOrDefault(found => found.Name == topic)?.Partitions;

    // A topology has no compacted topic. A schema registry and Kafka Connect would refuse theirs then, and create them anyway.
    private static bool CanBeLaidOut(FoundTopic topic) => topic.Name is [not '_', ..]
        && topic.Name.All(letter => char.IsAsciiLetterOrDigit(letter) || letter is '.' or '_' or '-')
        && !(topic.Settings.ContainsKey("cleanup.policy") && topic.Name.Contains("connect", StringComparison.Ordinal));

    private static IEnumerable<FoundTopic?> CreatedBy(ComposeEntry entry)
    {
        var hooks = entry.Items("post_start").Select(hook => string.Join(' ', ComposeEntry.Texts(hook["command"])));
        var script = string.Join('\n', hooks.Prepend(entry.CommandLine));
        var container = new Container(entry.Name, new ImageName(entry.Image ?? ""))
        {
            Environment = entry.Variables.ToDictionary(),
            Command = script.Replace("\\\n", " ", StringComparison.Ordinal).Replace(")", " )", StringComparison.Ordinal),
            Files = [],
            Missing = [],
        };
        return TopicCommands.Read(container).Select(command => command.Topic);
    }
}

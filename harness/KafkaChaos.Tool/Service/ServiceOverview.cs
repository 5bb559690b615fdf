using KafkaChaos.Clusters;
using KafkaChaos.Extensions.Services;

namespace KafkaChaos.Tool;

/// <summary>Says what a run will do with a service and its Compose files.</summary>
/// <param name="project">Of the service.</param>
/// <param name="outage">That of the fifth scenario; null if no output can be blocked.</param>
internal sealed class ServiceOverview(ServiceProject project, LongOutage? outage)
{
    private readonly TeamService _service = project.Service;
    private readonly ProjectTopics _topics = ProjectTopics.Of(project);

    public IEnumerable<string> Lines()
    {
        string?[] lines =
        [
            Line("Starts", Started()),
            Line("Replaces", project.Replaced.Count > 0 ? $"{Names.And(NamesOf(project.Replaced))}, by the run's cluster" : null),
            Line("Drops", Dropped()),
            Line("Topics", Topics()),
            Line("Ports", _service.IsOutside || _service.UsesHost ? Ports() : null),
            Line("Output", Output()),
            Line("Outage", outage is null ? null : $"{outage.Time} in long-outage, {outage.Reason}"),
            .. project.Changes,
            outage is null ? "Nothing can block a log, so the third scenario is a kill without an outage, and there is no fifth." : null,
            _topics.HasUnread ? "warning: a command of the file's broker creates topics that can't be read; move it into a job" : null,
        ];
        return lines.OfType<string>();
    }

    private static string? Line(string label, string? text) => string.IsNullOrEmpty(text) ? null : $"{label + ":",-10}{text}";

    private static IEnumerable<string> NamesOf(IEnumerable<ComposeEntry> entries) => entries.Select(entry => entry.Name);

    private string Started()
    {
        var main = _service switch
        {
            { IsOnHost: true } => $"{_service.Name} (on your machine)",
            { Image: { } image } => $"{_service.Name} (the image {image})",
            _ => _service.Name,
        };
        var others = project.Started.Except([project.Main])
            .Select(entry => project.TopicJobs.Contains(entry) ? $"the job {entry.Name}" : entry.Name);
        return Names.And([main, .. others]);
    }

    private string? Dropped()
    {
        var groups = project.Dropped.GroupBy(dropped => dropped.Reason, dropped => dropped.Name)
            .Select(names => $"{Names.And(names)} ({names.Key})")
            .ToList();
        return groups.Count == 0 ? null : $"{string.Join(", ", groups)}; --with NAME starts one";
    }

    private string Topics()
    {
        var jobsCreate = Plurals.Agree(project.TopicJobs.Count, "job creates", "jobs create");
        string?[] parts =
        [
            _topics.OfBrokers.Count > 0
                ? $"{Names.Some([.. _topics.OfBrokers.Select(topic => topic.Name)])}, as the file's broker would create"
                : null,
            project.TopicJobs.Count > 0 ? $"those that the {jobsCreate}, with as many replicas as the others" : null,
        ];
        return string.Join("; ", parts.OfType<string>());
    }

    private string Ports()
    {
        var named = _service.Brokers.Select(broker => broker.Split(':')[^1]);
        var kafka = project.Ports.OfKafka.Select(port => port.Number == 0 ? "ANY (see KAFKA_BOOTSTRAP_SERVERS)" : $"{port.Number}")
            .Union(named)
            .DefaultIfEmpty($"{NodeConfiguration.KafkaPort}");
        var others = project.Ports.OfServices.Where(port => port is { IsTcp: true, Number: > 0 })
            .GroupBy(port => port.Service.Name, port => $"{port.Number}")
            .Select(ports => At(ports.Key, ports));
        return string.Join(", ", others.Prepend(At("Kafka", kafka)));

        static string At(string what, IEnumerable<string> ports) => $"{what} at localhost:{Names.And(ports)}";
    }

    private string Output() => _service.IsOutputAssumed
        ? $"{_service.MainOutput}, because no output is named"
        : Names.And(_service.Outputs.Select(Describe));

    private string Describe(string output) => output switch
    {
        TeamService.CommandOutput => $"what the output command prints on {_service.OutputPlace}",
        _ => _service.OutputTopics.Contains(output) ? $"the topic {output}" : output,
    };
}

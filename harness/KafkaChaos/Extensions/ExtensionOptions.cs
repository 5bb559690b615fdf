using KafkaChaos.Extensions.Localhost;
using KafkaChaos.Extensions.Monitoring;
using KafkaChaos.Extensions.Services;
using KafkaChaos.Extensions.Survey;
using KafkaChaos.Model;
using KafkaChaos.Runs;
using KafkaChaos.Scenarios;

namespace KafkaChaos.Extensions;

/// <summary>Chooses a run's extensions, from its scenario and from what its caller asks for.</summary>
internal sealed record ExtensionOptions
{
    /// <summary>If this is null, a run is monitored only if its scenario expects alerts.</summary>
    public MonitorOptions? Monitoring { get; init; }

    /// <summary>Program and arguments that serve Kafka's metrics beside a run; null for none.</summary>
    public IReadOnlyList<string>? Exporter { get; init; }

    /// <summary>Null unless the cluster is to answer on the user's <c>localhost</c>.</summary>
    public LocalhostCluster? Localhost { get; init; }

    /// <summary>Null unless a test may ask for them.</summary>
    public SeparateConnections? Connections { get; init; }

    /// <summary>Null unless a team's process gets the nodes' addresses.</summary>
    public FenceExtension? Fence { get; init; }

    /// <summary>Null unless all runs are of one service on one layout.</summary>
    public SharedWarmUp? WarmUp { get; init; }

    /// <exception cref="ScenarioException">The scenario expects an alert that no rule raises.</exception>
    public IEnumerable<IRunExtension> Choose(Scenario scenario, Action<string> say)
    {
        if (scenario.Service is { } service)
        {
            yield return new ServiceExtension(scenario, service, WarmUp ?? new());
        }

        if (scenario.Expect.Clients.Values.Any(client => client.Team is not null))
        {
            yield return new TeamClientHold(scenario);
        }

        if (Localhost is not null)
        {
            yield return new LocalhostExtension(Localhost);
        }

        if (Connections is not null)
        {
            yield return Connections;
        }

        if (Fence is not null)
        {
            yield return Fence;
        }

        if (scenario.Topology is { Rehearsal: { } rehearsal } and ({ Kafka: null } or { Topics.Count: > 0 }))
        {
            yield return new SurveyExtension(scenario, rehearsal);
        }

        if (scenario.DoesEverydayWork)
        {
            yield return new WorkExtension(scenario);
        }

        if (Monitoring is not null || scenario.Expect.Alerts.Count > 0)
        {
            yield return new MonitoringExtension(scenario, Monitoring ?? new(AlertRules.Own, Exporter), say);
        }
    }
}

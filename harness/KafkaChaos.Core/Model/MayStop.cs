using System.IO.Enumeration;

namespace KafkaChaos.Model;

/// <summary>Names what may have an outage. In a name, <c>*</c> stands for any text.</summary>
internal sealed record MayStop
{
    public const string AnyName = "*";

    public static MayStop Nothing { get; } = new();

    public static MayStop AllClients { get; } = new() { Topics = [AnyName], Consumers = [AnyName] };

    public static MayStop WholeCluster { get; } = AllClients with { Quorum = true };

    public static MayStop Anything { get; } = WholeCluster with { Service = true };

    public bool Quorum { get; init; }

    /// <summary>Those that may not be written or read.</summary>
    public IReadOnlyList<string> Topics { get; init; } = [];

    /// <summary>The groups, and the consumers without one, that may stop reading or committing.</summary>
    public IReadOnlyList<string> Consumers { get; init; } = [];

    /// <summary>Whether the inputs of the team's service may wait.</summary>
    public bool Service { get; init; }

    /// <summary>The layouts on which this holds, besides the scenario's own topology.</summary>
    public IReadOnlyList<string> Layouts { get; init; } = [];

    public bool IsEmpty => !Quorum && !Service && Topics.Count == 0 && Consumers.Count == 0;

    /// <summary>What a scenario names, under <c>may-stop</c> or by asking for that very outage.</summary>
    public static MayStop NamedBy(Scenario scenario)
    {
        var expect = scenario.Expect;
        if (expect.RecoversByItself)
        {
            return expect.MayStop;
        }

        // A stated may-stop is the narrower wish.
        if ((expect.NeedsNoRecovery && expect.MayStop is { IsEmpty: true, Layouts: [] }) || scenario.TestsRelease)
        {
            return Anything;
        }

        var topics = expect.UnavailableAtLeast > TimeSpan.Zero ? scenario.Topology.Topics : [];
        return expect.MayStop.With(new() { Quorum = expect.QuorumSurvives == false, Topics = [.. topics.Select(topic => topic.Name)] });
    }

    public bool HasTopic(string topic) => Matches(Topics, topic);

    public bool HasConsumer(string consumer) => Matches(Consumers, consumer);

    /// <summary>Whether it names all that the other does.</summary>
    public bool Has(MayStop other) =>
        (Quorum || !other.Quorum) && (Service || !other.Service) && other.Topics.All(HasTopic) && other.Consumers.All(HasConsumer);

    /// <summary>What holds when the scenario runs on another layout. An outage of one says nothing about the other.</summary>
    /// <remarks>The result always names that layout, so that the line which a failure prints does, too.</remarks>
    public MayStop On(string layout) => Matches(Layouts, layout) ? this : new() { Layouts = [layout] };

    /// <summary>The same, and what the other has beyond it.</summary>
    public MayStop With(MayStop other) => this with
    {
        Quorum = Quorum || other.Quorum,
        Topics = [.. Topics, .. other.Topics.Where(topic => !HasTopic(topic))],
        Consumers = [.. Consumers, .. other.Consumers.Where(consumer => !HasConsumer(consumer))],
        Service = Service || other.Service,
    };

    private static bool Matches(IReadOnlyList<string> patterns, string name) =>
        patterns.Any(pattern => FileSystemName.MatchesSimpleExpression(pattern, name, ignoreCase: false));
}

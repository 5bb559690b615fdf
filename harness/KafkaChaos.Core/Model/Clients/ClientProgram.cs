using System.Collections.Immutable;

namespace KafkaChaos.Model;

/// <summary>A producer or consumer that runs in a container, and reports as Kafka's verifiable clients do.</summary>
/// <param name="Library">Null for the team's own <see cref="Image"/>.</param>
internal sealed record ClientProgram(ClientLibrary? Library)
{
    /// <summary>The release of Kafka whose Java client it is; null for all others.</summary>
    public string? JavaRelease { get; init; }

    /// <summary>Whether it has KafkaChaos's short timeouts, and not the library's own.</summary>
    public bool IsTuned { get; init; }

    public string? Image { get; init; }

    /// <summary>Replaces the image's entry point; empty to keep that.</summary>
    public IReadOnlyList<PrivateText> Command { get; init; } = [];

    public IReadOnlyDictionary<string, PrivateText> Environment { get; init; } = ImmutableDictionary<string, PrivateText>.Empty;

    /// <summary>Null if it is outside of all zones, as KafkaChaos's own clients are.</summary>
    public string? Zone { get; init; }

    /// <summary>The name of the step with whose effect it starts; null if it starts with the load.</summary>
    public string? StartsDuring { get; init; }

    /// <summary>Whose settings its limits are derived from. An unknown client is taken to behave as Java's.</summary>
    public ClientLibrary Behavior => Library ?? ClientLibrary.Java;

    /// <summary>Whether it may choose partitions by <see cref="JavaKeys"/>, and not take each in turn.</summary>
    public bool MayUseKeys => Behavior == ClientLibrary.Java;

    /// <summary>The index of the step that starts it; -1 if there is none. In a repetition, it is that of the first round.</summary>
    public int StartingStep(IReadOnlyList<Step> steps) =>
        StartsDuring is null ? -1 : steps.Select(step => step.Name?.Split('.')[0]).ToList().IndexOf(StartsDuring);
}

using KafkaChaos.Clusters;
using KafkaChaos.Model;

namespace KafkaChaos.Nemeses;

/// <summary>What <see cref="Nemesis"/> asks of a run's extensions.</summary>
internal interface IStepHooks
{
    /// <summary>Its own steps before one of the scenario. The index after the last step is asked for, too.</summary>
    IEnumerable<InsertedStep> StepsBefore(int index) => [];

    /// <summary>Surrounds a step that is due. It tells <paramref name="takeAsync"/> for how long it put the step off.</summary>
    Task AroundStepAsync(int index, Step step, Func<TimeSpan, Task> takeAsync, CancellationToken cancellationToken) =>
        takeAsync(TimeSpan.Zero);

    /// <summary>A stage of an upgrade has restarted a node, and others are still to come.</summary>
    Task BetweenNodesAsync(int index, INode restarted, CancellationToken cancellationToken) => Task.CompletedTask;
}

/// <summary>A step of an extension. Its wait is a part of the wait before the scenario's next step.</summary>
internal sealed record InsertedStep(string Name, Await? When, TimeSpan After, Func<CancellationToken, Task> TakeAsync)
{
    /// <inheritdoc cref="Step.Delay"/>
    public TimeSpan Delay => When?.Delay ?? After;
}

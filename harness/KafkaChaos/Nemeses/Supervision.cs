namespace KafkaChaos.Nemeses;

/// <summary>The wait for a node's start that goes on in the background, and the means to end it.</summary>
internal sealed record Supervision(Task Task, CancellationTokenSource Cancellation);

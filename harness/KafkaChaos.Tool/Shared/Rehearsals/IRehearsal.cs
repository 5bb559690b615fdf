namespace KafkaChaos.Tool;

/// <summary>A change of a cluster that is tried in stages: once by itself, and once with losses.</summary>
internal interface IRehearsal
{
    /// <summary>Of its batch and its page, such as <c>upgrade</c>.</summary>
    string Name { get; }

    IReadOnlyList<BatchItem> Items { get; }

    /// <inheritdoc cref="BatchPlan.EndsAfter"/>
    bool EndsAfter(BatchRun run) => false;

    /// <param name="result">Of the batch.</param>
    /// <param name="token">Ends the reading of histories.</param>
    Task<UpgradeTable> ReadAsync(BatchResult result, CancellationToken token);
}

namespace KafkaChaos.Benchmarks;

/// <summary>What one run made of a defect.</summary>
internal enum DefectOutcome
{
    /// <summary>No node's log has the defect's sign, so whatever failed has another cause.</summary>
    NeverActed,

    /// <summary>No check for its harm failed.</summary>
    Missed,

    /// <summary>A check for its harm failed.</summary>
    Caught,
}

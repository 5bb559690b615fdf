namespace KafkaChaos.Mutation;

/// <summary>Asks a test host to run one test.</summary>
/// <param name="Test">Its index in the list that the host sent first.</param>
/// <param name="Mutants">The numbers of those that are on.</param>
/// <param name="Timeout">After this time, the mutants throw.</param>
internal sealed record TestRequest(int Test, int[] Mutants, TimeSpan Timeout);

/// <param name="Failure">The message of a test that failed, or else null.</param>
/// <param name="Duration">How long the test took.</param>
/// <param name="Fired">The mutants that changed a value. If none was on, those that would have.</param>
internal sealed record TestOutcome(string? Failure, TimeSpan Duration, int[] Fired);

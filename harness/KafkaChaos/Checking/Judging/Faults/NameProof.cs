using KafkaChaos.Histories;

namespace KafkaChaos.Checking;

/// <summary>The proofs of the faults that change what a name resolves to. Each returns what is missing, or null.</summary>
internal static class NameProof
{
    public static string? OfNewAddress(FaultApplied applied, Trial trial) =>
        FaultEvidence.Of<NameResolved>(applied, trial.History) is { } seen && (seen.Before ?? seen.Address) == seen.Address
            ? $"{applied.Node} still has the address {seen.Address}"
            : Missing(applied, trial, mustResolve: !HiddenNames.At(trial.History, applied.Sent).Contains(applied.Node));

    public static string? OfHiddenName(FaultApplied applied, Trial trial) => Missing(applied, trial, mustResolve: false);

    public static string? OfRestoredName(FaultApplied applied, Trial trial) => Missing(applied, trial, mustResolve: true);

    private static string? Missing(FaultApplied applied, Trial trial, bool mustResolve)
    {
        if (FaultEvidence.Of<NameResolved>(applied, trial.History) is not { Answers.Count: > 0 } seen)
        {
            return $"nobody looked the name {applied.Node} up afterward";
        }

        var expected = mustResolve ? seen.Address : "";
        return seen.Answers.Where(answer => answer.Value != expected)
            .Select(answer => $"on {answer.Key}, the name {applied.Node} resolved to {(answer.Value.Length > 0 ? answer.Value : "nothing")}")
            .FirstOrDefault();
    }
}

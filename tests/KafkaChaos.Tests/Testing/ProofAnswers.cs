using KafkaChaos.Checking;

namespace KafkaChaos.Tests.Testing;

/// <summary>Puts what a constraint says of a run into one word.</summary>
internal static class ProofAnswers
{
    public const string Yes = "yes";
    public const string No = "no";
    public const string NotProved = "-";

    public static string Of(Proves constraint, Judgement run)
    {
        try
        {
            return constraint.ApplyTo(run).IsSuccess ? Yes : No;
        }
        catch (InconclusiveRunException)
        {
            return NotProved;
        }
    }
}

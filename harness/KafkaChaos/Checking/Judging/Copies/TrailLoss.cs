using KafkaChaos.Histories;

namespace KafkaChaos.Checking;

/// <summary>Acknowledged znodes that no server has: the servers agree, and all of them are wrong.</summary>
internal static class TrailLoss
{
    /// <returns>One failed finding; none if no znode is missing.</returns>
    public static IEnumerable<Finding> Check(Trial trial, string property)
    {
        // After a rebuild from a minority, `rebuild` counts them.
        if (ZnodeAgreement.ComparisonOf(trial) is not { Lost.Count: > 0 } compared || trial.History.Of<QuorumRebuilt>().Any())
        {
            return [];
        }

        var statement = $"No ZooKeeper server has {FindingText.Count(compared.Lost.Count)} "
            + $"of the {FindingText.Count(compared.Created, "znode")} whose creation was acknowledged.";
        var evidence = compared.Lost.Select(path =>
            new Evidence(compared.At, ZnodeAgreement.Source, $"{path} is gone") { On = [compared] });
        Figure[] figures = [new("lost", compared.Lost.Count, "znodes")];
        return [FindingText.Failed(property, statement, figures, evidence).For(MemberLosses.Of(trial))];
    }
}

using KafkaChaos.Histories;

namespace KafkaChaos.Checking;

/// <summary>The ACLs that each server had at the end.</summary>
internal sealed record ZnodeAclsFact(Verdict Verdict, IReadOnlyList<AclsRead> Reads) : Fact(ZnodeAcls.Property, Verdict);

/// <summary>On every ZooKeeper server, each znode has the ACL that it was created with.</summary>
internal static class ZnodeAcls
{
    public const string Property = "znode-acls";

    public static IEnumerable<ZnodeAclsFact> Check(Trial trial)
    {
        var reads = trial.History.Of<AclsRead>().ToList();
        var verdict = reads.Exists(read => read.Changed.Count > 0) ? Verdict.Failed
            : reads.TrueForAll(read => read.Znodes > 0) ? Verdict.Passed
            : Verdict.Inconclusive;
        return reads.Count == 0 ? [] : [new(verdict, reads)];
    }
}

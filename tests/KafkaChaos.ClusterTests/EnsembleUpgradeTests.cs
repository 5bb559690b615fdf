using KafkaChaos.Model;
using KafkaChaos.Runs;
using KafkaChaos.Tests.Commands;
using NUnit.Framework;

namespace KafkaChaos.ClusterTests;

/// <summary>An ensemble's own files, from the import to its upgrade and rollback on containers.</summary>
[OnlyWithAll, NonParallelizable]
public sealed class EnsembleUpgradeTests : ClusterTest
{
    private const string Tls = $"sslQuorum=true\nsecureClientPort=2182\nserverCnxnFactory={ZooKeeperKeys.Netty}"
        + "\nssl.enabledProtocols=TLSv1.2,TLSv1.3";

    [Test]
    public async Task QuorumLogin_WithDigest_FailsWithTheServersWords()
    {
        var (code, output) = await RehearseAsync(TeamEnsemble.QuorumLogin);

        Assert.That(code, Is.EqualTo(ExitCode.Failed), output);
        Assert.That(output, Does.Match(@"will\s+not\s+use\s+DIGEST-MD5"));
    }

    [TestCase($"{TeamEnsemble.QuorumLogin}\nauthProvider.1={ZooKeeperKeys.SaslProvider}\nfips-mode=false")]
    [TestCase($"{Tls}\nreconfigEnabled=true\nssl.quorum.ciphersuites=TLS_ECDHE_RSA_WITH_AES_128_GCM_SHA256")]
    public async Task Ensemble_WithTheFixedLoginOrTls_Passes(string lines)
    {
        var (code, output) = await RehearseAsync(lines);

        Assert.That(code, Is.Zero, output);
    }

    private Task<(int Code, string Output)> RehearseAsync(string lines) =>
        RunHereAsync(new TeamEnsemble(lines) { Files = [("jaas.conf", TeamEnsemble.Jaas)] }.Rehearsal());
}

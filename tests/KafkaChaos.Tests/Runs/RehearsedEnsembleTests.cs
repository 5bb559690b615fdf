using System.Text.RegularExpressions;
using KafkaChaos.Clusters;
using KafkaChaos.Model;
using KafkaChaos.Scenarios;
using KafkaChaos.Tests.Commands;
using NUnit.Framework;

namespace KafkaChaos.Tests.Runs;

/// <summary>Holds the files and options of a rehearsal's ZooKeeper servers against the team's.</summary>
internal sealed class RehearsedEnsembleTests
{
    // Addresses, paths, credentials, and access for our own clients.
    private const string MayDiffer = @"^server\.|lientPort=|^data(Log)?Dir|Store\.|superDigest|4lw\.commands";

    private static readonly string[] Lines =
    [
        TeamEnsemble.QuorumLogin, $"authProvider.1={ZooKeeperKeys.SaslProvider}\nrequireClientAuthScheme=sasl",
        $"secureClientPort=2182\nserverCnxnFactory={ZooKeeperKeys.Netty}\nssl.clientAuth=want",
        $"sslQuorum=true\nssl.quorum.keyStore.password={TeamEnsemble.Password}", "maxClientCnxns=200", "snapCount=500",
        "admin.serverPort=9090", "quorumListenOnAllIPs=true", "reconfigEnabled=true\nstandaloneEnabled=false",
        "dataLogDir=/log", "4lw.commands.whitelist=ruok", "fips-mode=false", "autopurge.purgeInterval=1",
    ];

    private static readonly string[] Options =
    [
        "-Dzookeeper.forceSync=no", "-Djute.maxbuffer=4194304", "-Dzookeeper.snapCount=900", "-Dzookeeper.initLimit=7",
        $"-Dzookeeper.DigestAuthenticationProvider.superDigest=super:{TeamEnsemble.Password}",
    ];

    [Seeded(7)]
    [Slow]
    public void Servers_OfARandomEnsemble_HaveTheTeamsLinesAndOptions(int seed)
    {
        var random = new Random(seed);
        for (var round = 0; round < RandomCases.Of(320); round++)
        {
            var options = Array.FindAll(Options, _ => random.Next(2) == 0);
            var team = new TeamEnsemble(Array.FindAll(Lines, _ => random.Next(2) == 0))
            {
                Files = [("java.env", $"JVMFLAGS=\"{string.Join(' ', options)}\""), ("jaas.conf", TeamEnsemble.Jaas)],
            };
            var topology = Launched(team.Rehearsal().Required.Topology);
            var theirs = Compared(team.Configuration, options);

            Assert.That(topology.Rehearsal!.Missing, Is.Empty, $"seed {seed}");
            foreach (var server in topology.Ensemble)
            {
                var ours = NodeConfiguration.Of(server, topology, NodeImage.Built(NodeKind.ZooKeeper, "3.8.6"), "");
                var flags = ours.Command.Where(flag => Regex.IsMatch(flag, "^-D(zookeeper|jute)"));
                var lines = Compared(ours.Files[NodeConfiguration.ZooKeeperFile], flags);
                var withSnapshots = theirs.Where(line => !line.StartsWith("snapCount=", StringComparison.Ordinal))
                    .Append("snapCount=40");
                var isLast = server == topology.Ensemble.Last();
                Assert.That(lines, Is.EquivalentTo(isLast ? theirs : withSnapshots), $"seed {seed}");
                Assert.That(string.Concat(ours.Entrypoint), Does.Not.Contain(TeamEnsemble.Password));
            }
        }
    }

    [TestCase("authProvider.1=com.example.Ldap", ExpectedResult = "the plug-in com.example.Ldap")]
    [TestCase("sessionRequireClientSASLAuth=true", ExpectedResult = "ZooKeeper's sessionRequireClientSASLAuth")]
    [TestCase("snapCount=${COUNT}", ExpectedResult = "ZooKeeper's snapCount")]
    [TestCase(TeamEnsemble.QuorumLogin, ExpectedResult = "ZooKeeper's JAAS file (it used DIGEST-MD5)")]
    public string Setting_ThatARunCannotHave_IsNamed(string line) =>
        new TeamEnsemble(line).Rehearsal().Required.Topology.Rehearsal!.Missing.Single();

    [TestCase(true, 2281, 2)]
    [TestCase(false, 2181, 0)]
    public void Brokers_ThatSetAcls_GetACertificateOrALogin(bool usesTls, int port, int files)
    {
        var team = new TeamCluster("zookeeper.set.acl=true", $"zookeeper.ssl.client.enable={usesTls}");

        var client = ZooKeeperClientConfiguration.Of(Launched(RehearsedEnsemble.Of(team.Topology())));

        Assert.That(
            (client.Port, client.Secrets.Count, client.LoginSection is null), Is.EqualTo((port, files, usesTls)));
        Assert.That(client.Lines["zookeeper.set.acl"], Is.EqualTo("true"));
    }

    private static Topology Launched(Topology topology) =>
        EnsembleSecurity.WithSecrets(topology, topology.Nodes.ToDictionary(node => node.Name, _ => "127.0.0.1"));

    private static List<string> Compared(string file, IEnumerable<string> options) =>
        [.. file.Split('\n').Concat(options).Where(line => line.Length > 0 && !Regex.IsMatch(line, MayDiffer))];
}

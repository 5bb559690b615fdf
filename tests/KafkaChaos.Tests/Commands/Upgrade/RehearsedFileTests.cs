using System.Text.RegularExpressions;
using KafkaChaos.Clusters;
using KafkaChaos.Importing;
using KafkaChaos.Model;
using KafkaChaos.Scenarios;
using KafkaChaos.Tool;
using NUnit.Framework;

namespace KafkaChaos.Tests.Commands;

/// <summary>Each node of a rehearsal starts with the team's file and the printed edits, and with nothing else.</summary>
internal sealed partial class RehearsedFileTests
{
    private static IEnumerable<int> Seeds => Enumerable.Range(1, RandomCases.Of(40));

    private static string SampleFolder => Path.Combine(Repository.Root, "tests", "KafkaChaos.Tests", "Importing", "Samples");

    private static IEnumerable<string> Samples =>
        from file in Directory.EnumerateFiles(SampleFolder, "expected.yaml", SearchOption.AllDirectories)
        where File.ReadLines(file).Any(line => line.StartsWith("kafka:", StringComparison.Ordinal))
        select Path.GetFileName(Path.GetDirectoryName(file));

    [TestCaseSource(nameof(Seeds)), BothTiers]
    [Slow]
    public void RealFiles_OfDrawnClusters_AreTheTeamsWithThePrintedEdits(int seed)
    {
        var cluster = Draw(new Random(seed));
        var plan = cluster.Plan();
        foreach (var scenario in cluster.Rehearsal().Items.Select(item => item.Read.Required).Where(run => !run.TestsRelease))
        {
            var titles = scenario.Steps.Select(step => step.Runbook?.Title).OfType<string>().ToList();
            var parts = titles.Where((title, index) => index == 0 || titles[index - 1] != title)
                .Select(title => (Stage: title[^1] - '0', IsRollback: title.Contains("rollback", StringComparison.Ordinal)))
                .ToList();
            var team = new PrintedEdits(plan, cluster.Files(scenario.Topology));
            Enumerable.Range(1, parts[0].Stage - 1).ToList().ForEach(stage => team.Follow(stage, isRollback: false));
            team.Starts.Clear();
            parts.ForEach(part => team.Follow(part.Stage, part.IsRollback));

            var real = StartsOf(scenario);

            Assert.That(scenario.Topology.Rehearsal!.Missing, Has.All.Contains("the login by"));
            Assert.That(real.Select(start => start.Node), Is.Not.Empty.And.EqualTo(team.Starts.Select(start => start.Node)));
            foreach (var (index, (ours, theirs)) in real.Zip(team.Starts).Index())
            {
                Assert.That(
                    Compared(ours.Lines),
                    Is.EquivalentTo(Compared(theirs.Lines)),
                    $"{scenario.Name}, {ours.Node}, start {index}");
            }
        }
    }

    [TestCaseSource(nameof(Samples))]
    [Slow]
    public void ImportedSample_OfAnyFormat_GivesEachNodeListenersThatKafkaCanUse(string sample)
    {
        var imported = Import.Read([Path.Combine(SampleFolder, sample)], new ImportAnswers(), _ => null);
        var layout = Layout.Read(new SourceFile($"{sample}.yaml", imported.Text), out _)!;

        var rehearsal = UpgradeBatch.Of(layout, "4.4.0", UpgradePlatform.Of(layout.Read()));

        var starts = StartsOf(rehearsal.Items[0].Read.Required);
        Assert.That(starts, Is.Not.Empty);
        foreach (var (node, lines) in starts)
        {
            var (listeners, bound) = (BrokerListeners.In(lines), lines["listeners"].Split(',').Select(BrokerListeners.NameOf));
            var votes = lines.GetValueOrDefault("process.roles", "").Contains("controller", StringComparison.Ordinal);
            Assert.That(lines[BrokerListeners.ProtocolMap].Split(','), Has.None.StartsWith(":"), node);
            Assert.That(bound, Is.SubsetOf(listeners.Mapped), node);
            Assert.That(bound.Intersect(listeners.OfControllers).Any(), Is.EqualTo(votes), node);
        }
    }

    [TestCase("ssl.cipher.suites=TLS_RSA_WITH_AES_128_GCM_SHA256", "your ssl.cipher.suites")]
    [TestCase("max.connections.per.ip=5", "your max.connections.per.ip")]
    [TestCase("max.connection.creation.rate=20", "your max.connection.creation.rate")]
    [TestCase("acme.audit.level=3", "your acme.audit.level")]
    [TestCase("log.dirs=/one,/two", "the further folders in log.dirs")]
    [Slow]
    public void Setting_ThatTheNodesLack_IsNamed(string line, string phrase) => Assert.That(
        new TeamCluster(line).Rehearsal().Items[0].Read.Required.Topology.Rehearsal!.Missing, Is.EqualTo([phrase]));

    [Test]
    public void AnonymousBrokers_WithAnAuthorizer_GetOneAclAndAreNoSuperUsers()
    {
        var scenario = new TeamCluster(TeamCluster.Acls).Rehearsal().Items[0].Read.Required;

        var ofBrokers = StartsOf(scenario).Where(start => scenario.Topology.NodeNamed(start.Node).IsBroker);

        Assert.That(NodeRights.WithAcl(scenario.Topology), Is.EqualTo(["User:ANONYMOUS"]));
        Assert.That(ofBrokers.Select(start => start.Lines["super.users"]), Is.Not.Empty.And.All.EqualTo("User:kafka_chaos"));
    }

    [Test]
    public void Controllers_BeforeTheRunbookInstallsThem_DoNotRun() =>
        Assert.That(new TeamCluster().Rehearsal().Items[0].Read.Required.Topology.AtLaunch.Controllers, Is.Empty);

    /// <summary>The real file at each start that a scenario's runbook has.</summary>
    internal static List<StartedFile> StartsOf(Scenario scenario)
    {
        var topology = scenario.Topology;
        var nodes = topology.Nodes.Where(node => node.Kind == NodeKind.Kafka).ToDictionary(node => node.Name);
        var files = nodes.ToDictionary(node => node.Key, node => node.Value.Installation?.Settings);
        var addresses = nodes.Values.ToDictionary(node => node.HostName, _ => "10.1.2.3");
        var logins = topology.Security is { } security ? new ClusterLogins(security, addresses) : null;
        List<StartedFile> starts = [];
        foreach (var action in scenario.Steps.SelectMany(step => step.Runbook?.Actions ?? []))
        {
            foreach (var name in action.Nodes.Where(nodes.ContainsKey))
            {
                files[name + (action as Instruction.Backup)?.Name] = action switch
                {
                    Instruction.Copy copy => files[copy.From],
                    Instruction.Restore backup => files[name + backup.Name],
                    Instruction.Edit edit =>
                        (edit with { Lines = [.. edit.Lines.Select(PrintedEdits.Fill)] }).ApplyTo(files[name]!),
                    _ => files[name],
                };
                starts.AddRange(action is Instruction.Start or Instruction.Restart ? [Start(name)] : []);
            }
        }

        return starts;

        StartedFile Start(string name)
        {
            var node = nodes[name] with { Installation = new(files[name]!) };
            var written = NodeConfiguration.Of(
                node, topology, NodeImage.Built(NodeKind.Kafka, "3.9.2"), addresses[node.HostName], logins);
            return new(name, JavaProperties.Parse(written.Files[KafkaConfiguration.File]));
        }
    }

    // Of an address or a key, only its presence counts. The chroot and the listeners' names are no addresses.
    private static IEnumerable<string> Compared(Dictionary<string, string> file)
    {
        var isController = file.GetValueOrDefault("process.roles") == "controller";
        foreach (var (key, whole) in file.Where(line => !Uncompared().IsMatch(line.Key)))
        {
            var value = OurAccess().Replace(
                whole, match => match.Value == ";User:ANONYMOUS" && !isController ? match.Value : "");
            if (value is not ("" or BrokerListeners.DefaultMap))
            {
                yield return key switch
                {
                    "zookeeper.connect" => $"{key}={string.Concat(value.SkipWhile(letter => letter != '/'))}",
                    "listeners" => $"{key}={string.Join(',', value.Split(',').Select(BrokerListeners.NameOf))}",
                    _ => OnlyPresent().IsMatch(key) ? key : $"{key}={value}",
                };
            }
        }
    }

    private static TeamCluster Draw(Random random)
    {
        var (hasSasl, hasTls, isNamed, hasAuthorizer) = (Coin(), Coin(), Coin(), Coin());
        var protocol = BrokerListeners.ProtocolWith(hasSasl, hasTls);
        var name = isNamed ? Pick("INSIDE", "CONTROLLER") : protocol;
        var prefix = Pick("", BrokerListeners.PrefixOf(name));
        var mechanism = Pick("PLAIN", "SCRAM-SHA-256", "SCRAM-SHA-512");
        var version = Pick("2.8.2", "3.6.0", "3.9.2");
        string[] lines =
        [
            $"zookeeper.connect=z1:2181,z2:2181,z3:2181{Pick("", "/shop/kafka")}",
            "log.dirs=/var/kafka",
            $"listeners={name}://:9092",
            isNamed ? $"inter.broker.listener.name={name}" : $"security.inter.broker.protocol={protocol}",
            .. If(isNamed, $"listener.security.protocol.map={name}:{protocol}"),
            .. If(hasSasl, $"{prefix}sasl.enabled.mechanisms={mechanism}"),
            .. If(hasSasl, $"sasl.mechanism.inter.broker.protocol={mechanism}"),
            .. If(hasTls, $"{prefix}ssl.keystore.location=/k.jks", $"{prefix}ssl.keystore.password=secret"),
            .. If(hasTls, $"{prefix}ssl.truststore.location=/t.jks", $"{prefix}ssl.client.auth={Pick("none", "required")}"),
            .. If(hasAuthorizer, TeamCluster.Acls, $"allow.everyone.if.no.acl.found={Pick("true", "false")}"),
            .. If(hasAuthorizer && Coin(), "super.users=User:admin;User:CN=ops"),
            .. If(Coin(), $"inter.broker.protocol.version={version[..3]}"),
            .. If(Coin(), "zookeeper.connection.timeout.ms=9000", "num.partitions=12", "log.retention.hours=72"),
        ];
        return new(lines) { Version = version };

        bool Coin() => random.Next(2) == 0;

        string Pick(params string[] words) => words[random.Next(words.Length)];

        static string[] If(bool condition, params string[] lines) => condition ? lines : [];
    }

    // These are the short list: the form of our keys, our own listener, a buffer that would fill a heap, and snapshots.
    [GeneratedRegex(@"store\.(type|password)$|^listener\.name\.kafkachaos\.|^log\.cleaner\.dedupe\.buffer\.size$"
        + @"|^metadata\.log\.max\.record\.bytes\.between\.snapshots$")]
    private static partial Regex Uncompared();

    [GeneratedRegex(@"store\.location$|^((broker|node)\.id|log\.dirs|controller\.quorum\.voters)$")]
    private static partial Regex OnlyPresent();

    [GeneratedRegex(",KAFKACHAOS[^,]*|;?User:(CN=)?kafka_chaos|;User:ANONYMOUS")]
    private static partial Regex OurAccess();
}

using NUnit.Framework;

namespace KafkaChaos.Tests.Commands;

/// <summary>Each command that writes into a team's folders, over its own files and over the team's.</summary>
/// <remarks>The archive has what <see cref="All"/> wrote at f98779f7, and their inputs.</remarks>
[SecondTier]
internal sealed class WritingCommandTests
{
    private const int Refused = 64;
    private const string Snapshot = "resilience/my-cluster.yaml";
    private const string Accept = "kafkachaos init --accept";
    private const string Dashboards = "kafkachaos dashboards monitoring";
    private const string Schema = "kafkachaos schema --write";
    private const string Fix = "kafkachaos plan today.yaml --fix moves.json";
    private const string Advise = "kafkachaos advise today.yaml --write wanted.yaml --brokers";
    private const string Move = "kafkachaos plan today.yaml --move-to wanted.yaml --files move";
    private const string Service = "kafkachaos run service --image shop:1.4 --input orders --output invoices --write service";
    private const string MorePartitions = "sed -i 's/partitions: 6/partitions: 9/' deploy/topic.yaml";
    private const string OtherTopic = "sed -i s/orders/parcels/ today.yaml wanted.yaml";
    private const string AddTopic =
        $"sed -i 's/^topics:$/&\\n  debug: {{ partitions: 1, replication: 1, min.insync.replicas: 1 }}/' {Snapshot}";
    private const string All = $"{Accept}; {Dashboards}; {Schema}; {Fix}; {Advise} 6; {Move}";
    private const string Listing = "find . -type f ! -name '*.new' -exec cksum {} + | sort";

    private static readonly string Archive =
        Path.Combine(Repository.Root, "tests", "KafkaChaos.Tests", "Commands", "Shared", "Files", "written.tar.gz");

    private TeamRepository _team = null!;

    [SetUp]
    public async Task UnpackAsync()
    {
        _team = new TeamRepository();
        await Bash.RunAsync(_team.Folder, "tar -xzf \"$archive\"", ("archive", Archive));
    }

    [TearDown]
    public void RemoveFolder() => _team.Dispose();

    [TestCase(MorePartitions, Accept, Snapshot, "partitions: 9")]
    [TestCase(OtherTopic, Fix, "moves-undo.json", "parcels")]
    [TestCase(OtherTopic, Move, "move/topics-1.json", "parcels")]
    [TestCase("true", $"{Advise} 9", "wanted.yaml", "kafka: 3")]
    [TestCase("true", Schema, "scenarios/schema/scenario.schema.json", "value-file")]
    public async Task File_OfAnEarlierRelease_IsRenewed(string change, string command, string file, string news)
    {
        await _team.TypeAsync($"{change}; sed -i 's/$/\\r/' {file}; {command}");

        Assert.That(_team.TextOf(file), Does.Contain(news).And.EndWith("\r\n"));
    }

    [Test]
    public async Task Files_WithChecksums_AreRenewed()
    {
        await _team.TypeAsync($"{All}; {Service}");

        await _team.TypeAsync($"{MorePartitions}; sed -i s/orders/parcels/ today.yaml; {All}; {Service} --outage 7m");

        Assert.That(_team.TextOf(Snapshot), Does.Contain("partitions: 9"));
        string[] ofTopics = ["moves.json", "wanted.yaml", "move/topics-1-undo.json"];
        Assert.That(ofTopics.Select(_team.TextOf), Has.All.Contains("parcels"));
        Assert.That(_team.TextOf("service/shop-long-outage.yaml"), Does.Contain("after: 7m"));
    }

    [TestCase(AddTopic, Accept)]
    [TestCase($"sed -i '/^unknown:/d' {Snapshot}; {MorePartitions}", Accept)]
    [TestCase($"sed -i 's/^kafka:$/&\\n  heap: 1GiB/' {Snapshot}", Accept)]
    [TestCase($"{Accept}; sed -i 's/^zones:$/# Checked by Ann.\\n&/' {Snapshot}", Accept)]
    [TestCase($"cp today.yaml {Snapshot}", Accept)]
    [TestCase("rm -r monitoring/grafana; echo 'groups: []' >monitoring/prometheus/alerts.yaml", Dashboards)]
    [TestCase($"{Dashboards}; sed -i 's/for: [0-9a-z]*/for: 5m/' monitoring/prometheus/alerts.yaml", Dashboards)]
    [TestCase("echo '{}' >scenarios/schema/topology.schema.json", Schema)]
    [TestCase("rm moves.json; echo '{\"version\":1,\"partitions\":[]}' >moves-undo.json", Fix)]
    [TestCase("sed -i 's/1,4,3/4,1,3/' moves.json", Fix)]
    [TestCase($"sed -i 2d moves.json; {OtherTopic}", Fix)]
    [TestCase("true", "kafkachaos plan today.yaml --fix today.yaml")]
    [TestCase($"{Advise} 6", "kafkachaos plan today.yaml --fix wanted.yaml")]
    [TestCase("sed -i 's/partitions: 2/partitions: 4/' wanted.yaml", $"{Advise} 6")]
    [TestCase("ln -sf today.yaml wanted.yaml", $"{Advise} 6")]
    [TestCase("sed -i 2d move/topics-1.json", Move)]
    [TestCase($"{Service}; echo '# Ours.' >>service/shop-long-outage.yaml; rm service/*power*", Service)]
    public async Task File_ThatTheTeamWroteOrEdited_IsRefusedAndNothingChanges(string edit, string command)
    {
        await _team.TypeAsync(edit);
        var before = await _team.TypeAsync(Listing);

        var (code, output) = await _team.TryAsync(command);

        Assert.That(code, Is.EqualTo(Refused), output);
        Assert.That(output, Does.Contain("so it stays as it is"));
        Assert.That(await _team.TypeAsync(Listing), Is.EqualTo(before));
    }

    [Test]
    public async Task Snapshot_WithATopicAddedByHand_KeepsTheGateRedThroughAChangeOfTheFiles()
    {
        await _team.TypeAsync("sed -i '/import:/d; s/^topologies:$/& my-cluster.yaml/' resilience/nightly.yaml");
        await _team.TypeAsync($"{AddTopic}; {MorePartitions}");

        var (_, refusal) = await _team.TryAsync(Accept);
        var afterRefusal = await _team.TryAsync(TeamRepository.Gate);
        var afterRemedy = await _team.TryAsync($"{AddTopic}.new; mv {Snapshot}.new {Snapshot}; {TeamRepository.Gate}");

        Assert.That((afterRefusal.Code, afterRemedy.Code), Is.EqualTo((1, 1)), afterRemedy.Output);
        Assert.That(refusal, Does.Contain($"{Snapshot}.new. Copy your changes into that, and rename it."));
        Assert.That(afterRemedy.Output, Does.Contain("debug").And.Not.Contain("outdated"));
    }

    [Test]
    public async Task Snapshot_WithAnImage_KeepsItsLinesEachTime()
    {
        const string Image = "  image:  # The one in production.\n    name: example/kafka:3.9.2\n";
        _team.With((Snapshot, _team.TextOf(Snapshot).Replace("  racks:", $"{Image}  racks:", StringComparison.Ordinal)));

        await _team.TypeAsync($"{Accept}; {MorePartitions}; {Accept}; {TeamRepository.Gate}");

        Assert.That(_team.TextOf(Snapshot), Does.Contain($"\nkafka:\n{Image}").And.Contain("partitions: 9"));
    }

    [Test]
    public async Task DataSource_WithTheTeamsAddress_IsRenewedAndKeepsIt()
    {
        const string Source = "monitoring/grafana/provisioning/datasources/prometheus.yaml";

        await _team.TypeAsync($"sed -i s/localhost:9090/metrics:9091/ {Source}; {Dashboards}; {Dashboards}");

        Assert.That(_team.TextOf(Source), Does.Contain("'http://metrics:9091'").And.Contain("KafkaChaos checksum"));
    }

    // This is the launcher's check of the input, which starts no run.
    [TestCase("run clients", "clients.html")]
    [TestCase("run spread", "spread.html")]
    [TestCase("run upgrade --from 3.6.0 --to 3.9.2", "upgrade.html")]
    [TestCase("explore three-zones --for 1m", "explore-three-zones/explore.html")]
    [TestCase("run service --image shop:1.4 --input orders --output invoices", "service-scenarios/shop-long-outage.yaml")]
    public async Task Runs_InAFolderWithTheTeamsFileOfThatName_AreRefusedBeforeTheyStart(string command, string file)
    {
        _team.With(($"site/{file}", "Our own\n"));

        var (code, output) = await _team.TryAsync($"kafkachaos needs-docker {command} --runs site");

        Assert.That(code, Is.EqualTo(Refused), output);
        Assert.That(output, Does.Contain($"site/{file}: "));
    }
}

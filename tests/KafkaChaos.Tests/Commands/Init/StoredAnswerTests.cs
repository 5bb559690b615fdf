using System.Text.RegularExpressions;
using KafkaChaos.Tests.Importing;
using NUnit.Framework;
using static KafkaChaos.Tests.Commands.TeamRepository;

namespace KafkaChaos.Tests.Commands;

/// <summary>What a team with an inventory reads when its files and its suite no longer agree.</summary>
[SecondTier, FixtureLifeCycle(LifeCycle.InstancePerTestCase)]
internal sealed class StoredAnswerTests : IDisposable
{
    private const string Suite = "resilience/nightly.yaml";
    private const string OfVoters = "zk1=x,zk2=y,zk3=z";
    private const string Accept = "kafkachaos init --accept";

    private readonly TeamRepository _team =
        new TeamRepository().With(("hosts.ini", TeamInventory.Hosts), TeamInventory.Variables);

    public void Dispose() => _team.Dispose();

    [Test]
    public async Task Hint_ForABrokerWithoutARack_AsksForItsZoneAndKeepsTheOthers()
    {
        var (_, gate) = await GateAfterAsync("sed -i 's/ kafka_rack=z//' hosts.ini");

        Assert.That(gate, Does.Contain($"zones: [{OfVoters},k3=ZONE] in {Suite}:3"));
    }

    [TestCase(OfVoters, "s/rack=z/rack=w/", "changed")]
    [TestCase($"{OfVoters},k3=z", "s/rack=z/rack=y/", "changed")]
    [TestCase("x,y,z", "s/ kafka_rack=z//", "is gone")]
    public async Task Node_MovesInTheFiles_TheGateNamesTheStoredZones(string zones, string edit, string what)
    {
        var (code, gate) = await GateAfterAsync($"sed -i '{edit}' hosts.ini", zones);

        Assert.That(code, Is.EqualTo(2), gate);
        Assert.That(gate, Does.Contain($"hosts.ini:4 (kafka_rack) {what}").And.Contain($"answers in {Suite}:3 (zones"));
    }

    [Test]
    public async Task Node_ThatTheStoredZonesNameIsRenamed_NoOtherNodeOfThatLineIsSuggested()
    {
        var (_, gate) = await GateAfterAsync("sed -i s/^zk3/zk4/ hosts.ini");

        Assert.That(gate, Does.Contain("given zk3; did you mean zk4?; allowed: zk4, k1, k2, k3, zk1, zk2"));
    }

    [Test]
    public async Task Zone_ThatTheStoredSitesNameIsRenamed_NoOtherZoneOfThatLineIsSuggested()
    {
        var (_, refusal) = await _team.TryAsync(
            "sed -i 's/rack=/&hall-/' hosts.ini; kafkachaos plan --zones hall-x,hall-y,hall-z --same-site hall-x,hall-w");

        Assert.That(refusal, Does.Contain("given hall-w; did you mean hall-y?; allowed: hall-x, hall-y, hall-z, none"));
    }

    [Test]
    public async Task Minimum_LoweredAndAccepted_StopsTheGateUntilTheSuiteSaysThatTheTopicHasItsOwn()
    {
        var (code, gate) = await GateAfterAsync($"sed -i 's/insync_replicas: 2/insync_replicas: 1/' group_vars/*; {Accept}");

        Assert.That(code, Is.EqualTo(2), gate);
        Assert.That(gate, Does.Contain("min.insync.replicas went from 2 to 1 (group_vars/all.yml:4"));
        await _team.TypeAsync($"{LaterEditTests.AcceptingCommandIn(gate)}; {Gate}");
        Assert.That(_team.TextOf(Suite), Does.Contain("confirm: [topic-settings]"));
    }

    [Test]
    public async Task Minimum_LoweredInTwoSteps_CannotBeToldAtTheSecond()
    {
        const string Hosts = "[kafka]\nk[4:5] kafka_rack=v\n[kafka]\nk6 kafka_rack=w\n";
        _team.With(("hosts.ini", Hosts + TeamInventory.Hosts));
        await _team.TypeAsync($"""
            sed -i 's/insync_replicas: 2/insync_replicas: 3/; s/_factor: 3/_factor: 5/' group_vars/*
            kafkachaos init --ci none --zones {OfVoters} --same-site none --topics orders:6:5:3; {Gate}
            sed -i 's/insync_replicas: 3/insync_replicas: 2/' group_vars/*; {Accept}; {Gate}
            """);

        var (code, gate) = await _team.TryAsync($"sed -i 's/insync_replicas: 2/insync_replicas: 1/' group_vars/*; {Gate}");

        Assert.That(code, Is.EqualTo(2), gate);
    }

    [TestCase("audit", "--replication-factor 1", "audit may not be")]
    [TestCase("orders", "--replication-factor 1", "orders can't be")]
    [TestCase("orders", "--replication-factor 3 --config min.insync.replicas=1", "records can be lost")]
    [TestCase("$1", "--replication-factor 1", "topic-in-topics.sh-with-replicas-1 may not be")]
    public async Task Topic_OfAScriptThatTheStoredTopicsHide_IsCalledByItsName(string topic, string numbers, string told)
    {
        var command = $"kafka-topics.sh --bootstrap-server k1:9092 --create --topic {topic} {numbers}";

        var (code, gate) = await GateAfterAsync($"echo '{command}' >topics.sh");

        Assert.That(code, Is.EqualTo(1), gate);
        Assert.That(gate, Does.Contain(told).And.Not.Contain("topic-with-that"));
    }

    [Test]
    public async Task Hint_OfTheGate_AsksForNoRunningCluster()
    {
        var (code, gate) = await GateAfterAsync("echo 'kafka_extra_config: x' >>group_vars/all.yml");

        Assert.That(code, Is.EqualTo(2), gate);
        Assert.That(gate, Does.Not.Contain("--bootstrap").And.Contain("rendered files"));
    }

    [Test]
    public async Task Validate_AcceptedLineWithAnUnknownPlace_Warns()
    {
        await InitAsync(OfVoters);

        var output = await _team.TypeAsync(
            $"echo 'accepted: [{{ cluster: quorum, harm: stops, without: site nope, left: 1 of 3 }}]' >>{Suite}\n"
            + $"kafkachaos validate {Suite}");

        Assert.That(output, Does.Match("warning: .*site nope.*no such site, only x, y and z").And.Contain("warnings: 1"));
    }

    [Test]
    public async Task Limits_OfANewSuite_AreWhatTheirCommentsSay()
    {
        await InitAsync(OfVoters);

        var limits = Regex.Matches(_team.TextOf(Suite), @": (\d+)s +# usually (\d+) s")
            .Select(line => $"{line.Groups[1]}/{line.Groups[2]}");

        Assert.That(limits, Is.EqualTo((string[])["36/18", "60/30", "60/30", "10/1"]));
        Assert.That(_team.TextOf(Suite), Does.Contain("no tickTime"), "why plan says 36 s");
    }

    private Task<string> InitAsync(string zones) =>
        _team.TypeAsync($"kafkachaos init --ci none --zones {zones} --same-site none --topics orders:6:3:2");

    private async Task<(int Code, string Output)> GateAfterAsync(string edit, string zones = OfVoters)
    {
        await InitAsync(zones);
        await _team.TypeAsync(edit);
        return await _team.TryAsync(Gate);
    }
}

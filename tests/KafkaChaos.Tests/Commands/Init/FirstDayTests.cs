using System.Text;
using NUnit.Framework;
using static KafkaChaos.Tests.Commands.TwoBuildingTeam;

namespace KafkaChaos.Tests.Commands;

/// <summary>The first day of a team in two buildings. <c>FirstNightTests</c> has the part with containers.</summary>
[SecondTier]
public sealed class FirstDayTests
{
    private const string Suite = "resilience/nightly.yaml";
    private const string Outage = $"the quorum, consumer groups and transactions stop without site {Building}";
    private const string PossibleLoss = $"parcel.scans stops and can lose records without site {Building}";

    [Test]
    public async Task Day_OnATerminal_HasAGateThatIsRedOnlyForNewHarm()
    {
        using var repository = new TeamRepository().With(Files);

        var (_, plan) = await repository.AnswerAsync("kafkachaos plan", Dialog[..^5]);
        Assert.That(plan, Does.Contain($"can't lose site {Building}"));

        var (code, screen) = await repository.AnswerAsync(Init, Dialog);
        Assert.That(code, Is.Zero, screen);
        Assert.That(screen, Does.Match($"(?s)Today, {Outage}.*To survive more, .*Accept that for now.*Wrote "));
        Assert.That(repository.TextOf(Suite), Does.Contain("3.6.0").And.Contain("3.8.6").And.EndWith($$"""
            accepted:
              - { cluster: [quorum, groups, transactions], harm: stops, without: site {{Building}}, left: 1 of 3 }
              - { topic: parcel.scans, harm: [stops, loses-records], without: site {{Building}}, left: 1 of 3, min.insync.replicas: 2 }
              - { bug: ZOOKEEPER-1549, release: 3.8.6 }
              - { bug: ZOOKEEPER-2354, release: 3.8.6 }
              - { bug: ZOOKEEPER-4394, release: 3.8.6 }
              - { bug: ZOOKEEPER-4712, release: 3.8.6 }

            """));

        var green = await repository.TypeAsync($"{TeamRepository.Gate} -v");
        Assert.That(green, Does.StartWith("Apart from what is accepted, my-cluster survives the loss of any one site."));
        Assert.That(green, Does.Contain($"Accepted: {Outage}, with 1 of 3").And.Contain($"Accepted: {PossibleLoss}"));

        var red = await repository.TryAsync($"cp topics.txt .before; {HarmfulEdit}; {TeamRepository.Gate} -v");
        Assert.That(red.Code, Is.EqualTo(1), red.Output);
        Assert.That(red.Output, Does.Contain("Not accepted: parcel.scans stops without any node").And.Contain($"Accepted: {Outage}"));

        var thirdSite = await repository.TypeAsync(
            $"mv .before topics.txt; sed -i 's/same-site: [^]]*]*]/same-site: [none]/' {Suite}; {TeamRepository.Gate}");
        Assert.That(thirdSite, Does.StartWith("my-cluster survives").And.Not.Contain("Accepted: the"));
        Assert.That(thirdSite, Does.Match($"No longer needed.*{Outage}").And.Match($"No longer needed.*{PossibleLoss}"));
    }

    [Test]
    public async Task Init_WithoutATerminal_AcceptsNothingAndPrintsTheCommandThatDoes()
    {
        using var repository = new TeamRepository().With(Files);
        using var atOnce = new TeamRepository().With(Files);

        var output = await repository.TypeAsync($"{Init} {Options}; kafkachaos init --accept");
        Assert.That(output, Does.Contain("the gate will"));
        Assert.That(repository.TextOf(Suite), Does.Not.Contain("accepted"));
        Assert.That((await repository.TryAsync(TeamRepository.Gate)).Code, Is.EqualTo(1));

        var command = CommandIn(output);
        await repository.TypeAsync($"{command}; {command}; {TeamRepository.Gate}");
        await atOnce.TypeAsync($"{Init} {Options} --accept-harm");
        Assert.That(repository.TextOf(Suite), Is.EqualTo(atOnce.TextOf(Suite)));
    }

    // The files force the pods apart, so the suite may store other names for the zones than those that were given.
    [Test]
    public async Task Init_CommandForComposeWithOneReplica_AcceptsEveryPlaceByTheSuitesNames()
    {
        using var repository = new TeamRepository()
            .With(("compose.yaml", TeamRepository.Combined().Replace("REPLICAS: 2", "REPLICAS: 3", StringComparison.Ordinal)));

        var output = await repository.TypeAsync($"{Init} {TeamRepository.Places} --topics events:3:3:3 --folder ci");
        var gate = await repository.TypeAsync($"{CommandIn(output)}; kafkachaos plan ci/nightly.yaml --must-survive site");

        Assert.That(gate, Does.Contain("Apart from what is accepted").And.Not.Contain("No longer needed"));
    }

    [Test]
    public async Task Sites_GivenAfterInit_AreNamedByTheGateForZonesAndByInit()
    {
        const string Workflow = ".github/workflows/kafkachaos-gate.yml";
        using var repository = new TeamRepository().With(Files);
        await repository.TypeAsync($"kafkachaos init --ci github {Options.Split(" --same-site")[0]}");
        await repository.TypeAsync($"sed -i 's/name: my-cluster/&, same-site: [hall-1, hall-2]/' {Suite}");

        var gate = await repository.TypeAsync($"kafkachaos plan {Suite} --must-survive zone");
        var init = await repository.TypeAsync("kafkachaos init");

        var line = Array.FindIndex(repository.TextOf(Workflow).Split('\n'), text => text.Contains(": zone", StringComparison.Ordinal));
        Assert.That(gate, Does.Match($"asks only about zones.*can't lose site {Building}.*change zone to site"));
        Assert.That(init, Does.Contain($"Change zone to site in {Workflow}:{line + 1}.").And.Contain("a gate for sites will"));
        Assert.That(init, Does.Contain("change each lose-power-of-each-zone-in-turn to lose-power-of-each-site-in-turn"));
    }

    [Test]
    public async Task StoredAnswer_NoLongerFits_IsRefusedWithItsLineUntilThatIsEdited()
    {
        const string Error = $"{Suite}:3:5: same-site: no node is in such a zone; this stored answer doesn't fit your files";
        using var repository = new TeamRepository().With(Files);
        await repository.TypeAsync($"{Init} {Options} --accept-harm");
        await repository.TypeAsync($"sed -i s/=hall-2/=barn/ hosts/bus2/*; sed -i '3s/zones: [^]]*]/zones: [hall-1, barn, depot]/' {Suite}");

        var (gate, accept) = (await repository.TryAsync(TeamRepository.Gate), await repository.TryAsync("kafkachaos init --accept"));
        var (_, validate) = await repository.TryAsync($"kafkachaos validate {Suite}");
        var (_, withOption) = await repository.TryAsync("kafkachaos init --accept --same-site none");

        Assert.That(new[] { gate.Output, accept.Output, validate }, Is.All.Contain(Error));
        Assert.That(validate, Does.Contain("0 of 1 files are valid"));
        Assert.That(withOption, Does.Contain($"{Suite}:3").And.Contain("into its line: same-site: [none]"));
        await repository.TypeAsync($"sed -i 's/same-site: [^]]*]/same-site: [none]/' {Suite}; kafkachaos init --accept; {TeamRepository.Gate}");
    }

    [Test]
    public async Task Gate_InDoubtAboutANewZone_CallsNoLineNeedlessAndNamesTheAnswer()
    {
        using var repository = new TeamRepository().With(Files);
        await repository.TypeAsync($"{Init} {Options} --accept-harm");
        await repository.TypeAsync("sed -i s/=hall-2/=quay/ hosts/bus2/*; sed -i s/=hall-1/=barn/ hosts/bus1/*");

        var (code, gate) = await repository.TryAsync(TeamRepository.Gate);

        Assert.That(code, Is.EqualTo(2), gate);
        Assert.That(gate, Does.Contain("same-site may not fit the new zones barn and quay").And.Not.Contain("No longer needed"));
    }

    [Test]
    public async Task Gate_NewZoneThatOnlyTheAnswerZonesNames_StillAsksForItsSite()
    {
        using var repository = new TeamRepository().With(Files);
        await repository.TypeAsync($"{Init} {Options} --accept-harm");
        await repository.TypeAsync($"sed -i s/=depot/=quay/ hosts/bus3/* {Suite}");

        var (code, gate) = await repository.TryAsync(TeamRepository.Gate);

        Assert.That(code, Is.EqualTo(2), gate);
        Assert.That(gate, Does.Contain("same-site may not fit the new zone quay"));
    }

    [Test]
    public async Task Gate_FewerBrokersThanReplicas_AdvisesABroker()
    {
        using var repository = new TeamRepository().With(Files);
        await repository.TypeAsync("rm topics.txt; mv hosts/bus3 .bus3");
        const string Gate = $"kafkachaos plan {Options} --topics catch:3:3:2 --must-survive zone";

        var (code, gate) = await repository.TryAsync(Gate);

        Assert.That(code, Is.EqualTo(1), gate);
        Assert.That(gate, Does.Contain("add 1 broker: catch should have 3 replicas").And.Not.Contain("replication 3"));
        Assert.That((await repository.TryAsync($"{Gate} -v")).Output, Does.Contain("--topics; limited by the number of brokers"));
        await repository.TypeAsync($"mv .bus3 hosts/bus3; {Gate}");
    }

    [Test]
    public async Task Gate_NewZoneWhereNoneShareASite_SaysWhatThatAnswerMakesOfIt()
    {
        using var repository = new TeamRepository().With(Files);
        await repository.TypeAsync($"{Init} {Options} --accept-harm");
        await repository.TypeAsync("sed -i s/=hall-2/=quay/ hosts/bus2/*; sed -i s/=hall-1/=barn/ hosts/bus1/*");
        await repository.TypeAsync($"sed -i 's/same-site: [^]]*]/same-site: [none]/' {Suite}");

        var (code, gate) = await repository.TryAsync(TeamRepository.Gate);

        Assert.That(code, Is.EqualTo(2), gate);
        Assert.That(gate, Does.Contain("the new zones barn and quay share a site with no other").And.Not.Contain("may not fit"));
    }

    [Test]
    public async Task Gate_OffsetsHaveFewerReplicasThanTheMinimum_NamesThatAndNoZooKeeper()
    {
        var brokers = Enumerable.Range(1, 3).Select(id => $"""
              bus{id}:
                image: confluentinc/cp-kafka:7.6.1
                environment:
                  KAFKA_BROKER_ID: {id}
                  KAFKA_ZOOKEEPER_CONNECT: keeper1:2181,keeper2:2181,keeper3:2181
                  KAFKA_MIN_INSYNC_REPLICAS: 2
                  KAFKA_OFFSETS_TOPIC_REPLICATION_FACTOR: 1

            """);
        using var repository = new TeamRepository()
            .With(("compose.yaml", TeamRepository.Ensemble(1, 2, 3) + string.Concat(brokers)));
        await repository.TypeAsync($"{Init} {TeamRepository.Places} --topics events:3:3:2");

        var (code, gate) = await repository.TryAsync(TeamRepository.Gate);

        Assert.That(code, Is.EqualTo(1), gate);
        Assert.That(gate, Does.Contain("even without a loss, because __consumer_offsets has 1 replica and min.insync.replicas is 2"));
        Assert.That(gate, Does.Not.Contain("such as zookeeper"));
    }

    [Test]
    public async Task Warning_OfAnOutdatedSnapshot_HasACommandThatWorksInTheRepository()
    {
        using var repository = new TeamRepository().With(("compose.yaml", TeamRepository.Combined()));
        await repository.TypeAsync($"{Init} {TeamRepository.Places} --topics events:3:3:2 --folder ci");
        await repository.TypeAsync("sed -i 's/REPLICAS: 2/REPLICAS: 1/' compose.yaml");

        var warning = await repository.TypeAsync("KAFKACHAOS_HOME=/opt/tool kafkachaos plan ci/my-cluster.yaml");

        Assert.That(warning, Does.Contain("Write it again with /opt/tool/kafkachaos init --accept --folder ci"));
    }

    [Test]
    public async Task Gate_FilesThatCannotBeRead_AdvisesOnlyWhatAJobCanRead()
    {
        using var repository = new TeamRepository().With(("compose.yaml", TeamRepository.Combined()));
        await repository.TypeAsync($"{Init} {TeamRepository.Places} --topics events:3:3:2");
        await repository.TypeAsync("echo '  bus4: [' >> compose.yaml");

        var (code, gate) = await repository.TryAsync(TeamRepository.Gate);

        Assert.That(code, Is.EqualTo(64), gate);
        Assert.That(gate, Does.Contain("commit the result").And.Not.Contain("--bootstrap").And.Not.Contain("after that edit"));
    }

    [Test]
    public async Task Gate_InCiAfterAZoneMoved_NamesBothStepsWithoutTheRunnersPath()
    {
        const string InCi = $"KAFKACHAOS_HOME=/runner/tool KAFKACHAOS_MUST_SURVIVE=site {TeamRepository.Gate}";
        using var repository = new TeamRepository().With(Files);
        await repository.TypeAsync($"{Init} {Options} --accept-harm");
        await repository.TypeAsync($"sed -i s/=hall-2/=barn/ hosts/bus2/*; sed -i '3s/zones: [^]]*]/zones: [hall-1, barn, depot]/' {Suite}");

        var (_, refusal) = await repository.TryAsync(InCi);
        await repository.TypeAsync($"sed -i 's/same-site: [^]]*]/same-site: [none]/' {Suite}");

        Assert.That(refusal, Does.Match("allowed: .*none").And.Contain("after that edit").And.Not.Contain("/runner"));
        await repository.TypeAsync($"{LaterEditTests.AcceptingCommandIn(refusal)}; {TeamRepository.Gate}");
    }

    [Test]
    public async Task Gate_NewTmpfsWhereAnotherLossIsAccepted_IsRedUntilThatIsAccepted()
    {
        using var repository = new TeamRepository().With(("compose.yaml", TeamRepository.Combined()));
        await repository.TypeAsync($"{Init} {TeamRepository.Places} --topics events:3:3:1 --accept-harm; {TeamRepository.Gate}");

        var (code, gate) = await repository.TryAsync($"sed -i '/image:/a\\    tmpfs: [/tmp]' compose.yaml; {TeamRepository.Gate}");

        Assert.That(code, Is.EqualTo(1), gate);
        var accepted = await repository.TypeAsync($"{AcceptingCommandIn(gate)}; kafkachaos init --accept; {TeamRepository.Gate}");
        Assert.That(new[] { gate, accepted }, Is.All.Contain("The data of Kafka doesn't outlive a restart"));
    }

    [Test]
    public async Task Init_HintAboutMachines_WorksAsPrinted()
    {
        using var repository = new TeamRepository().With(("compose.yaml", TeamRepository.Combined()));

        var output = await repository.TypeAsync($"{Init} {TeamRepository.Places} --topics events:3:3:2");

        Assert.That(output, Does.Contain($"say machines: [separate] in the import line of {Suite}."));
        await repository.TypeAsync($"sed -i '/import:/s/ }}$/, machines: [separate] }}/' {Suite}");
        await repository.TypeAsync($"kafkachaos plan {Suite} --must-survive machine");
    }

    [Test]
    public async Task Gate_AfterTheRacksAreGone_AsksForTheZonesByTheTeamsNames()
    {
        using var repository = new TeamRepository().With(Files);
        await repository.TypeAsync($"{Init} {Options} --accept-harm; sed -i /broker.rack/d hosts/bus*/*");

        var (_, gate) = await repository.TryAsync(TeamRepository.Gate);

        Assert.That(gate, Does.Contain("zones: [coord1=hall-1,coord2=hall-2,coord3=depot,bus1"));
    }

    [Test]
    public async Task Lines_AddedToASuiteFromWindows_KeepItsLineEndsAndItsMark()
    {
        using var repository = new TeamRepository().With(Files);
        var path = Path.Combine(repository.Folder, Suite);
        await repository.TypeAsync($"{Init} {Options}");
        await File.WriteAllTextAsync(path, repository.TextOf(Suite).ReplaceLineEndings("\r\n"), Encoding.UTF8);
        var before = await File.ReadAllBytesAsync(path);

        await repository.TypeAsync($"{Init} --accept-harm");

        Assert.That((await File.ReadAllBytesAsync(path))[..before.Length], Is.EqualTo(before));
        Assert.That(repository.TextOf(Suite), Does.EndWith("min.insync.replicas: 2 }\r\n"));
    }

    [Test]
    public async Task Suite_WithLinesThatNameOnlyPlaces_IsRefusedWithTheCommandThatRewritesThem()
    {
        const string Gate = "kafkachaos plan resilience/ours.yaml --must-survive site";
        using var repository = new TeamRepository().With(Files);
        await repository.TypeAsync($$"""
            {{Init}} {{Options}}; mv {{Suite}} resilience/ours.yaml
            printf 'accepted:\n  - { site: {{Building}}, harm: outage, reason: OPS-17 }\n' >>resilience/ours.yaml
            printf '  - { site: depot, harm: outage, reason: long ago }\n' >>resilience/ours.yaml
            """);

        var (code, refusal) = await repository.TryAsync(Gate);
        var rewritten = await repository.TypeAsync(AcceptingCommandIn(refusal));

        const string Line =
            $"cluster: [quorum, groups, transactions], harm: stops, without: site {Building}, left: 1 of 3, reason: OPS-17 }}";
        Assert.That(code, Is.EqualTo(64), refusal);
        Assert.That(new[] { rewritten, repository.TextOf("resilience/ours.yaml") }, Is.All.Contain(Line));
        Assert.That(rewritten, Does.Contain("old lines didn't accept: parcel.scans can lose records").And.Contain("reason: long ago"));
        Assert.That(Path.Combine(repository.Folder, Suite), Does.Not.Exist);
        await repository.TypeAsync(Gate);
    }

    [Test]
    public async Task Gate_WhereOnlyTransactionsStop_PassesOnceTheTeamSaysThatItHasNone()
    {
        const string Minimum = "KAFKA_MIN_INSYNC_REPLICAS: 2";
        const string Bare = $"kafkachaos plan compose.yaml {TeamRepository.Places} --topics events:3:3:2";
        var compose = TeamRepository.Combined()
            .Replace(Minimum, $"{Minimum}\n      KAFKA_TRANSACTION_STATE_LOG_MIN_ISR: 3", StringComparison.Ordinal);
        using var repository = new TeamRepository().With(("compose.yaml", compose));
        await repository.TypeAsync($"{Init} {TeamRepository.Places} --topics events:3:3:2");

        var (ofSuite, ofFiles) = (await repository.TryAsync(TeamRepository.Gate), await repository.TryAsync($"{Bare} --must-survive site"));

        Assert.That((ofSuite.Code, ofFiles.Code), Is.EqualTo((1, 1)), ofSuite.Output);
        Assert.That(await repository.TypeAsync(Bare), Does.Contain("Transactions can stop without"));
        await repository.TypeAsync($"{Bare} --must-survive site --no-transactions");
        Assert.That(await repository.TypeAsync($"{Init} --no-transactions; {TeamRepository.Gate}"), Does.Contain("\nmy-cluster survives"));
    }

    [Test]
    public async Task Gate_TopicThatOnlyAScriptHas_IsAcceptedByInitWhereverItsLineIs()
    {
        const string Script = "kafka-topics.sh --create --topic \"$NAME\" --partitions 3 --replication-factor 1\n";
        using var repository = new TeamRepository().With(("compose.yaml", TeamRepository.Combined()), ("topics.sh", Script));
        await repository.TypeAsync($"{Init} {TeamRepository.Places} --topics events:3:3:2 --accept-harm");

        var gate = await repository.TypeAsync($"sed -i '1i # Our topics.' topics.sh; {TeamRepository.Gate} -v");

        Assert.That(gate, Does.Contain("Accepted: topic-in-topics.sh-with-replicas-1 stops").And.Not.Contain("No longer needed"));
    }

    private static string AcceptingCommandIn(string output) => CommandIn(output, "--accept-harm").Split(" run ")[^1];

    private static string CommandIn(string output, string part = "init --accept-harm") =>
        output.Split('\n').Single(line => line.Contains(part, StringComparison.Ordinal));
}

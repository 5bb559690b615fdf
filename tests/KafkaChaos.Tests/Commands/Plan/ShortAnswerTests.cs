using NUnit.Framework;
using static KafkaChaos.Tests.Commands.TeamRepository;

namespace KafkaChaos.Tests.Commands;

/// <summary>What a team with real zone names reads of a plan, a gate and an advice, and how long that is.</summary>
[SecondTier]
internal sealed class ShortAnswerTests
{
    private const string Sites = "--same-site ap-northeast-2a,ap-northeast-2b";
    private const string Variables = "inventories/prod/group_vars/kafka.yml";
    private const string Producer = "clients/order-api/producer.properties";

    private static readonly (string, string)[] Files =
    [
        ("inventories/prod/hosts.ini", """
            [zookeeper]
            zk01.prod.example.internal zookeeper_id=1 az=ap-northeast-2a
            zk02.prod.example.internal zookeeper_id=2 az=ap-northeast-2b
            zk03.prod.example.internal zookeeper_id=3 az=ap-northeast-2c
            zk04.prod.example.internal zookeeper_id=4 az=ap-northeast-2a
            zk05.prod.example.internal zookeeper_id=5 az=ap-northeast-2c
            [kafka]
            kafka01.prod.example.internal kafka_broker_id=1 kafka_rack=ap-northeast-2a
            kafka02.prod.example.internal kafka_broker_id=2 kafka_rack=ap-northeast-2b
            kafka03.prod.example.internal kafka_broker_id=3 kafka_rack=ap-northeast-2c
            kafka04.prod.example.internal kafka_broker_id=4 kafka_rack=ap-northeast-2a

            """),
        ("inventories/prod/group_vars/all.yml", "kafka_version: 3.6.0\nzookeeper_version: 3.8.6\n"),
        (Variables, """
            kafka_default_replication_factor: 3
            kafka_min_insync_replicas: 2
            kafka_offsets_topic_replication_factor: 3
            kafka_unclean_leader_election_enable: false
            kafka_topics:
              - name: orders
                partitions: 12
                replication_factor: 3
                config:
                  min.insync.replicas: 2
              - name: payments
                partitions: 6
                replication_factor: 3
              - name: coupon-events
                partitions: 6
                replication_factor: 2
                config:
                  min.insync.replicas: 1

            """),
        ("playbooks/site.yml", "- hosts: kafka\n  roles: [topics]\n"),
        ("ansible.cfg", "[defaults]\nroles_path = roles\n"),
        ("roles/topics/tasks/main.yml", """
            - name: Create topics
              ansible.builtin.command: >-
                /opt/kafka/bin/kafka-topics.sh --bootstrap-server {{ inventory_hostname }}:9092
                --create --if-not-exists --topic {{ item.name }}
                --partitions {{ item.partitions }} --replication-factor {{ item.replication_factor }}
                {% for k, v in (item.config | default({})).items() %} --config {{ k }}={{ v }}{% endfor %}
              loop: "{{ kafka_topics }}"

            """),
        (Producer, """
            bootstrap.servers=kafka01.prod.example.internal:9092
            acks=all
            request.timeout.ms=10000
            delivery.timeout.ms=15000

            """),
    ];

    [Test]
    public async Task Plan_OfTwoBuildings_GivesTheWholeTargetIn150Words()
    {
        using var team = new TeamRepository().With(Files);

        var plan = await team.TypeAsync($"kafkachaos plan {Sites}");

        Assert.That(WordsOf(plan), Is.AtMost(150), plan);
        Assert.That(plan, Does.Contain("Move zk04 from zone ap-northeast-2a and kafka02 from zone ap-northeast-2b to the third site."));
        Assert.That(plan, Does.Contain("Give coupon-events replication 3 and min.insync.replicas 2."));
        Assert.That(plan, Does.Contain($"Set delivery.timeout.ms=120000 in {Producer}:4"));
    }

    [Test]
    public async Task Gate_WithAcceptedHarm_PassesIn40WordsAndFailsWithTheLineAndItsFix()
    {
        using var team = new TeamRepository().With(Files);
        await team.TypeAsync($"kafkachaos init {Sites} --accept-harm --accept-bugs");

        var green = await team.TypeAsync(Gate);
        var (code, red) = await team.TryAsync($"sed -i 10s/2/3/ {Variables}; {Gate}");

        Assert.That(WordsOf(green), Is.AtMost(40), green);
        Assert.That(green, Does.StartWith("Apart from what is accepted").And.Match(@"\d+ accepted risks"));
        Assert.That((code, WordsOf(red) <= 80), Is.EqualTo((1, true)), red);
        Assert.That(red, Does.Match($@"orders stops .*\n +why +Topic orders has min.insync.replicas 3 \({Variables}:10\)\.\n"));
        Assert.That(red, Does.Match(@"do +Give orders min.insync.replicas 2\.\n").And.Not.Contain("coupon-events"));
    }

    [TestCase("8s/3/2/", $"Topic orders has replication 2 ({Variables}:8)", "Give orders replication 3.")]
    [TestCase("2s/2/1/", $"Topic payments has min.insync.replicas 1 ({Variables}:2)", "Give payments min.insync.replicas 2.")]
    [TestCase("4s/false/true/", $"unclean.leader.election.enable=true ({Variables}:4)", "Turn off unclean.leader.election.enable.")]
    public async Task Gate_AfterAHarmfulEdit_AsksOnlyToUndoIt(string edit, string why, string remedy)
    {
        using var team = new TeamRepository().With(Files);
        await team.TypeAsync($"kafkachaos init {Sites} --accept-harm --accept-bugs");

        var (code, gate) = await team.TryAsync($"sed -i {edit} {Variables}; {Gate}");

        Assert.That(code, Is.EqualTo(1), gate);
        Assert.That(gate, Does.Contain(why).And.Contain($"do    {remedy}\n").And.Not.Contain("No longer needed"));
    }

    [Test]
    public async Task Advise_WithOnlyAFurtherZone_MovesTodaysHostsThereAndWritesWhatSurvives()
    {
        using var team = new TeamRepository().With(Files);

        var advice = await team.TypeAsync($"kafkachaos advise {Sites} --zones ap-northeast-2d --write wanted.yaml");
        var after = await team.TypeAsync("kafkachaos plan wanted.yaml --must-survive site; kafkachaos advise wanted.yaml --zones e");

        Assert.That(advice, Does.Contain("and kafka02 from zone ap-northeast-2b to zone ap-northeast-2d."));
        Assert.That(after, Does.Contain("nothing has to change").And.Match("ap-northeast-2d +zk04 +kafka02"));
        Assert.That(after, Does.Contain("needs no node in zone e"));
    }

    private static int WordsOf(string text) => text.Split((char[]?)null, StringSplitOptions.RemoveEmptyEntries).Length;
}

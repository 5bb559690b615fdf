using KafkaChaos.Importing;
using KafkaChaos.Model;
using KafkaChaos.Planning;
using NUnit.Framework;
using static KafkaChaos.Tests.Importing.RoleRepository;

namespace KafkaChaos.Tests.Importing;

/// <summary>An Ansible project is read as its team keeps it, and each edit reaches the plan.</summary>
internal sealed class RoleRepositoryTests
{
    private const string Minimum = "min.insync.replicas";
    private const string Plays = "  roles: [broker, streams]\n";

    [Test]
    public void Import_OfTheWholeProject_KnowsEveryValue()
    {
        var found = Read(Files);

        Assert.That(found.Unconfirmed, Is.Empty);
        Assert.That(TopicsOf(found), Is.EqualTo("invoices:12:3:2 clicks:4:3:2"));
        Assert.That(found.Zones, Is.EquivalentTo(
            ["north: zookeeper 1, kafka 1", "east: zookeeper 1, kafka 1", "south: zookeeper 1, kafka 1"]));
        Assert.That(found.Survival.Answer, Is.EqualTo(Answer.Yes));
    }

    [TestCase(Deciding.Minimum, $"{Variables}:1", Description = "The role's default has the same value.")]
    [TestCase(Deciding.Topics, $"{Variables}:4")]
    [TestCase(Deciding.Racks, $"{Hosts}:6")]
    public void Value_OfThePlan_CitesTheVariableThatDecides(Deciding value, string place) =>
        Assert.That(Read(Files).Result.Origins[value].Source, Does.StartWith(place));

    [Test]
    public void Deployment_OfTheProject_HasItsHostsAndPorts() => Assert.That(
        Read(Files).Result.Text, Does.Contain("b2.example.test").And.Contain("9192").And.Contain("/bus").And.Match(@"id: 12\b"));

    [TestCase(Variables, "replication_factor: 3", "replication_factor: 2", "invoices:12:2:2 clicks:4:3:2")]
    [TestCase(Variables, "replicas: 2", "replicas: 3", "invoices:12:3:3 clicks:4:3:2")]
    [TestCase(Variables, "copies - 1", "copies - 2", "invoices:12:3:2 clicks:4:3:1")]
    [TestCase(Variables, "", "tuning: { min.insync.replicas: 1 }", "invoices:12:3:2 clicks:4:3:1")]
    [TestCase(StreamTasks, "item.replication_factor | default(copies)", "2", "invoices:12:2:2 clicks:4:2:2")]
    [TestCase(StreamTasks, "  run_once", "  when: item.shards > 4\n  run_once", "invoices:12:3:2")]
    [TestCase(StreamTasks, "  run_once", "  when: item.name not in listed.stdout\n  run_once", "invoices:12:3:2 clicks:4:3:2")]
    [TestCase(StreamTasks, "", "- shell: kafka-configs.sh --alter --topic clicks --add-config min.insync.replicas=1",
        "invoices:12:3:2 clicks:4:3:1")]
    public void Topics_AfterAnEdit_AreWhatTheTasksMake(string file, string old, string fresh, string expected)
    {
        var found = Read(Files.With(file, old, fresh));

        Assert.That(found.Unconfirmed, Is.Empty);
        Assert.That(TopicsOf(found), Is.EqualTo(expected));
    }

    [Test]
    public void Topics_OfAnIncludedFileAndOfAScript_AreRead()
    {
        const string Create = "kafka-topics.sh --create --partitions 1 --replication-factor 3 --topic";
        var found = Read(Files
            .With(StreamTasks, "", """
                - include_tasks: one.yml
                  with_dict: { audit: 1 }
                  loop_control: { loop_var: entry }
                - template: { src: more.sh.j2, dest: /opt/more.sh }
                """)
            .With("roles/streams/tasks/one.yml", "", $"- command: {Create} {{{{ entry.key }}}} --config {Minimum}={{{{ entry.value }}}}")
            .With("roles/streams/templates/more.sh.j2", "",
                $"{{% for name in ['a', 'b'] %}}\n{Create} \\\n {{{{ name }}}}\n{{% endfor %}}"));

        Assert.That(found.Unconfirmed, Is.Empty);
        Assert.That(TopicsOf(found), Does.EndWith("audit:1:3:1 a:1:3:2 b:1:3:2"));
    }

    [TestCase(StreamTasks, "{{ streams }}", "{{ streams + lookup('file', 'more') }}")]
    [TestCase(StreamTasks, "--create", "--create {{ lookup('env', 'MORE') }}")]
    [TestCase(StreamTasks, "default(copies)", "own_filter")]
    [TestCase(StreamTasks, "", "- shell: kafka-configs.sh --alter --topic clicks --add-config min.insync.replicas=1\n  when: late")]
    [TestCase(StreamTasks, "", "- set_fact: { streams: [] }")]
    [TestCase(Variables, "", "other_topics: [{ name: scratch, replication_factor: 1 }]")]
    [Slow]
    public void Topics_ThatOnlyARunKnows_AreUnconfirmed(string file, string old, string fresh) =>
        Assert.That(Read(Files.With(file, old, fresh)).Survival.Answer, Is.EqualTo(Answer.Conditional));

    [TestCase(Variables, "", "reckless: yes", ExpectedResult = "true")]
    [TestCase(Hosts, "", "reckless=True", ExpectedResult = "true")]
    [TestCase(BrokerDefaults, "", "reckless: true", ExpectedResult = "true")]
    [TestCase("roles/broker/vars/main.yml", "", "reckless: true", ExpectedResult = "true")]
    [TestCase("plays/group_vars/all.yml", "", "reckless: true", ExpectedResult = "true")]
    [TestCase("notes/group_vars/brokers.yml", "", "reckless: true\nkafka_heap: 1g", ExpectedResult = "false")]
    [TestCase(Site, "", "  vars: { reckless: true }", ExpectedResult = "true")]
    [TestCase(Site, "[keeper]", "[keeper]\n  vars: { reckless: true }", ExpectedResult = "false")]
    [TestCase(Site, "[broker,", "[{ role: broker, reckless: true },", ExpectedResult = "true")]
    [TestCase(BrokerTasks, "", "  vars: { reckless: true }", ExpectedResult = "true")]
    [Slow]
    public string? Variable_InAnyPlace_CountsIfAnsibleLoadsIt(string file, string old, string fresh)
    {
        var found = Read(Files.With(file, old, fresh));

        Assert.That(found.Unconfirmed, Is.Empty);
        return found.Setting("unclean.leader.election.enable");
    }

    [TestCase(BrokerTasks, "", "- set_fact: reckless=true")]
    [TestCase(BrokerTasks, "", "- command: cat /etc/mood\n  register: reckless")]
    [TestCase(BrokerTasks, "", "  when: false")]
    [TestCase(BrokerTasks, "src: server.properties.j2", "src: other.j2")]
    [TestCase("roles/other/defaults/main.yml", "", "reckless: true")]
    [TestCase("inventories/live/group_vars/all/vault.yml", "", "$ANSIBLE_VAULT;1.1;AES256\n3132")]
    [TestCase(Site, "", "  vars_files: [missing.yml]")]
    [TestCase(Site, "", $"- hosts: brokers\n  vars: {{ reckless: true }}\n{Plays}")]
    [TestCase(Variables, "", "reckless: '{{ reckless }}'")]
    [TestCase("deploy.sh", "", "ansible-playbook -i inventories/live/hosts.ini plays/site.yml -e reckless=true")]
    [Slow]
    public void Variable_ThatARunMayGetInAnotherWay_IsUnconfirmed(string file, string old, string fresh) =>
        Assert.That(Read(Files.With(file, old, fresh)).Unconfirmed, Has.Some.Contains("unclean").Or.Some.Contains("reckless"));

    [TestCase("number=2 ", "number=1 ", "b1.example.test, b2.example.test have the same id")]
    [TestCase("number=12", "number=11", "z1.example.test, z2.example.test have the same id")]
    [TestCase(" hall='east'", "", "broker.rack")]
    [TestCase("hall='east'", "hall='east", "hosts.ini:7 was not read")]
    [TestCase("number=2 ", "number=2\u00A0", "hosts.ini:7 was not read")]
    [TestCase("kafka_version=", "kafka_version: ", "hosts.ini:10 was not read")]
    [TestCase("", "tuning={'a': 1,\u00A0'min.insync.replicas': 1}", Minimum)]
    [Slow]
    public void Inventory_WithAMistake_IsUnconfirmed(string old, string fresh, string text) =>
        Assert.That(Read(Files.With(Hosts, old, fresh)).Unconfirmed, Has.Some.Contains(text));

    [Test]
    public void Rack_OfAHost_MovesItsBroker() =>
        Assert.That(Read(Files.With(Hosts, "hall='east'", "hall=north")).Zones, Has.One.EqualTo("north: zookeeper 1, kafka 2"));

    [TestCase("inventory_hostname in groups.kafka_controller", 3)]
    [TestCase("number < 2", 1)]
    public void Voters_OfKRaft_AreThoseOfTheTemplate(string votes, int expected)
    {
        var found = Imported.OfFolder(
            new() { SameSite = ["none"], Topics = ["orders:6:3:2"] },
            ("hosts", $"[kafka_controller]\nm[1:{expected}]\n[kafka_broker]\nm1 number=1 at=a\nm2 number=2 at=b\nm3 number=3 at=c\n"),
            ("roles/bus/templates/server.properties.j2", $$$"""
                node.id={{ number }}
                process.roles=broker{{ ',controller' if {{{votes}}} else '' }}
                controller.quorum.voters={% for voter in groups.kafka_controller -%}
                  {{ hostvars[voter].number }}@{{ voter }}:9093{{ '' if loop.last else ',' }}
                {%- endfor %}

                broker.rack={{ at }}
                min.insync.replicas=2
                offsets.topic.replication.factor=3
                unclean.leader.election.enable=false
                """));

        Assert.That(found.Unconfirmed, Is.Empty);
        var voters = found.Topology.Nodes.Count(node => node.Role == NodeRole.Combined);
        Assert.That((found.Topology.Nodes.Count, voters), Is.EqualTo((3, expected)));
    }

    [Test]
    public void Rack_InAVariableThatConfluentsPlaybooksLack_IsNoRack() =>
        Assert.That(OfConfluent("broker_rack=r").Topology.Kafka!.Racks, Is.False);

    [Test]
    public void Overrides_OfSystemdInConfluentsPlaybooks_DecideNothing() =>
        Assert.That(OfConfluent("""kafka_broker_service_overrides="{'LimitNOFILE': 9000}" """).Unconfirmed, Is.Empty);

    [Test]
    public void Variable_QuotedWithItsName_IsRead() => Assert.That(
        OfConfluent("""'kafka_broker_custom_properties={"log.dirs": "/dev/shm/bus"}'""").Result.Text, Does.Contain("data-lost-at-restart"));

    private static Imported OfConfluent(string variables) => Imported.Of(
        Imported.ThreeSites,
        ("hosts.ini", $"[zookeeper]\nz[1:3]\n[kafka_broker]\nk[1:3] {variables}\n[all:vars]\nconfluent_package_version=7.5.3"));

    private static Imported Read((string, string)[] files) => Imported.OfFolder(new ImportAnswers { SameSite = ["none"] }, files);

    private static string TopicsOf(Imported found) => string.Join(' ', found.Topology.Topics
        .Select(topic => $"{topic.Name}:{topic.Partitions}:{topic.Replication}:{topic.MinInsyncReplicas}"));
}

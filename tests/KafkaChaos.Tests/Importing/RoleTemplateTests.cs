using KafkaChaos.Model;
using KafkaChaos.Runs;
using NUnit.Framework;
using static KafkaChaos.Tests.Importing.Imported;

namespace KafkaChaos.Tests.Importing;

/// <summary>A team's own templates decide which of an inventory's variables reach Kafka and ZooKeeper.</summary>
internal sealed class RoleTemplateTests
{
    private const string Minimum = "min.insync.replicas";
    private const string OwnMinimum = "min.insync.replicas={{ kafka_min_insync_replicas }}";
    private const string Servers = "{% for host in groups['zookeeper'] %}\nserver.{{ loop.index }}={{ host }}:2888:3888";

    [TestCase(OwnMinimum, ExpectedResult = "2")]
    [TestCase("min.insync.replicas = {{ floor }}", ExpectedResult = "3")]
    [TestCase("min.insync.replicas=1", ExpectedResult = "1")]
    [TestCase("", ExpectedResult = null)]
    [TestCase("# " + OwnMinimum, ExpectedResult = null)]
    [TestCase("{#\n" + OwnMinimum + "\n#}", ExpectedResult = null)]
    [TestCase("{% for key in more %}\n{{ key }}={{ more[key] }}\n{% endfor %}", ExpectedResult = null)]
    [TestCase("{% include 'more.j2' %}", ExpectedResult = null)]
    public string? Setting_OfABroker_IsWhatItsTemplateWrites(string line) => Cluster(line).Setting(Minimum);

    [TestCase(OwnMinimum + "\n{% if lax %}\nmin.insync.replicas=1\n{% endif %}", "1")]
    [TestCase(OwnMinimum + "\n{% if not lax %}\nmin.insync.replicas=1\n{% endif %}", "2")]
    [TestCase(OwnMinimum + "\n{% if tight | bool %}min.insync.replicas=3{% else %}min.insync.replicas=1{% endif %}", "1")]
    [TestCase("{% if floor is defined %}\nmin.insync.replicas={{ floor }}\n{% elif other %}\n" + OwnMinimum + "\n{% endif %}", "3")]
    [TestCase(OwnMinimum + "\n{% if other %}\nmin.insync.replicas=2\n{% endif %}", "2")]
    [TestCase(OwnMinimum + "\n{% for key, value in lower.items() %}\n{{ key }}={{ value }}\n{% endfor %}", "1")]
    [TestCase(OwnMinimum + "\n{% for key in harmless | sort %}\n{{ key }} = {{ harmless[key] }}\n{% endfor %}", "2")]
    [TestCase(OwnMinimum + "\n{% for name in names %}\nlistener.name.{{ name }}.ssl.protocol=TLS\n{% endfor %}", "2")]
    [TestCase(OwnMinimum + "\n{% if tight %}\nmin.insync.replicas={{ floor }}\n{% endif %}", "3", Description = "A text is true.")]
    [TestCase("{% set floor = 1 %}\nmin.insync.replicas={{ floor }}", "1")]
    [TestCase(OwnMinimum + "\nlisteners={% for one in all -%}\n{{ one }},{% endfor %}", "2")]
    [TestCase("{% include 'more.j2' %}\n\n" + OwnMinimum, "2")]
    public void Setting_WhereTheInventoryTellsWhichLineIsLast_IsThatLines(string lines, string expected) =>
        Assert.That(Cluster(lines).Setting(Minimum), Is.EqualTo(expected));

    [TestCase(OwnMinimum + "\n{% if other %}\nmin.insync.replicas={{ floor - 2 }}\n{% endif %}")]
    [TestCase(OwnMinimum + "\n{% if other %}min.insync.replicas={{ elsewhere }}{% endif %}")]
    [TestCase(OwnMinimum + "\n{% for key in more %}\n{{ key }}={{ more[key] }}\n{% endfor %}")]
    [TestCase(OwnMinimum + "\n{% include 'more.j2' %}")]
    [TestCase(OwnMinimum + "\n{{ further_lines }}")]
    [TestCase("{% if other %}\nmin.insync.replicas=2\n{% endif %}")]
    [TestCase("{% if other %}\n" + OwnMinimum + "\n{% endif %}")]
    [TestCase("min.insync.replicas={% if other %}1{% else %}2{% endif %}")]
    [TestCase("min.insync.replicas={{ [kafka_min_insync_replicas, other] | min }}")]
    [TestCase("{% if other %}{% set floor = 1 %}{% endif %}\nmin.insync.replicas={{ floor }}")]
    [TestCase("min.insync.replicas={{ ansible_processor_count | default(2) }}")]
    [TestCase("min.insync.replicas={{ lookup('env', 'FLOOR') | default(2) }}")]
    [TestCase("min.insync.replicas={{ floor | own_filter }}")]
    [TestCase("min.insync.replicas={{ floor | }}")]
    [TestCase("{% set all = [2] %}{% if other %}{{ all.append(1) }}{% endif %}\nmin.insync.replicas={{ all | min }}")]
    [TestCase("{% set all = {'n': 2} %}{% set _ = all.update({'n': 1}) %}\nmin.insync.replicas={{ all.n }}")]
    [TestCase("listeners=A://:1{% if other %}\\{% endif %}\n\n" + OwnMinimum)]
    [TestCase("{% include 'more.j2' %}\n" + OwnMinimum, Description = "The line may continue an included one.")]
    [TestCase("{% include 'server.properties.j2' %}")]
    [TestCase("{% filter lower %}\n" + OwnMinimum + "\n{% endfilter %}")]
    [TestCase("{% if lax %}\n" + OwnMinimum)]
    [TestCase("{% for a in range(999) %}{% for b in range(999) %}{% endfor %}{% endfor %}\n" + OwnMinimum)]
    [Slow]
    public void Setting_ThatTheTemplateMayWriteInAnotherWay_IsUnconfirmed(string lines)
    {
        var imported = Cluster(lines);

        Assert.That(imported.Topology.UnknownValues.HasAny(Deciding.Minimum));
        Assert.That(imported.Unconfirmed, Has.Some.Match($"server.properties.j2.*{Minimum}"));
    }

    [Test]
    public void Rack_ThatTheTemplateMayLeaveOut_IsUnconfirmed() => Assert.That(
        Cluster(OwnMinimum + "\n{% if other %}\nbroker.rack={{ zone }}\n{% endif %}").Topology.UnknownValues,
        Is.EqualTo(Cluster(OwnMinimum).Topology.UnknownValues | Deciding.Racks));

    [Test]
    public void Import_TemplatesStateAllThatDecides_NeedsNoConfirmation()
    {
        var imported = Cluster($"{OwnMinimum}\nbroker.rack={{{{ zone }}}}");

        Assert.That(imported.Unconfirmed, Is.Empty);
        Assert.That(imported.Topology.ZooKeeper!.Settings, Does.ContainKey("tickTime").WithValue("1500"));
        Assert.That(imported.Topology.Kafka!.Racks, Is.True);
    }

    [Test]
    public void Voters_WithTheVariableBehindTheRack_AreInThoseZones()
    {
        var imported = OfFolder(
            OnlySites with { Zones = [], Topics = ["orders:6:3:2"] },
            ("hosts", "[zookeeper]\nz1 hall=a\nz2 hall=a\nz3 hall=b\n[kafka]\nk1 hall=a\nk2 hall=b\nk3 hall=c"),
            ("roles/kafka/templates/server.properties.j2", "log.dirs=/data\nbroker.rack={{ hall }}"));

        Assert.That(imported.Topology.Members.Select(voter => voter.Zone), Is.EqualTo(["a", "a", "b"]));
    }

    [Test]
    public void Refusal_OfAnUnknownZone_AllowsAllZonesButSuggestsNoneOfTheAnswer()
    {
        var refusal = Assert.Throws<ScenarioException>(() => OfFolder(
            new() { SameSite = ["hall1,hall3"] },
            ("hosts", "[kafka]\nk1 zone=hall1\nk2 zone=hall2\n[zookeeper]\nz1 zone=hall1")));

        Assert.That(refusal.Message, Does.Contain("did you mean hall2?; allowed: hall1, hall2, none"));
    }

    [Test]
    public void NextStep_ForTheSites_NamesTheClustersOwnZones()
    {
        var imported = OfFolder(
            new() { Topics = ["orders:6:3:2"] },
            ("hosts", """
                [kafka]
                k1 rack=hall1
                k2 rack=hall2
                k3 rack=annex
                [zookeeper]
                k1
                k2
                k3
                [kafka:vars]
                kafka_min_insync_replicas=2
                kafka_offsets_topic_replication_factor=3
                kafka_unclean_leader_election_enable=false
                """));

        Assert.That(imported.Brief, Has.One.EndsWith("--same-site hall1,hall2 or --same-site none"));
    }

    [Test]
    public void Import_TemplateLeavesTheMinimumOut_IsUnconfirmed() =>
        Assert.That(Cluster("").Unconfirmed, Has.Some.Contains(Minimum));

    [TestCase("z3")]
    [TestCase("{{ hostvars.z3.ansible_default_ipv4.address }}")]
    public void Import_TemplateNamesOneZooKeeper_IsUnconfirmed(string host) =>
        Assert.That(Cluster($"{OwnMinimum}\nzookeeper.connect={host}:2181").Unconfirmed, Has.Some.Contains("only one ZooKeeper"));

    [TestCase("{% if host == 'z2' %}:observer{% endif %}\n", ExpectedResult = 2)]
    [TestCase("{{ ':observer' if loop.last else '' }}", ExpectedResult = 2)]
    [TestCase("{% if hostvars[host].zk_observer | default(false) %}:observer{% endif %}\n", ExpectedResult = 3)]
    public int Voters_TemplateChoosesObservers_AreTheOthers(string suffix)
    {
        var imported = Cluster(OwnMinimum, Servers + suffix);

        Assert.That(imported.Unconfirmed, Is.Empty);
        return imported.Topology.Voters.Count();
    }

    [TestCase("{% if other %}:observer{% endif %}\n", "observer")]
    [TestCase("{{ ':observer' if hostvars[host].ansible_memtotal_mb < 9 else '' }}", "observer")]
    [TestCase("{% if lax is defined %}:observer{% endif %}", "don't fit", Description = "Ansible drops the line break.")]
    public void Voters_WhoseServerLinesAreOpenOrWrong_AreUnconfirmed(string suffix, string text) =>
        Assert.That(Cluster(OwnMinimum, Servers + suffix).Unconfirmed, Has.Some.Contains(text));

    private static Imported Cluster(string kafka, string servers = Servers) => OfFolder(
        OnlySites with { Topics = ["orders:6:3"] },
        ("inventories/prod/hosts", """
            [zookeeper]
            z1 zone=a
            z2 zone=b
            z3 zone=c
            [kafka]
            k1 zone=a broker_id=1
            k2 zone=b broker_id=2
            k3 zone=c broker_id=3
            [kafka:vars]
            kafka_min_insync_replicas=2
            floor=3
            lax=true
            tight=false
            """),
        ("inventories/prod/group_vars/kafka.yml", kafka.Contains("lower", StringComparison.Ordinal)
            ? "lower: { min.insync.replicas: 1 }"
            : "harmless: { num.io.threads: 4 }"),
        ("roles/kafka/templates/server.properties.j2", $$$"""
            broker.id={{ broker_id }}
            offsets.topic.replication.factor=3
            unclean.leader.election.enable=false
            {{{kafka}}}
            """),
        ("roles/zookeeper/templates/zoo.cfg.j2", $"tickTime=1500\ndataDir=/data\n{servers}\n{{% endfor %}}"));
}

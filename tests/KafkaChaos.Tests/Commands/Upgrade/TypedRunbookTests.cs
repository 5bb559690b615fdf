using KafkaChaos.Model;
using KafkaChaos.Tests.Importing;
using KafkaChaos.Tool;
using NUnit.Framework;

namespace KafkaChaos.Tests.Commands;

/// <summary>A runbook can be typed as it stands, with the team's own hosts and services.</summary>
internal sealed class TypedRunbookTests
{
    private const string Handler = "- { name: bounce, service: { name: '{{ unit }}', state: restarted } }";

    private const string Compose = """
        services:
          east:
            image: apache/kafka:3.9.2
            environment:
              KAFKA_NODE_ID: 7
              KAFKA_PROCESS_ROLES: broker,controller
              KAFKA_CONTROLLER_QUORUM_VOTERS: 7@east:9093
              KAFKA_LISTENERS: PLAINTEXT://east:9092,CONTROLLER://east:9093
        """;

    private const string StatefulSet = """
        apiVersion: apps/v1
        kind: StatefulSet
        metadata: { name: bus, namespace: shop }
        spec:
          replicas: 2
          serviceName: bus
          template:
            spec:
              containers:
                - name: kafka
                  image: apache/kafka:3.9.2
                  env:
                    - { name: KAFKA_PROCESS_ROLES, value: "broker,controller" }
                    - { name: KAFKA_LISTENERS, value: "PLAINTEXT://:9092,CONTROLLER://:9093" }
                    - { name: KAFKA_CONTROLLER_QUORUM_VOTERS, value: "5@bus-0.bus:9093,6@bus-1.bus:9093" }
        """;

    [Test]
    public void Runbook_OfAnAnsibleRole_HasItsUnitFileAndPlaybook_AndNoVariable()
    {
        var printed = Print(Ansible(Handler), "3.9.2");

        Assert.That(printed, Does.Contain("sudo systemctl stop bus\n").And.Contain("sudo systemctl start bus\n"));
        Assert.That(printed, Does.Contain("ansible-playbook -i hosts.ini 'my site.yml' --limit k2.shop.test\n"));
        Assert.That(printed, Does.Contain("grep -qxF -- '/etc/my kafka/server.properties' "));
        Assert.That(printed, Does.Match("k2 +12 +k2.shop.test"));
        Assert.That(Placeholder.VariablesIn(printed), Is.Empty);
        Assert.That(printed, Does.Match(@"inter.broker.protocol.version=\S+\s+Make this edit in your own template"));
    }

    [TestCase("- { name: other, service: { name: firewalld, state: restarted } }", null)]
    [TestCase("- { name: bounce, service: { name: kafka-exporter, state: restarted } }", null)]
    [TestCase("- { name: bounce, service: { name: '{{ ansible_facts.unit }}', state: restarted } }", null)]
    [TestCase("- { name: other, systemd: name=kafka.service state=restarted }", "kafka")]
    [TestCase("- { name: other, listen: bounce, service: { name: 'a;b' } }\n- { service: { name: kafka-ui } }", "'a;b'")]
    public void Unit_OfARole_IsTheNodesOwnOrAVariable(string handlers, string? unit) =>
        Assert.That(Print(Ansible(handlers), "3.9.2"), Does.Contain($"systemctl stop {unit ?? "\"${UNIT:?}\""}\n"));

    [Test]
    public void Runbook_OfAnInventoryWithoutTemplates_HasItsHosts()
    {
        const string Hosts = "[kafka]\nk1 ansible_host=192.0.2.1\nk2 ansible_host=192.0.2.2\n[zookeeper]\nz1.shop.test\n";
        var imported = Imported.Of(Imported.ThreeSites with { Version = "3.6.0", Topics = ["a:1:2:1"] }, ("hosts.ini", Hosts));

        Assert.That(
            imported.Topology.Nodes.Select(node => node.Address.Host),
            Is.EquivalentTo(["192.0.2.1", "192.0.2.2", "z1.shop.test"]));
    }

    [TestCase(Compose, "docker compose -f cluster.yml stop --timeout 300 east\n")]
    [TestCase(Compose, "docker compose -f cluster.yml up --detach --no-deps east\n")]
    [TestCase(StatefulSet, "kubectl --namespace shop delete pod bus-1\n")]
    [TestCase(StatefulSet, "kubectl --namespace shop patch statefulset bus --patch ")]
    [TestCase(StatefulSet, "--bootstrap-server bus-0.bus:9092,bus-1.bus:9092 ")]
    [TestCase(StatefulSet, "# 6 Voter\n")]
    public void Runbook_OfContainers_HasTheirOwnCommands(string file, string command)
    {
        var imported = Imported.Of(Imported.ThreeSites with { Topics = ["a:1:1:1"] }, ("cluster.yml", file));

        Assert.That(Print(imported, "4.3.1"), Does.Contain(command).And.Not.Contain("systemctl"));
    }

    [TestCase(false, "zookeeper-shell.sh", "Connecting to z1\n{\"version\":2,\"brokerid\":12,\"kraftControllerEpoch\":-1}")]
    [TestCase(true, "kafka-metadata-quorum.sh", "LeaderId:     12\nLeaderEpoch:  3")]
    public async Task Restart_OfKafka_FindsTheController_AndEndsWithTheElection(bool isKRaft, string tool, string answer)
    {
        var plan = new TeamCluster { IsKRaft = isKRaft, Version = "3.6.0" }.Plan("3.9.2");
        var restarts = plan.Stages[0].Actions.OfType<Instruction.Restart>().ToList();
        var finder = PrintedEdits.Fill(restarts[0].Controller!.Lines.Single());

        var (_, output) = await Bash.TryAsync(AppContext.BaseDirectory, $"{tool}() {{ echo '{answer}'; }}\n{finder}");

        Assert.That(output.Trim(), Is.EqualTo("12"));
        Assert.That(plan.Stages[0].Actions[^1].Parts().Last().Lines.Single(), Does.Contain("--election-type preferred"));
    }

    [Test]
    public void Command_ThatRecurs_IsPrintedOnce_AndReferredToByItsStep()
    {
        var lines = Print(Ansible(Handler), "3.9.2").Split('\n', StringSplitOptions.TrimEntries).ToList();

        var first = lines.FindIndex(line => line.Contains("--under-replicated-partitions", StringComparison.Ordinal));
        Assert.That(lines, Has.One.Contains("--under-replicated-partitions").And.Some.EndsWith("in sync. See 1.1."));
        Assert.That(lines[first - 1], Does.StartWith("1.1 "));
    }

    [Test]
    public void Rehearsal_OfAnAnsibleRole_HasNoneOfItsCommands_AndItsPageHasVariables()
    {
        var rehearsal = UpgradeBatch.Of(Ansible(Handler).Layout, "3.9.2", UpgradePlatform.Kafka);

        var page = string.Join('\n', rehearsal.Runbook.Quote());
        Assert.That(page, Does.Contain("${K1_HOST:?}").And.Contain("${UNIT:?}").And.Not.Contain("shop.test"));
        Assert.That(rehearsal.Items[0].Read.Text, Does.Contain("get /controller").And.Not.Contain("ansible-playbook"));
    }

    private static string Print(Imported imported, string to) =>
        PrintedEdits.Print(UpgradePlan.Of("team", imported.Topology, to, UpgradePlatform.Kafka)).ReplaceLineEndings("\n");

    private static Imported Ansible(string handlers) => Imported.OfFolder(
        Imported.ThreeSites with { Version = "3.6.0", ZooKeeperVersion = "3.8.6", Topics = ["a:1:2:1"] },
        ("hosts.ini", "[kafka]\nk1.shop.test id=11\nk2.shop.test id=12\n[zookeeper]\nz1.shop.test\n"),
        ("my site.yml", "- { hosts: kafka, roles: [kafka] }"),
        ("roles/kafka/defaults/main.yml", "unit: bus"),
        ("roles/kafka/handlers/main.yml", handlers),
        ("roles/kafka/tasks/main.yml",
            "- { template: { src: server.properties.j2, dest: /etc/my kafka/server.properties }, notify: bounce }"),
        ("roles/kafka/templates/server.properties.j2",
            "broker.id={{ id }}\nlisteners=PLAINTEXT://{{ inventory_hostname }}:9092\nzookeeper.connect=z1.shop.test:2181\n"));
}

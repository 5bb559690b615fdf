using KafkaChaos.Model;
using KafkaChaos.Planning;
using NUnit.Framework;
using static KafkaChaos.Tests.Importing.Imported;
using static KafkaChaos.Tests.Importing.TeamFiles;

namespace KafkaChaos.Tests.Importing;

/// <summary>An unsafe value keeps a plan from passing wherever it stands, and a harmless one doesn't.</summary>
public sealed class PlantedValueTests
{
    private static readonly (string Name, string Unsafe, string? Harmless)[] Values =
    [
        (Unclean, "true", "false"), ("unclean.leader.election", "yes", "no"), ("min.insync.replicas", "3", null),
        ("min.isr", "3", null),
        (Offsets, "1", "3"), ("default.replication.factor", "2", null),
        ("transaction.state.log.replication.factor", "1", "3"),
        ("replication.factor", "1", "3"), ("broker.rack", "b", null), ("broker.rack", "same", null),
        ("producer.acks", "1", "all"),
        ("controller.quorum.voters", "1@node1:9093", null), ("broker.count", "2", "3"), ("zookeeper.replicas", "1", null),
        ("kafka.version", "2.4.1", null),
    ];

    private static readonly Func<string[], string>[] Spellings =
    [
        words => string.Join('.', words),
        words => string.Join('-', words),
        words => string.Join('_', words),
        words => string.Join('_', words).ToUpperInvariant(),
        words => words[0] + string.Concat(words.Skip(1).Select(word => char.ToUpperInvariant(word[0]) + word[1..])),
    ];

    private static readonly string[] Prefixes = ["", "kafka.", "kafka.cfg.", "shop."];

    private static readonly string[] InYaml =
    [
        "x-tuning:\n  vars:\n    NAME: VALUE",
        "x-tuning: { vars: { more: { \"NAME\": \"VALUE\" } } }",
        "x-tuning:\n  vars:\n    env:\n      - { name: NAME, value: 'VALUE' }",
        "x-tuning:\n  vars:\n    env:\n      - NAME=VALUE",
        "x-tuning:\n  vars:\n    text: |\n      a=b\n      NAME = VALUE",
        "x-tuning:\n  vars:\n    args: [start, --NAME, 'VALUE']",
    ];

    private static readonly (string File, string Text)[] Beside =
    [
        ("start.sh", "#!/bin/sh\necho \"NAME=VALUE\" >> CLUSTER"),
        ("roles/server.properties.j2", "NAME={{ chosen | default('VALUE') }}\ninclude=CLUSTER"),
        ("more.json", "{ \"tuning\": { \"NAME\": \"VALUE\" }, \"for\": \"CLUSTER\" }"),
        ("more.conf", "tuning {\n  NAME = \"VALUE\"\n}\ninclude \"CLUSTER\""),
    ];

    internal static Dictionary<string, (string Name, string Text)[]> Sound { get; } = new()
    {
        ["compose"] = [Compose("image: 'apache/kafka:3.9.2'")],
        ["Strimzi"] = [Strimzi()],
        ["Bitnami"] = [("values.yaml", "controller: { replicaCount: 3 }\nbrokerRackAssignment: aws-az")],
        ["old Bitnami"] =
            [("values.yaml", "replicaCount: 3\nzookeeper: { replicaCount: 3 }\noffsetsTopicReplicationFactor: 3\n"
            + "transactionStateLogReplicationFactor: 3")],
        ["Confluent's chart"] = [("values.yaml", "cp-kafka: { brokers: 3, imageTag: 7.4.3 }")],
        ["inventory"] = [("hosts.ini",
            "[kafka_controller]\nm[1:3]\n[kafka_broker]\n" + ForEachNode((id, zone) => $"m{id} rack={zone}\n"))],
        ["YAML inventory"] =
            [("hosts.yml", "kafka_controller: { hosts: { 'm[1:3]': } }\nkafka_broker: { hosts: { 'm[1:3]': } }")],
        ["properties"] =
            FileForEachNode((id, zone) => ($"n{id}.properties", $"{CombinedProperties(id)}broker.rack={zone}")),
        ["described topics"] =
        [
            ("topics.txt", "Topic: orders PartitionCount: 1 ReplicationFactor: 3 Configs: min.insync.replicas=2\nTopic: orders Partition: 0 Leader: 1 Replicas: 1,2,3"),
            Compose("image: 'apache/kafka:3.9.2'"),
        ],
        ["Confluent's operator"] = [("kafka.yaml", """
            { apiVersion: platform.confluent.io/v1beta1, kind: Zookeeper, metadata: { name: keeper }, spec: { replicas: 3 } }
            ---
            apiVersion: platform.confluent.io/v1beta1
            kind: Kafka
            spec: { replicas: 3, configOverrides: { server: [min.insync.replicas=1] } }
            """)],
        ["StatefulSet"] = [("kafka.yaml", """
            apiVersion: apps/v1
            kind: StatefulSet
            metadata: { name: kafka }
            spec:
              replicas: 3
              volumeClaimTemplates: [{ metadata: { name: data } }]
              template: { spec: { containers: [{ image: "apache/kafka:3.9.2", volumeMounts: [{ name: data, mountPath: /tmp }], env: [
                { name: KAFKA_PROCESS_ROLES, value: "broker,controller" },
                { name: KAFKA_CONTROLLER_QUORUM_VOTERS, value: "0@kafka-0:9093,1@kafka-1:9093,2@kafka-2:9093" }] }] } }
            """)],
        ["MSK by Terraform"] = [("main.tf", $$"""
            resource "aws_msk_configuration" "own" { server_properties = "{{Unclean}}=false" }
            resource "aws_msk_cluster" "shop" {
              number_of_broker_nodes = 3
              configuration_info { arn = aws_msk_configuration.own.arn }
            }
            """)],
        ["MSK by CloudFormation"] = [("msk.yaml", $$"""
            Resources:
              Own: { Type: "AWS::MSK::Configuration", Properties: { ServerProperties: {{Unclean}}=false } }
              Shop: { Type: "AWS::MSK::Cluster", Properties: { NumberOfBrokerNodes: 3, ConfigurationInfo: { Arn: !Ref Own } } }
            """)],
    };

    private static IEnumerable<string> Formats => Sound.Keys;

    [TestCaseSource(nameof(Formats))]
    public void Plan_NothingPlanted_Passes(string format)
    {
        var found = OfFolder(ThreeSites, Sound[format]);

        Assert.That(found.Unconfirmed, Is.Empty);
        Assert.That(found.Survival.Answer, Is.EqualTo(Answer.Yes));
    }

    [Seeded(20261229)]
    [Slow]
    public void Plan_UnsafeValueWhereNoReaderLooks_NeverPassesAndNamesTheLine(int seed) =>
        ForPlanted(seed, [.. Values.Select(value => (value.Name, value.Unsafe))], (found, place, story) =>
        {
            // The topic has a replication of its own, so the brokers' default can't harm it.
            var isHarmless = found.Topology.UnconfirmedValues == Deciding.Replication;
            Assert.That(found.Survival.Answer == Answer.Yes && !isHarmless, Is.False, story);
            var overruled = found.Result.Contradictions.Select(contradiction => contradiction.Text);
            Assert.That(found.Unconfirmed.Concat(overruled), Has.Some.Contains(place), story);
        });

    [Seeded(20261229)]
    [Slow]
    public void Plan_HarmlessValueWhereNoReaderLooks_NeedsNoConfirmation(int seed) => ForPlanted(
        seed,
        [.. Values.Where(value => value.Harmless is not null).Select(value => (value.Name, value.Harmless!))],
        (found, _, story) => Assert.That(found.Unconfirmed, Is.Empty, story));

    private static void ForPlanted(
        int seed, (string Name, string Value)[] values, Action<Imported, string, string> check)
    {
        var random = new Random(seed);
        using var all = Assert.EnterMultipleScope();
        for (var round = 0; round < RandomCases.Of(240 * values.Length); round++)
        {
            var (format, files) = Sound.ElementAt(round % Sound.Count);
            var (setting, value) = Any(values);
            var name = Any(Spellings)((Any(Prefixes) + setting).Split('.'));
            var (file, template) = random.Next(3) == 0
                ? Any(Beside)
                : (files[0].Name, $"{files[0].Text}\n{Inside(files[0].Name)}");
            var line = template[..template.IndexOf("NAME", StringComparison.Ordinal)].Count(letter => letter == '\n') + 1;
            var text = template.Replace("NAME", name, StringComparison.Ordinal)
                .Replace("VALUE", value, StringComparison.Ordinal)
                .Replace("CLUSTER", files[^1].Name, StringComparison.Ordinal);

            var found = OfFolder(ThreeSites, [.. files.Where(other => other.Name != file), (file, text)]);

            check(found, $"{file}:{line}", $"seed {seed}, {format}, {file}: {text.Split('\n')[line - 1]}");
        }

        T Any<T>(T[] choices) => choices[random.Next(choices.Length)];

        string Inside(string file) => Path.GetExtension(file) switch
        {
            ".yaml" or ".yml" => Any(InYaml),
            ".ini" => "[later:vars]\nNAME=VALUE",
            ".tf" => "locals {\n  tuning = { \"NAME\" = \"VALUE\" }\n}",
            _ => "start.options=--override NAME=VALUE",
        };
    }
}

using KafkaChaos.Extensions.Monitoring;
using NUnit.Framework;

namespace KafkaChaos.Tests.Alerts;

public sealed class AlertOutlookTests
{
    private static readonly string[] Names =
    [
        "up", "kafka_server_replicamanager_underreplicatedpartitions", "kafka_controller_kafkacontroller_activecontrollercount", "kafka_controller_kafkacontroller_offlinepartitionscount",
        "kafka_server_replicamanager_isrshrinks_total", "kafka_consumergroup_lag", "zookeeper_quorumsize",
    ];

    [TestCase("up == 0", nameof(AlertChance.CanFire), null)]
    [TestCase("kafka_controller_active_controller_count == 0", nameof(AlertChance.NeverFires), "Nothing makes kafka_controller_active_controller_count. Did you mean kafka_controller_kafkacontroller_activecontrollercount?")]
    [TestCase("sum(kafka_controller_KafkaController_OfflinePartitionsCount) > 0", nameof(AlertChance.NeverFires), "Nothing makes kafka_controller_KafkaController_OfflinePartitionsCount. Did you mean kafka_controller_kafkacontroller_offlinepartitionscount?")]
    [TestCase("kafka_server_replicamanager_isrshrinkspersec > 0", nameof(AlertChance.NeverFires), "Nothing makes kafka_server_replicamanager_isrshrinkspersec. Did you mean kafka_server_replicamanager_isrshrinks_total?")]
    [TestCase("kafka_underreplicatedpartitions > 0", nameof(AlertChance.NeverFires), "Nothing makes kafka_underreplicatedpartitions. Did you mean kafka_server_replicamanager_underreplicatedpartitions?")]
    [TestCase("up{job=\"prod/kafka\"} == 0", nameof(AlertChance.NeverFires), "up exists, but not with job=\"prod/kafka\". If your cluster has such labels, add --label job=prod/kafka.")]
    [TestCase("kubelet_volume_stats_available_bytes{claim=~\"data.*\"} < 5e9", nameof(AlertChance.NotJudged), "This run has no series kubelet_volume_stats_available_bytes.")]
    [TestCase("absent(container_last_seen{container=\"kafka\"})", nameof(AlertChance.NotJudged), "This run has no series container_last_seen.")]
    [TestCase("absent(kafka_controller_active_controller_count)", nameof(AlertChance.AlwaysFires), "Nothing makes kafka_controller_active_controller_count. Did you mean kafka_controller_kafkacontroller_activecontrollercount?")]
    [TestCase("(up == 0) or (kube_pod_ready == 0)", nameof(AlertChance.CanFire), null)]
    [TestCase("kafka:lag > 5", nameof(AlertChance.CanFire), null)]
    [TestCase("kafka:gone > 5", nameof(AlertChance.NeverFires), "Nothing makes kafka_gone_entirely.")]
    public void TellsWhatAnAlertCanDo(string expression, string chance, string? reason)
    {
        AlertRule[] rules = [Rule("Tried", expression), Rule("kafka:lag", "kafka:lag:raw", isAlert: false), Rule("kafka:lag:raw", "kafka_consumergroup_lag", isAlert: false), Rule("kafka:gone", "kafka_gone_entirely", isAlert: false)];
        var outlook = new AlertOutlooks([new RuleGroup("rules", null, rules, null!)], Names, selector => Names.Contains(selector.Name) && selector.Labels.Count == 0).All.Single();
        Assert.That((outlook.Chance.ToString(), outlook.Reason), Is.EqualTo((chance, reason)));
    }

    [TestCase("""state{state!="CONNECTED"} == 1""", "state{}")]
    [TestCase("""state{zone=~"a|b",state!~"OK.*",job="kafka"} == 1""", """state{zone=~"a|b",job="kafka"}""")]
    [TestCase("""up{job="kafka"} == 0""", """up{job="kafka"}""")]
    public void AStateThatARunNeverHadMayComeStill(string expression, string needed) =>
        Assert.That(Rule("Tried", expression).Selectors.Single().Needed, Is.EqualTo(needed));

    [Test]
    public void ARecordThatIsBuiltFromItselfEnds() =>
        Assert.That(new AlertOutlooks([new RuleGroup("rules", null, [Rule("Tried", "kafka:loop > 0"), Rule("kafka:loop", "kafka:loop + 1", isAlert: false)], null!)], Names, _ => false).All.Single().Chance, Is.EqualTo(AlertChance.NeverFires));

    private static AlertRule Rule(string name, string expression, bool isAlert = true) => new(name, isAlert, expression, TimeSpan.Zero, default);
}

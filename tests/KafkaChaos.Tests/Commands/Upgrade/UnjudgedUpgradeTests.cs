using KafkaChaos.Tests.Importing;
using KafkaChaos.Tool;
using NUnit.Framework;

namespace KafkaChaos.Tests.Commands;

/// <summary>"Ready" covers the rules between settings, and says what stands between the files and the jars.</summary>
internal sealed class UnjudgedUpgradeTests
{
    private const string OnControllerListener = "inter.broker.listener.name=VOTES";

    [Test]
    public void Controllers_WithTheirOwnListenerBetweenBrokers_AreInTheWayOfKafka4()
    {
        var plan = new TeamCluster { IsKRaft = true, OfControllers = [OnControllerListener] }.Plan();

        var obstacle = plan.Obstacles.Single(UpgradeReadinessTests.Decides);
        Assert.That(plan.Readiness, Is.EqualTo(UpgradeReadiness.NotReady));
        Assert.That(obstacle.Place, Does.Contain("vote-east.properties:1"));
        Assert.That(obstacle.Do, Does.Contain("inter.broker.listener.name"));
    }

    [TestCase("3.6.0", "3.9.2", OnControllerListener)]
    [TestCase("3.9.2", "4.3.1", "inter.broker.listener.name=PLAINTEXT")]
    public void Controllers_ThatTheNewReleaseTakes_AreReady(string from, string to, string line) => Assert.That(
        new TeamCluster { Version = from, IsKRaft = true, OfControllers = [line] }.Plan(to).Readiness,
        Is.EqualTo(UpgradeReadiness.Ready));

    [Test]
    public void Number_ThatOnlyTheNewReleaseHoldsAgainstAnother_IsInTheWay()
    {
        var plan = new TeamCluster("group.consumer.session.timeout.ms=10000") { Version = "2.8.2" }.Plan("3.9.2");

        Assert.That(plan.Readiness, Is.EqualTo(UpgradeReadiness.NotReady));
        Assert.That(plan.Obstacles[0].Do, Does.Contain("group.consumer.min.session.timeout.ms to 10000 or less"));
    }

    [TestCase("confluentinc/cp-zookeeper:5.5.0", "zookeeper:7.6.1", true)]
    [TestCase("bitnami/zookeeper:3.8.4", "zookeeper:3.9.4", true)]
    [TestCase("zookeeper:3.8.4", "zookeeper:3.9.4", false)]
    public void FirstLines_WithAVendorsImage_SayThatItWasNotJudged(string image, string to, bool isOfVendor)
    {
        var topology = Imported.Of(Imported.ThreeSites, ("compose.yaml", $$"""
            services:
              zookeeper:
                image: {{image}}
                environment: { ZOOKEEPER_CLIENT_PORT: 2181 }
                volumes: ["data:/var/lib/zookeeper/data", "log:/var/lib/zookeeper/log", "a:/bitnami", "b:/data", "c:/datalog"]
            """)).Topology;

        var answer = UpgradePlan.Of("team", topology, to, UpgradePlatform.Kafka).Answer;

        Assert.That(answer[0], isOfVendor ? Does.StartWith("Ready, as far as") : Does.StartWith("Ready: "));
        Assert.That(answer[1], isOfVendor ? Does.StartWith("Not judged").And.Contain(image) : Does.Not.Contain("judged"));
    }

    [Test]
    public void Strimzi_WithOldResources_HasTheirTwoStepsBeforeTheOperatorsThatNeedThem()
    {
        var plan = Strimzi("v1beta2", "4.0.0");

        var steps = string.Join('\n', plan.Stages.Select(stage => stage.Do));
        Assert.That(steps, Does.Match("(?s)^[^\n]*KafkaUser.*Strimzi 0.50.1.*crd-upgrade[^\n]*\nUpgrade the operator to Strimzi 1.0.1"));
        Assert.That(plan.Answer[0], Does.StartWith("Ready, as far as"));
        Assert.That(plan.Answer[1], Does.StartWith("Not judged").And.Contain("Strimzi"));
        Assert.That(UpgradeReadinessTests.TextOf(plan), Does.Contain("1.0.1 needs Kubernetes 1.30"));
    }

    [Test]
    public void Strimzi_WithConvertedResources_HasNeitherStep() =>
        Assert.That(Strimzi("v1", "4.1.1").Stages.Select(stage => stage.Do), Has.None.Match("KafkaUser|crd-upgrade"));

    [Test]
    public void Strimzi_ThatGoesDownByAPatch_SaysWhy() => Assert.That(
        Strimzi("v1beta2", "3.9.2").Stages.First(stage => stage.To == "3.9.1").Do, Does.Contain("doesn't know 3.9.2"));

    private static UpgradePlan Strimzi(string api, string version)
    {
        var topology = Imported.Of(Imported.ThreeSites, ("kafka.yaml", $$"""
            apiVersion: kafka.strimzi.io/{{api}}
            kind: Kafka
            metadata: { name: shop }
            spec:
              kafka: { version: {{version}}, replicas: 3 }
            ---
            apiVersion: kafka.strimzi.io/{{api}}
            kind: KafkaTopic
            metadata: { name: flags, labels: { strimzi.io/cluster: shop } }
            spec: { partitions: 3, replicas: 3 }
            """)).Topology;
        return UpgradePlan.Of("shop", topology, "4.3.1", UpgradePlatform.Strimzi);
    }
}

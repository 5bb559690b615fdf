using KafkaChaos.Clusters;
using NUnit.Framework;

namespace KafkaChaos.Tests.Clusters;

public sealed class ControlGroupSweepTests
{
    [TestCase("kafkachaos/zookeeper:3.9.4", true)]
    [TestCase("kafkachaos/base:bookworm", true)]
    [TestCase("zookeeper:3.9.4", true)]
    [TestCase("apache/kafka:3.9.2", true)]
    [TestCase("registry:5000/hub/zookeeper:3.9.4", true)]
    [TestCase("registry:5000/hub/apache/kafka:3.9.2", true)]
    [TestCase("127.0.0.1:5000/zookeeper:3.9.4", false)]
    [TestCase("stranger/zookeeper:3.9.4", false)]
    [TestCase("stranger/apache/kafka:3.9.2", false)]
    [TestCase("stranger/kafkachaos/agent:1", false)]
    [TestCase("registry:5000/hub/stranger/zookeeper:3.9.4", false)]
    [TestCase("registry:5000/exhibitor-zookeeper:3.9.4", false)]
    [TestCase("zookeeper:5000/busybox:1", false)]
    [TestCase("kafkachaos/kafkajs:2.2.4", false)]
    [TestCase("kafkachaos/kafka-python:2.0.2", false)]
    [TestCase("kafkachaos/prometheus:bookworm", false)]
    [TestCase("alpine:3", false)]
    [TestCase("<none>:<none>", false)]
    public void Candidates_AreOnlyOurImagesAndTheOfficialOnesOrTheirMirrors(string reference, bool known) =>
        Assert.That(EngineShell.Candidates([reference], null, "registry:5000/hub/").Any(), Is.EqualTo(known));

    [Test]
    public void Candidates_AmongNewerImages_BeginWithOurOwnAndTheRuns() => Assert.That(
        EngineShell.Candidates(["zookeeper:3", "kafkachaos/agent:old", AgentImage.Name], "sha256:team"),
        Is.EqualTo([AgentImage.Name, "kafkachaos/agent:old", "sha256:team", "zookeeper:3"]));

    [Test]
    public void ASliceIsStoppedBySystemdAndNotTakenFromIt()
    {
        Assert.That(ControlGroupSweep.Removal("0badcafe", ["/a/b", "/a"], systemd: true), Is.EqualTo("systemctl stop kafkachaos_0badcafe.slice; rmdir -- '/a/b' '/a' 2>/dev/null"));
        Assert.That(ControlGroupSweep.Removal("0badcafe", ["/a/b", "/a"], systemd: false), Is.EqualTo("rmdir -- '/a/b' '/a' 2>/dev/null"));
    }

    [Test]
    public void OnlyWhereSystemdHasToDoItTheContainerReachesBeyondTheControlGroups()
    {
        Assert.That(ControlGroupSweep.Parameters("image", "0badcafe", "true", systemd: false).HostConfig, Has.Property("CapAdd").EqualTo((string[])["DAC_OVERRIDE"]).And.Property("PidMode").Empty);
        Assert.That(ControlGroupSweep.Parameters("image", "0badcafe", "true", systemd: true).Entrypoint, Is.EqualTo((string[])["nsenter", "-t", "1", "-m", "sh", "-c"]));
    }
}

using KafkaChaos.Clusters;
using NUnit.Framework;

namespace KafkaChaos.Tests.Clusters;

/// <summary>The names are those that Podman 4.3 and Docker 20.10 report.</summary>
internal sealed class EngineSupportTests
{
    [TestCase("Podman Engine", "name=seccomp,profile=default", "Podman's socket")]
    [TestCase("Podman Engine", "name=rootless", "Podman's socket")]
    [TestCase("Engine", "name=rootless", "rootless Docker")]
    public void Engine_OnWhichRunsFail_IsNamed(string component, string option, string expected) =>
        Assert.That(EngineSupport.Obstacle([component], [option], "/var/lib/docker"), Does.Contain(expected));

    [Test]
    public void Docker_AsRootWithMappedUsers_IsAccepted() =>
        Assert.That(EngineSupport.Obstacle(["Engine", "containerd"], ["name=userns"], "/var/lib/docker"), Is.Null);

    [TestCase("/var/snap/docker/common/var-lib-docker", "name=apparmor", true)]
    [TestCase("/var/snap/docker/common/var-lib-docker", "name=apparmor,profile=default", true)]
    [TestCase("/var/snap/docker/common/var-lib-docker", "name=cgroupns", false)]
    [TestCase("/var/lib/docker", "name=apparmor", false)]
    public void Snap_UnderAppArmor_IsNamed(string dataFolder, string option, bool isRefused) =>
        Assert.That(EngineSupport.Obstacle(["Engine"], [option], dataFolder), isRefused ? Does.Contain("the snap") : Is.Null);
}

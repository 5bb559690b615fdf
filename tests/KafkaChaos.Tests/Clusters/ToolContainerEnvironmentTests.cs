using KafkaChaos.Clusters;
using NUnit.Framework;

namespace KafkaChaos.Tests.Clusters;

internal sealed class ToolContainerEnvironmentTests
{
    [TestCase("KAFKACHAOS_REMOTE_WRITE", true)]
    [TestCase("KAFKACHAOS_PUSHGATEWAY", true)]
    [TestCase("OTEL_EXPORTER_OTLP_ENDPOINT", true)]
    [TestCase("OTEL_EXPORTER_OTLP_HEADERS", true)]
    [TestCase("TESTCONTAINERS_HUB_IMAGE_NAME_PREFIX", true)]
    [TestCase("DOCKER_HOST", false)]
    [TestCase("AWS_SECRET_ACCESS_KEY", false)]
    public void Variable_WithRemoteDocker_IsForwardedOnlyIfTheToolNeedsIt(string name, bool isForwarded)
    {
        var forwarded = ToolContainer.Forwarded(new Dictionary<string, string> { [name] = "a=b" });

        Assert.That(forwarded, isForwarded ? Is.EqualTo([$"{name}=a=b"]) : Is.Empty);
    }

    [TestCase("tcp://docker:2375", true, null, "/var/run/docker.sock")]
    [TestCase("unix:///home/me/.docker/desktop/docker.sock", false, "", "/var/run/docker.sock /home/me/.docker/desktop/docker.sock")]
    [TestCase("unix:///run/second.sock", true, null, "/run/second.sock /var/run/docker.sock")]
    [TestCase("unix:///run/second.sock", true, "/run/user/501/docker.sock", "/run/user/501/docker.sock")]
    public void Sockets_OfAnEngineElsewhere_BeginWithTheLikeliest(string address, bool hasSameKernel, string? stated, string paths) =>
        Assert.That(string.Join(' ', ToolContainer.Sockets(new Uri(address), hasSameKernel, stated)), Is.EqualTo(paths));
}

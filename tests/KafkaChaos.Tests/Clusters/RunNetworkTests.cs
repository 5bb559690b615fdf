using Docker.DotNet.Models;
using DotNet.Testcontainers.Configurations;
using KafkaChaos.Clusters;
using KafkaChaos.Tests.Nemeses;
using NUnit.Framework;

namespace KafkaChaos.Tests.Clusters;

/// <summary>No node has an address that the rules of faults do not cover.</summary>
[NonParallelizable]
public sealed class RunNetworkTests
{
    [Test]
    public async Task ARunsNetworkIsAskedForWithoutIPv6WhateverTheEnginesDefault()
    {
        using var paper = new PaperEngine();
        TestcontainersSettings.ResourceReaperEnabled = false;
        await RunNetwork.CreateAsync(paper.Engine, new RunIdentity("0badcafe", "owner"), new Dictionary<string, string>(), SubnetChoice.Of("10.200.7.0/24", []), CancellationToken.None);
        var body = paper.Created["kafkachaos-0badcafe"];
        Assert.That(body.GetProperty("EnableIPv6").GetBoolean(), Is.False);
        Assert.That(body.GetProperty("Internal").GetBoolean(), Is.True);
        Assert.That(body.GetProperty("IPAM").GetProperty("Config")[0].GetProperty("Subnet").GetString(), Is.EqualTo("10.200.7.0/24"));
    }

    [TestCase(true, 1)]
    [TestCase(false, 0, Description = "a kernel without it refuses the word")]
    public void ASandboxThatLinksItselfHasOneAddress(bool kernel, int silences)
    {
        var lines = Sandboxes.Interface("10.200.7.10", kernel).Split('\n');
        Assert.That(lines.Where(line => line.StartsWith("address add", StringComparison.Ordinal)), Is.EqualTo((string[])["address add 10.200.7.10/24 dev eth0"]));
        Assert.That(lines, Has.Exactly(silences).EqualTo("link set eth0 addrgenmode none"));
    }

    [TestCase(true, "1")]
    [TestCase(false, null, Description = "the switch is not there, and the engine could not start the sandbox")]
    public void ASandboxThatTheEngineLinksHasIPv6SwitchedOffWhereTheKernelHasIt(bool kernel, string? expected)
    {
        var parameters = new CreateContainerParameters();
        Sandboxes.Fix(parameters, "10.200.7.10", "/run/sandboxes", kernel);
        Assert.That(parameters.HostConfig!.Sysctls?["net.ipv6.conf.all.disable_ipv6"], Is.EqualTo(expected));
    }
}

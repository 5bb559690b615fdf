using KafkaChaos.Clusters;
using KafkaChaos.Model;
using KafkaChaos.Tool;
using NUnit.Framework;

namespace KafkaChaos.Tests.Commands;

/// <summary>Nodes that are pods.</summary>
public sealed class KubernetesControlTests : KubernetesFixture
{
    private static readonly ControlledNode Node = new("kafka-0", NodeKind.Kafka, 0, "kafka-0", "kafka");

    private static readonly TimeSpan Patience = TimeSpan.FromSeconds(40);

    [Test]
    public async Task WithoutChaosMeshAPodComesBackByItself()
    {
        using var server = Serve();
        using var control = await FindAsync(server);
        Assert.That((await control.StateAsync(Node, CancellationToken.None))!.Running, Is.True);
        var before = DateTimeOffset.UtcNow;
        await DoAsync(control, Fault.Kill);
        var state = await control.StateAsync(Node, CancellationToken.None);
        Assert.That((state!.Running, state.End), Is.EqualTo((false, "its pod is gone")), "until the start is asked for");
        Assert.That(state.Finished, Is.InRange(before, DateTimeOffset.UtcNow));
        await DoAsync(control, Fault.Start);
        Assert.That((await control.StateAsync(Node, CancellationToken.None))!.Running, Is.True);
        await control.IdentifyAsync([Node], Cluster, CancellationToken.None);
        await DoAsync(control, Fault.Stop);
        Assert.That(server.Changes, Is.EqualTo((string[])["delete kafka-0 after 1 s", "delete kafka-0 after 40 s"]));
        Assert.That(control.CommandOf(Fault.Start, Node), Is.EqualTo("kubectl --context staging -n kafka get pod kafka-0"));
    }

    [Test]
    public async Task WithoutItNoPodStaysDown()
    {
        using var server = Serve();
        using var control = await FindAsync(server);
        Assert.That(control.Refusal(Fault.Kill), Does.Contain("Chaos Mesh").And.EndWith("take hard-restart"));
        Assert.That(control.Refusal(Fault.Stop), Does.EndWith("take restart"));
        Assert.That((control.Refusal(Fault.HardRestart), control.Refusal(Fault.Restart)), Is.EqualTo(((string?)null, (string?)null)));
        Assert.That(server.Changes, Is.Empty);
    }

    [Test]
    public async Task ChaosMeshKeepsItDownUntilItIsStarted()
    {
        using var server = Serve(hasMesh: true);
        using var control = await FindAsync(server);
        Assert.That(control.Refusal(Fault.Kill), Is.Null);
        await DoAsync(control, Fault.Kill);
        Assert.That(server.ImageOf("kafka-0"), Is.EqualTo("pause"));
        Assert.That((await control.StateAsync(Node, CancellationToken.None))!.Running, Is.False);
        await DoAsync(control, Fault.Start);
        await DoAsync(control, Fault.Start);
        Assert.That(server.ImageOf("kafka-0"), Is.EqualTo("kafka"));
        Assert.That((await control.StateAsync(Node, CancellationToken.None))!.Running, Is.True);
        Assert.That(server.Changes, Is.EqualTo((string[])
            ["delete kafka-0 after 1 s", "create kafkachaos-kafka-0", "delete kafkachaos-kafka-0", "delete kafka-0 after 1 s"]),
            "a pod that is well is left alone");
    }

    [Test]
    public async Task ANodeIsDownOnlyWhenItsMachineHasHeardOfIt()
    {
        using var server = Serve(hasMesh: true, isLate: true);
        using var control = await FindAsync(server);
        await DoAsync(control, Fault.Kill);
        Assert.That(server.ImageOf("kafka-0"), Is.EqualTo("pause"));
        Assert.That(() => DoAsync(control, Fault.Start), Throws.Nothing, "nobody else brought it back");
    }

    [Test]
    public async Task ANodeThatSomebodyElseBroughtBackIsNoEvidence()
    {
        using var server = Serve(hasMesh: true);
        using var control = await FindAsync(server);
        await DoAsync(control, Fault.Stop);
        server.Run("kafka-0");
        Assert.That((await control.StateAsync(Node, CancellationToken.None))!.Running, Is.True);
        Assert.That(() => DoAsync(control, Fault.Start), Throws.TypeOf<EnvironmentException>().With.Message.Contains("came back while it was to be down"));
        Assert.That(() => DoAsync(control, Fault.Start), Throws.Nothing, "it is healed");
    }

    [Test]
    public async Task ABusyServerKeepsNoNodeDown([Range(1, 3)] int requests)
    {
        using var server = Serve(hasMesh: true);
        using var control = await FindAsync(server);
        await DoAsync(control, Fault.Kill);
        server.Busy = requests;
        await DoAsync(control, Fault.Start);
        Assert.That(server.ImageOf("kafka-0"), Is.EqualTo("kafka"));
        Assert.That(server.Busy, Is.Zero);
    }

    [Test]
    public async Task WhatFailsHalfwayIsHealed()
    {
        using var server = Serve(hasMesh: true);
        using var control = await FindAsync(server);
        server.Denied.Add("create podchaos");
        Assert.That(() => DoAsync(control, Fault.Kill), Throws.TypeOf<EnvironmentException>().With.Message.Contains("may not create podchaos"));
        await DoAsync(control, Fault.Start);
        Assert.That((await control.StateAsync(Node, CancellationToken.None))!.Running, Is.True);
    }

    [TestCase("kafka-1", "StatefulSet", "Running", "kafka-1")]
    [TestCase("kafka-0", "ReplicaSet", "Running", "would not come back by that name")]
    [TestCase("kafka-0", "StatefulSet", "Pending", "pod kafka-0 is Pending")]
    public void APodThatCannotBeBrokenAndHealedIsRefused(string pod, string owner, string phase, string told)
    {
        using var server = Serve();
        server.Run(pod, owner, phase: phase);
        Assert.That(() => FindAsync(null), Throws.TypeOf<EnvironmentException>().With.Message.Contains("can't break kafka-0").And.Message.Contains(told));
        Assert.That(server.Changes, Is.Empty);
    }

    [Test]
    public async Task WhatAnEarlierRunLeftIsToldWithTheCommandThatHealsIt()
    {
        using var server = Serve(hasMesh: true);
        using (var first = await FindAsync(server))
        {
            await DoAsync(first, Fault.Kill);
        }

        Assert.That(() => FindAsync(null), Throws.TypeOf<EnvironmentException>().With.Message.Contains(
            "kubectl --context staging -n kafka delete podchaos kafkachaos-kafka-0 --wait=false && kubectl --context staging -n kafka delete pod kafka-0 --wait=false"));
    }

    [Test]
    public async Task Start_ByAnotherProgram_ReleasesThePodThatARunLeftDown()
    {
        using var server = Serve(hasMesh: true);
        using (var first = await FindAsync(server))
        {
            await DoAsync(first, Fault.Kill);
        }

        using var second = await KubernetesControl.ConnectAsync(Place, CancellationToken.None);
        await second.FindBrokenAsync([Node], CancellationToken.None);
        await DoAsync(second, Fault.Start);

        Assert.That(server.ImageOf("kafka-0"), Is.EqualTo("kafka"));
    }

    [TestCase("delete pods")]
    [TestCase("delete podchaos")]
    public void ALoginThatCouldNotHealBreaksNothing(string right)
    {
        using var server = Serve(hasMesh: true);
        server.Denied.Add(right);
        Assert.That(() => FindAsync(server), Throws.TypeOf<EnvironmentException>().With.Message.Contains($"may not {right}").And.Message.Contains($"kubectl auth can-i {right} -n kafka"));
        Assert.That(server.Changes, Is.Empty);
    }

    [Test]
    public async Task ARefusalOfTheApiIsToldInItsOwnWords()
    {
        using var server = Serve();
        using var control = await FindAsync(server);
        server.Denied.Add("delete pods");
        Assert.That(() => DoAsync(control, Fault.Kill), Throws.TypeOf<EnvironmentException>().With.Message.Contains("403 pods is forbidden: User \"chaos\" cannot delete"));
    }

    [Test]
    public void AServerThatIsGoneIsTold()
    {
        Serve().Dispose();
        Assert.That(() => FindAsync(null), Throws.TypeOf<EnvironmentException>().With.Message.Contains("can't be reached"));
    }

    [TestCase("", "staging", "kubeconfig")]
    [TestCase("contexts: [", "staging", "kubeconfig")]
    [TestCase(null, "production", "production")]
    public void AKubeconfigThatSaysNothingIsTold(string? text, string? context, string told)
    {
        PointTo("http://127.0.0.1:1");
        System.IO.File.WriteAllText(File, text ?? System.IO.File.ReadAllText(File));
        Assert.That(() => KubernetesApi.Connect(Place with { Context = context }), Throws.TypeOf<EnvironmentException>().With.Message.Contains(told));
    }

    [Test]
    public void WithoutAKubeconfigNoAddressIsGuessed()
    {
        System.IO.File.Delete(File);
        Assert.That(() => KubernetesApi.Connect(Place), Throws.TypeOf<EnvironmentException>().With.Message.Contains("no such file").And.Message.Contains("KUBECONFIG"));
    }

    [Test]
    public async Task PodsAreFoundByTheirLabelsAndZonesByTheirMachines()
    {
        using var server = Serve();
        server.Run("kafka-0");
        server.Run("kafka-1", "StrimziPodSet");
        server.Run("operator-2", "ReplicaSet");
        server.Run("other-3", name: "other");
        var place = Place with { Selector = "strimzi.io/name=my-cluster-kafka" };
        Assert.That(await PodSearch.FindAsync(place, CancellationToken.None), Is.EquivalentTo(new[] { ("kafka-0", "eu-0"), ("kafka-1", "eu-1") }));
        server.Run("kafka-9");
        Assert.That(() => PodSearch.FindAsync(place, CancellationToken.None), Throws.TypeOf<EnvironmentException>().With.Message.Contains("in which zone pod kafka-9 is"));
    }

    /// <param name="server">Gets the pod; null where it has what it is to have.</param>
    private static async Task<KubernetesControl> FindAsync(PlayedKubernetes? server)
    {
        server?.Run("kafka-0");
        var control = await KubernetesControl.ConnectAsync(Place, CancellationToken.None);
        try
        {
            await control.FindAsync([Node], CancellationToken.None);
            await control.IdentifyAsync([Node], Cluster, CancellationToken.None);
            return control;
        }
        catch
        {
            control.Dispose();
            throw;
        }
    }

    private static Task DoAsync(KubernetesControl control, Fault fault) => control.DoAsync(fault, Node, Patience, CancellationToken.None);
}

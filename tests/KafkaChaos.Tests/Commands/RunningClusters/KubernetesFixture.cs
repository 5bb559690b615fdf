using KafkaChaos.Clusters;
using KafkaChaos.Model;
using NUnit.Framework;

namespace KafkaChaos.Tests.Commands;

/// <summary>Has the kubeconfig of this process name a server of the test's own, and no other.</summary>
[NonParallelizable]
[SecondTier]
public abstract class KubernetesFixture
{
    private const string Variable = "KUBECONFIG";

    private string? _before;

    private protected static KubernetesPlace Place { get; } = new(PlayedKubernetes.Place, "staging", null);

    private protected static ClusterIdentity Cluster { get; } = new("staging", "kafkachaos-0badcafe");

    private protected string File { get; private set; } = "";

    [SetUp]
    public void Begin()
    {
        (_before, File) = (Environment.GetEnvironmentVariable(Variable), Path.GetTempFileName());
        Environment.SetEnvironmentVariable(Variable, File);
    }

    [TearDown]
    public void End()
    {
        Environment.SetEnvironmentVariable(Variable, _before);
        System.IO.File.Delete(File);
    }

    private protected PlayedKubernetes Serve(bool hasMesh = false, bool isLate = false)
    {
        var server = new PlayedKubernetes { HasMesh = hasMesh, IsLate = isLate };
        PointTo(server.Address);
        return server;
    }

    private protected void PointTo(string address) => System.IO.File.WriteAllText(File, $$"""
        apiVersion: v1
        kind: Config
        current-context: staging
        clusters: [{ name: local, cluster: { server: "{{address}}" } }]
        users: [{ name: tester, user: { token: secret } }]
        contexts: [{ name: staging, context: { cluster: local, user: tester } }]
        """);
}

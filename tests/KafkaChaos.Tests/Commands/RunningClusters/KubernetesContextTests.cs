using KafkaChaos.Clusters;
using KafkaChaos.Scenarios;
using KafkaChaos.Tool;
using NUnit.Framework;

namespace KafkaChaos.Tests.Commands;

/// <summary>The current context of a kubeconfig is never used.</summary>
[NonParallelizable]
public sealed class KubernetesContextTests
{
    private const string Cluster = """
        cluster:
          bootstrap: [kafka-0:9092]
          kubernetes: { namespace: kafka }
          nodes: { kafka-0: { zone: a, id: 0 } }
        """;

    private const string Scenario = $$"""
        {{Cluster}}
        question: Does it live?
        load: { rate: 10/s }
        steps: [{ after: 1s, hard-restart: { node: kafka-0 } }]
        """;

    private const string InPod = "KUBERNETES_SERVICE_HOST";

    private readonly Dictionary<string, string?> _before = [];
    private string _folder = "";

    [SetUp]
    public void WriteKubeconfig()
    {
        _folder = Directory.CreateTempSubdirectory("kafkachaos-").FullName;
        File.WriteAllText(Path.Combine(_folder, "config"), """
            current-context: production
            clusters: [{ name: own, cluster: { server: "http://127.0.0.1:1" } }]
            users: [{ name: tester, user: { token: none } }]
            contexts:
              - { name: production, context: { cluster: own, user: tester } }
              - { name: staging, context: { cluster: own, user: tester } }
              - { name: staging-eu, context: { cluster: own, user: tester } }
            """);
        Set("KUBECONFIG", Path.Combine(_folder, "config"));
        Set(InPod, null);
    }

    [TearDown]
    public void Restore()
    {
        _before.ToList().ForEach(variable => Environment.SetEnvironmentVariable(variable.Key, variable.Value));
        Directory.Delete(_folder, recursive: true);
    }

    [Test]
    public void Scenario_WithoutAContextOutsideAPod_IsRefusedWithTheFix()
    {
        var read = BrokenScenarioTests.Read(Scenario);

        Assert.That(read.Running, Is.Null);
        Assert.That(read.Problems.Select(problem => (problem.Key, problem.Line)), Is.EqualTo(new[] { ("cluster.kubernetes.context", 3) }));
        Assert.That(read.Problems[0].Message, Does.Contain("kubectl config get-contexts"));
    }

    [Test]
    public void Scenario_WithoutAContextInAPod_IsValidButUsesNoKubeconfig()
    {
        Set(InPod, "127.0.0.1");

        Assert.That(BrokenScenarioTests.Read(Scenario).Problems, Is.Empty);
        Assert.That(() => KubeConfig.Read(null), Throws.TypeOf<EnvironmentException>().With.Message.Contains("add context"));
    }

    [Test]
    public void WatchFile_WithoutAContext_IsValid() => Assert.That(WatchFile.Validate(Cluster, "staging.yaml"), Is.Empty);

    [TestCase("kubectl --context staging-eu -n kafka", "staging-eu")]
    [TestCase("kubectl --context staging -n other", null)]
    [TestCase("kubectl --context gone -n kafka", null)]
    [TestCase("kubectl -n kafka", null)]
    [Slow]
    public void Heal_FileHasNoContext_UsesOnlyTheOneOfTheJournal(string kubectl, string? context)
    {
        const string Node = """{"name":"kafka-0","kind":"kafka","id":0,"host":"kafka-0","service":"kafka"}""";
        File.WriteAllText(Path.Combine(_folder, UndoJournal.FileName), $$"""
            {"type":"run","run":"0badcafe","file":"/staging.yaml","bootstrap":"kafka-0:9092","claims":true}
            {"type":"undo-needed","node":{{Node}},"undo":"start","command":"{{kubectl}} get pod kafka-0"}

            """);

        var place = new Healing(new SourceFile("staging.yaml", Scenario), _ => { }).PlaceOf(UndoJournal.Peek(_folder)!);

        Assert.That(place.Kubernetes!.Context, Is.EqualTo(context));
    }

    private void Set(string variable, string? value)
    {
        _before.TryAdd(variable, Environment.GetEnvironmentVariable(variable));
        Environment.SetEnvironmentVariable(variable, value);
    }
}

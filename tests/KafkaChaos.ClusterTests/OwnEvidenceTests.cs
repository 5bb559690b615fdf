using System.Xml.Linq;
using NUnit.Framework;

namespace KafkaChaos.ClusterTests;

/// <summary>A team's tests of its own clients, from the packed packages, and under both test runners.</summary>
internal sealed class OwnEvidenceTests : ClusterTest
{
    private const string Fixtures = """
        using Confluent.Kafka;
        using KafkaChaos;
        using NUnit.Framework;
        using Model = KafkaChaos.Model;

        public class Cases() : ClusterFixture(TestLayout.Named("three-zones"))
        {
            private static readonly TopicPartition Orders = new("orders", 0);
            private static readonly Message<Null, string> Order = new() { Value = "one book" };

            [Test]
            public async Task A_CutIsHeld()
            {
                var connection = await Cluster.ConnectAsync();
                using var producer = Build(connection.Bootstrap);
                await producer.ProduceAsync(Orders, Order);

                var cut = await connection.IsolateAsync();
                var send = producer.ProduceAsync(Orders, Order);
                await Cluster.WaitAsync(state => state.Faults is [{ Fault: "cut", HeldBytes: > 0 }]);
                await cut.UndoAfterAsync(TimeSpan.FromSeconds(2));
                await send;

                var run = await Cluster.ResetAsync();
                Assert.That($"{run}", Does.Contain("only cut its own connection").And.Not.Contain("such as kill"));
                Assert.That(File.ReadAllText(Path.Combine(run.Folder!, "report-1.html")), Does.Contain("cut connection 1 for 2"));
            }

            [Test]
            public async Task B_CutHitsNoClient()
            {
                var connection = await Cluster.ConnectAsync();
                using var producer = Build(Cluster.Bootstrap);
                await using var cut = await connection.IsolateAsync();
                await producer.ProduceAsync(Orders, Order);
            }

            [Test]
            public async Task C_CutEndsAtOnce()
            {
                var connection = await Cluster.ConnectAsync();
                using var producer = Build(connection.Bootstrap);
                await producer.ProduceAsync(Orders, Order);
                await (await connection.IsolateAsync()).UndoAsync();
            }

            [Test]
            public async Task D_CreatesATopic()
            {
                using var admin = new AdminClientBuilder(new AdminClientConfig { BootstrapServers = Cluster.Bootstrap }).Build();
                await admin.CreateTopicsAsync([new() { Name = "scratch", NumPartitions = 3, ReplicationFactor = 1 }]);
            }

            [Test]
            public async Task E_IgnoresThatTopic()
            {
                await Cluster.StopAsync(The.Controller);
                Assert.That(await Cluster.ResetAsync(), Proves.ProducersContinued);
            }

            [Test]
            public async Task F_WritesToThatTopic()
            {
                using var producer = Build(Cluster.Bootstrap);
                await producer.ProduceAsync("scratch", Order);
                await E_IgnoresThatTopic();
            }

            [Test]
            public async Task G_LosesItsOwnRecords()
            {
                using var producer = Cluster.Track(Build(Cluster.Bootstrap));
                await producer.ProduceAsync(Orders, Order);
                var fromNodes = new Model.FaultOptions.Isolation(Model.Peers.Nodes | Model.Peers.ZooKeeper, Model.Direction.Both);
                await Cluster.BreakAsync(Model.Fault.Isolate, The.LeaderOf("orders", 0), fromNodes);
                for (var sent = 0; sent < 20; sent++)
                {
                    await producer.ProduceAsync(Orders, Order);
                }

                Assert.That(await Cluster.ResetAsync(), Proves.NoRecordLost);
            }

            private static IProducer<Null, string> Build(string bootstrap) =>
                new ProducerBuilder<Null, string>(new ProducerConfig { BootstrapServers = bootstrap, Acks = Acks.Leader }).Build();
        }

        // Nothing has fetched this image. Without a registry, the library builds it from the distributions.
        public class Image() : ClusterFixture(new TestLayoutBuilder().WithZone("a", combined: 1).WithKafka("4.3.1").Build())
        {
            [Test]
            public void Starts() => Assert.That(Cluster.Bootstrap, Is.Not.Empty);
        }
        """;

    [OnlyWithAll]
    [TestCase(false, "--logger 'trx;LogFileName=tests.trx'")]
    [TestCase(true, "--report-trx --report-trx-filename tests.trx")]
    public async Task Tests_WhoseOwnClientsProveNothingOrLoseRecords_AreRedOrWarn(bool isNewest, string trx)
    {
        var project = await PackedProject.CreateAsync(Runs, isNewest);
        project.Write("Fixtures.cs", Fixtures);
        foreach (var file in (string[])["OwnWorkloadTests.cs", "ZooKeeperClient.cs", "Tier.cs"])
        {
            project.Copy($"tests/KafkaChaos.ResilienceTests/{file}");
        }

        var output = await project.ShellAsync($"! dotnet test {trx} --results-directory results");

        TestContext.Out.WriteLine(output);
        var results = XDocument.Load(Path.Combine(Runs, "results", "tests.trx")).Descendants()
            .Where(result => result.Name.LocalName == "UnitTestResult")
            .ToLookup(result => (string)result.Attribute("outcome")!);
        var failures = results["Failed"].ToDictionary(result => (string)result.Attribute("testName")!, result => result.Value);
        Assert.That(failures.Keys, Is.EquivalentTo(["B_CutHitsNoClient", "F_WritesToThatTopic", "G_LosesItsOwnRecords"]));
        Assert.That(failures["B_CutHitsNoClient"], Does.Contain("No client ever used connection 2"));
        Assert.That(failures["F_WritesToThatTopic"], Does.Contain("left the topic \"scratch\" too few replicas"));
        Assert.That(failures["G_LosesItsOwnRecords"], Does.Contain("Your producers lost 20 of 21 acknowledged records."));
        Assert.That(output, Does.Contain("The cut of connection 3 ended after"));
        Assert.That(results["Passed"].Count(), Is.EqualTo(8));
    }
}

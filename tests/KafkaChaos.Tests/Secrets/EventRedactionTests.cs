using System.Text;
using KafkaChaos.Clusters;
using KafkaChaos.Histories;
using KafkaChaos.Model;
using KafkaChaos.Observing;
using NUnit.Framework;

namespace KafkaChaos.Tests.Secrets;

internal sealed class EventRedactionTests
{
    private string _folder = "";

    [SetUp]
    public void MakeFolder() => _folder = Directory.CreateTempSubdirectory("kafkachaos-secrets-").FullName;

    [TearDown]
    public void RemoveFolder() => Directory.Delete(_folder, recursive: true);

    [Test]
    public async Task Events_ThatQuoteASecret_LackItInMemoryAndOnDiskButKeepTheirNames()
    {
        var path = Path.Combine(_folder, "history.jsonl");
        await using var recorder = new Recorder(path) { Secrets = SecretsOf("MARKER\"1", "kill") };
        var settings = new Dictionary<string, string> { ["plugin.mode"] = "x", ["client.rack"] = "MARKER\"1", ["linger.ms"] = "5" };

        recorder.Record(new FaultFailed(0, Fault.Kill, "kill", "kill said MARKER\"1") { At = recorder.Now });
        recorder.Record(new ClientStarted("producer.1", ClientKind.Producer, settings) { At = recorder.Now });
        recorder.Record(new LeftoverAudit([], Kept: false) { At = recorder.Now, Unhealed = [new("a", "start MARKER\"1", "")] });
        var history = await recorder.CompleteAsync();

        var failed = history.Of<FaultFailed>().Single();
        Assert.That((failed.Fault, failed.Node, failed.Reason), Is.EqualTo((Fault.Kill, "kill", "kill said ***")));
        Assert.That(history.Of<ClientStarted>().Single().Settings.Values, Is.EqualTo(["***", "***", "5"]));
        Assert.That(await File.ReadAllTextAsync(path), Does.Contain("start ***").And.Not.Contain("MARKER"));
    }

    [Test]
    public async Task NodeLog_WithAPasswordThatIsAWord_LacksItOnlyBehindItsName()
    {
        var files = new LogFiles(SecretsOf("MARKER-1", "LEADER"));
        var printed = new Printed("-Dcopy=MARKER-1 -Dpassword=LEADER\nLEADER ELECTION TOOK 5 MS\n");

        await files.WriteAsync([printed], _folder, CancellationToken.None);

        Assert.That(
            await File.ReadAllTextAsync(LogFiles.PathOf(_folder, "zk")),
            Is.EqualTo("-Dcopy=*** -Dpassword=***\nLEADER ELECTION TOOK 5 MS\n"));
    }

    private static KnownSecrets SecretsOf(params string[] passwords)
    {
        var secrets = new KnownSecrets();
        Array.ForEach(passwords, password => secrets.AddVariable("db.password", password));
        return secrets;
    }

    private sealed record Printed(string Text) : INodeOutput
    {
        public string Node => "zk";

        // A secret may arrive in two pieces.
        public async Task CopyAsync(Stream target, CancellationToken token)
        {
            foreach (var piece in Encoding.UTF8.GetBytes(Text).Chunk(3))
            {
                await target.WriteAsync(piece, token);
            }
        }
    }
}

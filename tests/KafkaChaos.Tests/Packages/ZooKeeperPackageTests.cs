using System.Xml.Linq;
using KafkaChaos.Probing;
using KafkaChaos.Tests.Nemeses;
using KafkaChaos.Tests.Probing;
using NUnit.Framework;
using org.apache.zookeeper;

namespace KafkaChaos.Tests.Packages;

/// <summary>What must hold with the real ZooKeeperNetEx, even where only its stand-in can be restored.</summary>
internal sealed class ZooKeeperPackageTests
{
    private const string StandIn = "ZooKeeperNetEx.csproj";

    [Test]
    public void Project_ThatReferencesTheStandIn_CannotGetThePackage()
    {
        var references = ((string[])["harness", "tests"])
            .SelectMany(folder => Directory.GetDirectories(Path.Combine(Repository.Root, folder)))
            .SelectMany(folder => Directory.GetFiles(folder, "*.csproj"))
            .ToDictionary(project => Path.GetFileName(project), ReferencesOf);

        var (name, own) = references.Single(project => project.Value.Contains(StandIn));

        Assert.That(own, Has.No.Member("ZooKeeperNetEx").And.None.StartsWith("KafkaChaos"));
        Assert.That(references.Values.SelectMany(others => others), Has.No.Member(name));
    }

    [Test]
    public async Task Session_BeforeItsFirstRequest_TurnsTheLogFileOff()
    {
        using var znodes = new PaperZnodes();
        var serving = znodes.ServeAsync();
        await using (var session = new ZooKeeperSession(znodes.Connect, TimeSpan.FromSeconds(10)))
        {
            await session.AskAsync(client =>
            {
                Assert.That(ZooKeeper.LogToFile, Is.False);
                return client.existsAsync("/controller");
            });
        }

        await serving;
    }

    // With an older stand-in from NuGet's cache, no other test would notice requests that are sent side by side.
    [Test]
    public async Task Client_WithManyRequestsInFlight_DropsItsConnectionUnlessItIsTheRealOne()
    {
        using var server = new FakeZooKeeper();
        await using var session = new ZooKeeperSession(server.Address, TimeSpan.FromSeconds(20));
        var sent = new TaskCompletionSource();
        server.BeforeRead = (_, _) => sent.Task;

        Task both = session.AskAsync(client =>
        {
            var answers = Task.WhenAll(client.existsAsync("/a"), client.existsAsync("/b"));
            sent.SetResult();
            return answers;
        });
        await both.ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);

        // The real one has a strong name, and drops it only by chance.
        var isReal = typeof(ZooKeeper).Assembly.GetName().GetPublicKeyToken() is { Length: > 0 };
        Assert.That(isReal || both.Exception?.InnerException is KeeperException.ConnectionLossException);
    }

    [Test]
    public void Clients_AreCreatedOnlyWhereTheLogFileIsTurnedOff()
    {
        var files = Repository.SourcesBelow(Path.Combine(Repository.Root, "harness"))
            .Where(file => File.ReadAllText(file).Contains("new ZooKeeper(", StringComparison.Ordinal));

        Assert.That(files.Select(Path.GetFileName), Is.EqualTo(["ZooKeeperClients.cs"]));
    }

    private static List<string> ReferencesOf(string project) =>
    [
        .. XDocument.Load(project).Descendants()
            .Where(element => element.Name.LocalName is "ProjectReference" or "PackageReference")
            .Select(element => Path.GetFileName(element.Attribute("Include")!.Value)),
    ];
}

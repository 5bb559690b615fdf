using System.Xml.Linq;
using KafkaChaos.Probing;
using KafkaChaos.Tests.Nemeses;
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

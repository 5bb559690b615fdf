using System.Runtime.Versioning;
using System.Text;
using System.Text.Json.Nodes;
using KafkaChaos.Extensions.Monitoring;
using KafkaChaos.Runs;
using KafkaChaos.Scenarios;
using KafkaChaos.Tool;
using NUnit.Framework;

namespace KafkaChaos.Tests.Commands;

[UnsupportedOSPlatform("windows")]
internal sealed class TeamFolderTests
{
    private string _folder = "";

    private string First => Path.Combine(_folder, "first.yaml");

    private string Second => Path.Combine(_folder, "second.yaml");

    private IEnumerable<string?> Names => Directory.GetFileSystemEntries(_folder).Select(Path.GetFileName).Order(StringComparer.Ordinal);

    [SetUp]
    public void MakeFolder() => _folder = Directory.CreateTempSubdirectory("kafkachaos-team-").FullName;

    [TearDown]
    public void RemoveFolder() => Directory.Delete(_folder, recursive: true);

    [TestCase("a: 1\n", "a: 2\n")]
    [TestCase("{\"a\":1}\n", "{\"a\":2}\n")]
    [TestCase("{\n  \"$comment\": \"One.\"\n}\n", "{\n  \"$comment\": \"Two.\"\n}\n")]
    public void Write_OverOurUntouchedFile_RenewsIt(string before, string after)
    {
        TeamFolder.Write(Ours(First, before));

        TeamFolder.Write(Ours(First, after));

        Assert.That(File.ReadAllText(First), Is.EqualTo(Ours(First, after).Text));
        Assert.That(string.Join(' ', Names), Is.EqualTo("first.yaml"));
    }

    // Teams have committed such files, so no release may compute another sum.
    [Test]
    public void Write_OverAFileWithAPinnedChecksum_RenewsIt()
    {
        File.WriteAllText(First, "a: 1\n# In other words. KafkaChaos checksum 845501bf53576681.\n");

        TeamFolder.Write(Ours(First, "a: 2\n"));

        Assert.That(File.ReadAllText(First), Does.StartWith("a: 2\n"));
    }

    [TestCase("a: 1", "a: 3")]
    [TestCase("a: 1", "a: 1 # Ours.")]
    [TestCase(".\n", ".\nb: 1\n")]
    [TestCase("KafkaChaos checksum", "")]
    public void Write_OneOfTwoFilesEdited_WritesNeitherAndSaysHowToGoOn(string part, string edit)
    {
        var edited = Ours(Second, "a: 1\n").Text.Replace(part, edit, StringComparison.Ordinal);
        File.WriteAllText(Second, edited);

        var refusal = Assert.Throws<ScenarioException>(() => TeamFolder.Write(Ours(First, "a: 2\n"), Ours(Second, "a: 2\n")));

        Assert.That(refusal.Message, Does.Contain(Second).And.Contain("move this file away"));
        Assert.That((string.Join(' ', Names), File.ReadAllText(Second)), Is.EqualTo(("second.yaml", edited)));
    }

    [Test]
    public void Write_OverTheFileOfAnotherCommandOrARenamedOne_IsRefused()
    {
        TeamFolder.Write(Ours(First, "a: 1\n"));
        File.Copy(First, Second);

        Assert.Throws<ScenarioException>(() => TeamFolder.Write(TeamFile.Renewable(First, "a: 2\n", "another command")));
        Assert.Throws<ScenarioException>(() => TeamFolder.Write(Ours(Second, "a: 2\n")));
    }

    [Test]
    public void Write_SecondFolderCannotBeMade_ReplacesNothingAndLeavesNoDraft()
    {
        TeamFolder.Write(Ours(First, "a: 1\n"));

        Assert.Catch<IOException>(() => TeamFolder.Write(Ours(First, "a: 2\n"), Ours(Path.Combine(First, "below.yaml"), "a: 2\n")));

        Assert.That(File.ReadAllText(First), Does.StartWith("a: 1\n"));
        Assert.That(string.Join(' ', Names), Is.EqualTo("first.yaml"));
    }

    [TestCase("utf-8")]
    [TestCase("utf-16")]
    public void Write_OverACheckoutOfWindows_RenewsItInTheSameForm(string encodingName)
    {
        var encoding = Encoding.GetEncoding(encodingName);
        File.WriteAllBytes(First, Saved("a: 1\n"));

        TeamFolder.Write(Ours(First, "a: 2\n"));

        Assert.That(File.ReadAllBytes(First), Is.EqualTo(Saved("a: 2\n")));

        byte[] Saved(string text) => [.. encoding.GetPreamble(), .. encoding.GetBytes(Ours(First, text).Text.ReplaceLineEndings("\r\n"))];
    }

    [Test]
    public void Write_ThroughASymbolicLink_KeepsTheLinkAndTheMode()
    {
        const UnixFileMode Private = UnixFileMode.UserRead | UnixFileMode.UserWrite;
        File.WriteAllText(Second, "a: 1\n");
        File.SetUnixFileMode(Second, Private);
        File.CreateSymbolicLink(First, "second.yaml");

        TeamFolder.Write(TeamFile.Amended(new SourceFile(First, "a: 1\n"), "a: 1\nb: 2\n"));

        Assert.That(new FileInfo(First).LinkTarget, Is.EqualTo("second.yaml"));
        Assert.That((File.ReadAllText(Second), File.GetUnixFileMode(Second)), Is.EqualTo(("a: 1\nb: 2\n", Private)));
    }

    [TestCase("echo 'a: 1' >second.yaml; ln -s second.yaml first.yaml", "did not write")]
    [TestCase("ln -s second.yaml first.yaml", "leads to no file")]
    [TestCase("mkdir first.yaml", "is a folder")]
    [TestCase("echo 'a: 2' >first.yaml; chmod a-w first.yaml", "read-only")]
    public async Task Write_WhereTheTeamHasPutSomething_IsRefused(string script, string reason)
    {
        await Bash.RunAsync(_folder, script);

        Assert.That(() => TeamFolder.Write(Ours(First, "a: 2\n")), Throws.TypeOf<ScenarioException>().With.Message.Contains(reason));
    }

    [Test]
    public async Task Write_ToAPipe_SendsTheTextAndLeavesThePipe()
    {
        await Bash.RunAsync(_folder, "mkfifo first.yaml");
        var reading = Bash.RunAsync(_folder, "timeout 60 cat first.yaml; test -p first.yaml");

        TeamFolder.Write(Ours(First, "a: 2\n"));

        Assert.That(await reading, Does.StartWith("a: 2\n"));
    }

    [Test]
    public void Amended_FileChangedSinceItWasRead_IsRefused()
    {
        File.WriteAllText(First, "a: 3\n");

        Assert.Throws<ScenarioException>(() => TeamFolder.Write(TeamFile.Amended(new SourceFile(First, "a: 1\n"), "a: 1\nb: 2\n")));
    }

    [Test]
    public void Delete_OfPages_RemovesOursAndRefusesTheTeams()
    {
        File.Copy(Path.Combine(Repository.Root, "harness", "KafkaChaos.Checking", "Reports", "Html", "Pages", "head.html"), First);
        File.WriteAllText(Second, "<!doctype html>\n<h1>Our clients</h1>\n");

        TeamFolder.Delete(TeamFile.Page(First));

        Assert.Throws<ScenarioException>(() => TeamFolder.Delete(TeamFile.Page(Second)));
        Assert.That(string.Join(' ', Names), Is.EqualTo("second.yaml"));
    }

    [Test]
    public void Checksum_InEachJsonFile_ChangesOnlyTheComment()
    {
        var texts = DashboardFolder.Files.Where(file => file.Key.EndsWith(".json", StringComparison.Ordinal))
            .Select(file => file.Value)
            .Concat(SchemaVerb.All.Select(schema => schema.Text));

        Assert.That(texts.Where(text => Uncommented(Ours(First, text).Text) != Uncommented(text)), Is.Empty);

        // This also fails for a key that is there twice.
        static string Uncommented(string json)
        {
            var root = JsonNode.Parse(json)!.AsObject();
            root.Remove("$comment");
            return root.ToJsonString();
        }
    }

    private static TeamFile Ours(string path, string text) => TeamFile.Renewable(path, text, "command");
}

using KafkaChaos.Importing;
using NUnit.Framework;

namespace KafkaChaos.Tests.Commands;

/// <summary>The commands that look back at stored runs, as a user types them.</summary>
[SecondTier]
public sealed class LookBackTests
{
    private readonly ReadersFolder _folder = new(Repository.Root);

    [OneTimeTearDown]
    public void RemoveFolder() => _folder.Dispose();

    // The first names make the folder have these runs.
    [TestCase("runs", 0, "2026-12-21 06:28 UTC  passed  one\n")]
    [TestCase("runs --runs none", 0, "There are no runs in none.")]
    [TestCase("show one", 0, "PASSED  small\n")]
    [TestCase("show one --quiet", 0, "PASSED\n")]
    [TestCase("show one --format json", 0, "\"run\": \"39da7a13\"")]
    [TestCase("show one --verbose", 0, "leaders at the end")]
    [TestCase("show none", 64, "no run in")]
    [TestCase("compare runs/one runs/two", 0, "Not worse:")]
    [TestCase("compare one --after two --fail-on-regression", 0, "Not worse:")]
    [TestCase("compare one", 64, "give two runs or more")]
    [TestCase("compare one one", 64, "given twice")]
    [TestCase("compare one two --format html", 0, "<!doctype html>")]
    public async Task ItIsAnswered(string command, int code, string answer)
    {
        var (ended, output) = await _folder.TypeAsync($": runs/one runs/two; ./kafkachaos {command}");
        Assert.That(ended, Is.EqualTo(code), output);
        Assert.That(output, Does.Contain(answer));
    }

    [TestCase("check packed/own", "PASSED  small\n")]
    [TestCase("show 39da7a13 --runs packed", "PASSED  small\n")]
    [TestCase("open packed/own", "packed/own/report.html")]
    [TestCase("compare packed/own runs/two", "Not worse:")]
    public async Task Command_FolderWithACompressedHistory_TakesItAsARun(string command, string answer)
    {
        using var folder = new ReadersFolder(Repository.Root);

        var (code, output) = await folder.TypeAsync(
            $"mkdir packed && cp -r runs/one/ packed/own && gzip packed/own/history.jsonl && ./kafkachaos {command}");

        Assert.That(output, Does.Contain(answer));
        Assert.That(code, Is.Zero);
    }

    [TestCase("history.jsonl")]
    [TestCase("history.jsonl.gz")]
    public void Import_FolderWithAStoredRun_LeavesThatRunOut(string history)
    {
        var folder = Directory.CreateTempSubdirectory("kafkachaos-walk-");
        try
        {
            folder.CreateSubdirectory("run");
            foreach (var file in new[] { "server.properties", "run/server.properties", $"run/{history}" })
            {
                File.WriteAllText(Path.Combine(folder.FullName, file), "broker.id=1");
            }

            var found = FolderWalk.Files(folder.FullName).Select(file => Path.GetRelativePath(folder.FullName, file.Path));

            Assert.That(found, Is.EqualTo((string[])["server.properties"]));
        }
        finally
        {
            folder.Delete(recursive: true);
        }
    }

    [Test]
    public async Task ThePageIsOpenedWhereThereIsADesktop()
    {
        var (code, output) = await _folder.TypeAsync("""
            mkdir mine bin && cp -r runs/one/ mine/own && printf '#!/bin/sh\necho "$1" >opened' >bin/xdg-open && chmod +x bin/xdg-open || exit
            export PATH="$PWD/bin:$PATH"
            unset CI SSH_CONNECTION SSH_TTY WAYLAND_DISPLAY DISPLAY
            ./kafkachaos open --runs mine && [ ! -e opened ] && DISPLAY=:0 ./kafkachaos open own --runs mine && grep '<!doctype html>' "$(cat opened)"
            """);
        Assert.That(code, Is.Zero, output);
        Assert.That(output, Does.Contain("mine/own/report.html\n").And.Contain("There is no desktop here."));
    }
}

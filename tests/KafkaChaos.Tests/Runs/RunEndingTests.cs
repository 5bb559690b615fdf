using KafkaChaos.Histories;
using KafkaChaos.Runs;
using KafkaChaos.Tests.Checking;
using NUnit.Framework;

namespace KafkaChaos.Tests.Runs;

/// <summary>What a run asks of its platform at its end, whoever runs the cluster.</summary>
[FixtureLifeCycle(LifeCycle.InstancePerTestCase)]
public sealed class RunEndingTests : IAsyncDisposable
{
    private readonly PaperPlatform _platform = new();
    private readonly List<string> _said = [];

    private string _folder = "";

    public ValueTask DisposeAsync() => _platform.DisposeAsync();

    [SetUp]
    public void MakeFolder() => _folder = Directory.CreateTempSubdirectory("kafkachaos-ending-").FullName;

    [TearDown]
    public void RemoveFolder() => Directory.Delete(_folder, recursive: true);

    [TestCase(true, "keep", Description = "a history without a load never passes")]
    [TestCase(false, "remove")]
    public async Task WhatFaultsHoldIsLetGoBeforeLogsAreAskedForAndTheClusterGoesLast(bool keep, string last)
    {
        _platform.Left = ["container a"];
        var history = await CleanUpAsync(keep);
        Assert.That(_platform.Asked, Is.EqualTo((string[])["end faults", "logs", last]));
        Assert.That(history.Of<LeftoverAudit>().Select(audit => (string.Join(' ', audit.Items), audit.Kept)), Is.EqualTo(((string, bool)[])[("container a", keep)]));
    }

    [Test]
    public async Task Cleanup_WithExtensions_ClosesThemBeforeTheClusterGoesAndDisposesOfThemOnce()
    {
        await CleanUpAsync(keep: false, new FakeExtension("a", _platform.Asked), new FakeExtension("b", _platform.Asked));

        Assert.That(
            string.Join(", ", _platform.Asked),
            Is.EqualTo("end faults, logs, collect a, collect b, close a, close b, remove, dispose b, dispose a"));
    }

    [Test]
    public async Task Cleanup_ExtensionFailsToEnd_DisposesOfTheOthers()
    {
        FakeExtension[] extensions = [new("a", _platform.Asked), new("b", _platform.Asked, failsToEnd: true)];

        await Assert.ThrowsAsync<IOException>(() => CleanUpAsync(keep: false, extensions));

        Assert.That(_platform.Asked[^2..], Is.EqualTo((string[])["remove", "dispose a"]));
    }

    [Test]
    public async Task LogsThatCannotBeHadKeepNothingFromBeingRemoved()
    {
        _platform.Logs = null;
        await CleanUpAsync(keep: false);
        Assert.That(_platform.Asked[^1], Is.EqualTo("remove"));
        Assert.That(_said.Single(), Does.StartWith("the nodes' logs could not be kept").And.Contain("no answer"));
    }

    [Test]
    public async Task WhatTheNodesPrintedIsKeptAndItsProofsAreInTheHistory()
    {
        const string Won = "2026-01-02T03:04:05.000000000Z INFO LEADING - LEADER ELECTION TOOK - 7 MS";
        _platform.Logs = new() { ["zookeeper-b-1"] = $"{Won}\n" };
        var history = await CleanUpAsync(keep: false);
        Assert.That(await File.ReadAllTextAsync(Path.Combine(_folder, "logs", "zookeeper-b-1.log")), Is.EqualTo($"{Won}\n"));
        Assert.That(history.Of<LogLine>().Select(line => (line.Node, line.Sign)), Is.EqualTo(((string, LogSign)[])[("zookeeper-b-1", LogSign.ElectionWon)]));
    }

    [Test, Platform("Linux")]
    public async Task Cleanup_DiskIsTooFullForALog_LeavesThatForLaterReaders()
    {
        var logs = Directory.CreateDirectory(Path.Combine(_folder, "logs")).FullName;
        File.CreateSymbolicLink(Path.Combine(logs, "zookeeper-b-1.log"), "/dev/full");
        _platform.Logs = new() { ["zookeeper-b-1"] = "a line\n" };

        await CleanUpAsync(keep: false);

        Assert.That(Path.Combine(_folder, "disk-full"), Does.Exist);
    }

    private async Task<History> CleanUpAsync(bool keep, params IRunExtension[] extensions)
    {
        var folder = new RunFolder(_folder);
        await using var recorder = new Recorder(folder.History);
        await using var owner = new RunExtensions(extensions);
        var ending = new RunEnding(new Story().Scenario, _platform, recorder, folder, _said.Add) { Extensions = owner };
        await ending.CleanUpAsync(keep);
        return recorder.Snapshot();
    }

    private sealed class FakeExtension(string name, List<string> calls, bool failsToEnd = false) : IRunExtension
    {
        public Task CollectAsync(RunFolder folder, CancellationToken cancellationToken) => NoteAsync("collect");

        public Task CloseAsync(bool isKept, CancellationToken cancellationToken) => NoteAsync("close");

        public ValueTask DisposeAsync() => new(failsToEnd ? Task.FromException(new IOException(name)) : NoteAsync("dispose"));

        private Task NoteAsync(string hook)
        {
            calls.Add($"{hook} {name}");
            return Task.CompletedTask;
        }
    }
}

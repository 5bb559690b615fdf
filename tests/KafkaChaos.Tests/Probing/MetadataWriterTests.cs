using KafkaChaos.Probing;
using NUnit.Framework;

namespace KafkaChaos.Tests.Probing;

/// <summary>Who is asked to alter a setting, and what becomes of it.</summary>
[FixtureLifeCycle(LifeCycle.InstancePerTestCase)]
public sealed class MetadataWriterTests : IDisposable
{
    private const short NotController = 41;

    private readonly PaperController[] _controllers = [.. Enumerable.Range(1, 3).Select(id => new PaperController(id) { Other = Answer(NotController) })];
    private readonly MetadataWriter _writer;

    public MetadataWriterTests() => _writer = new([.. _controllers.Select(one => one.Endpoint)], TimeSpan.FromHours(1));

    public void Dispose()
    {
        _writer.Dispose();
        foreach (var controller in _controllers)
        {
            controller.Dispose();
        }
    }

    [Test]
    public async Task Write_AfterOneThatSucceeded_GoesOnlyToThatLeaderUntilItRefuses()
    {
        _controllers[1].Other = Answer(0);
        Assert.That(await WriteAsync(), Is.Null);

        // It would throw if this one were asked.
        _controllers[0].Other = [1, 2, 3];
        Assert.That(await WriteAsync(), Is.Null);

        (_controllers[1].Other, _controllers[0].Other) = (Answer(NotController), Answer(0));
        Assert.That(await WriteAsync(), Is.Null);
    }

    [Test]
    public async Task Write_AllRefuse_FailsWithoutWaitingForTheTimeout() =>
        Assert.That(await WriteAsync(), Is.EqualTo($"{_controllers[2].Endpoint}: error 41, no leader"));

    [Test]
    public async Task Write_OneIsElectedWhileTheOthersAreUnresponsive_SucceedsWithoutWaitingForThem()
    {
        _controllers[0].Silent = _controllers[1].Silent = true;
        var write = WriteAsync();
        Assert.That(() => _controllers[2].Connections, Is.GreaterThan(1).After(60_000, 10));
        Assert.That(write.IsCompleted, Is.False);

        _controllers[2].Other = Answer(0);

        Assert.That(await write, Is.Null);
    }

    [Test]
    public async Task Write_NobodyAnswers_FailsAtTheTimeout()
    {
        _controllers[0].Silent = true;
        using var writer = new MetadataWriter([_controllers[0].Endpoint], TimeSpan.FromMilliseconds(50));

        Assert.That(await writer.AlterAsync("probe", "retention.ms", "7", CancellationToken.None), Does.EndWith("no answer"));
    }

    [Test]
    public void AnAnswerThatIsNoneOfKafkasIsNoOutcome()
    {
        _controllers[0].Other = [1, 2, 3];
        Assert.That(WriteAsync, Throws.TypeOf<InvalidDataException>());
    }

    private Task<string?> WriteAsync() =>
        _writer.AlterAsync("probe", "retention.ms", "7", CancellationToken.None).WaitAsync(TimeSpan.FromMinutes(1));

    private static byte[] Answer(short error) => (error == 0 ? new KafkaWriter().Int32(0).Count(1).Int16(0).Unsigned(0) : new KafkaWriter().Int32(0).Count(1).Int16(error).Text("no leader"))
        .Int8(2).Text("probe").Untagged().Untagged().Written.ToArray();
}

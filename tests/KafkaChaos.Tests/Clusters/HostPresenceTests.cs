using KafkaChaos.Clusters;
using NUnit.Framework;

namespace KafkaChaos.Tests.Clusters;

/// <summary>Who follows what goes on at a host that a step takes, or that dies.</summary>
public sealed class HostPresenceTests
{
    private static readonly DateTimeOffset Since = new(2030, 1, 1, 0, 0, 0, TimeSpan.Zero);

    private HostPresence _host = new();
    private List<DateTimeOffset> _left = [];

    [SetUp]
    public void Begin() => (_host, _left) = (new(), []);

    [Test]
    [CancelAfter(120_000)]
    public async Task HeBeginsAnewWhenItIsBack(CancellationToken token)
    {
        // The first never notices that the host is gone, the second breaks with it.
        TaskCompletionSource[] connections = [new(), new(), new()];
        var begun = 0;
        var following = _host.FollowAsync(present => connections[begun++].Task.WaitAsync(present), _left.Add, token);

        _host.Take();
        Assert.That(_host.AwaySince, Is.Null, "nobody has seen it vanish");
        _host.Leave(Since);
        Assert.That(_host.AwaySince, Is.EqualTo(Since));
        await Wait.UntilAsync("it to be told", TimeSpan.FromMinutes(1), _ => Task.FromResult(new Look(_left.Count == 1, "")), token);
        Assert.That(begun, Is.EqualTo(1), "while it is away nobody is asked");
        _host.Return();
        await Wait.UntilAsync("a second connection", TimeSpan.FromMinutes(1), _ => Task.FromResult(new Look(begun == 2, "")), token);
        _host.Take();
        connections[1].SetException(new IOException("broken"));
        _host.Leave(Since);
        _host.Return();
        await Wait.UntilAsync("a third connection", TimeSpan.FromMinutes(1), _ => Task.FromResult(new Look(begun == 3, "")), token);

        connections[2].SetResult();
        await following;
        Assert.That(_left, Is.EqualTo((DateTimeOffset[])[Since, Since]));
    }

    [Test]
    [CancelAfter(120_000)]
    public void OfAnAccidentHeHearsAtOnce(CancellationToken token)
    {
        Assert.That(() => _host.FollowAsync(_ => Task.FromException(new IOException("broken")), _left.Add, token), Throws.TypeOf<IOException>());
        Assert.That(_left, Is.Empty);
    }

    [Test]
    public void WhatEndsBeforeItVanishesIsKnown()
    {
        _host.Ended("kafka-a-1");
        _host.Take();
        _host.Ended("kafka-b-1");
        _host.Leave(Since);
        _host.Ended("kafka-c-1");

        Assert.That(_host.EndedBefore, Is.EqualTo((string[])["kafka-b-1"]));
    }
}

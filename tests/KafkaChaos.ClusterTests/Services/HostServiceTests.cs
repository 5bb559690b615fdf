using System.Net;
using System.Net.Sockets;
using KafkaChaos.Checking;
using KafkaChaos.Clusters;
using KafkaChaos.Histories;
using NUnit.Framework;

namespace KafkaChaos.ClusterTests;

/// <summary>A service that is a command on this machine, beside a Compose file with only its infrastructure.</summary>
internal sealed class HostServiceTests : ClusterTest
{
    private const string Records = "--input parcels --output shipped";

    // Its writes of the outage are in the relay's socket when it dies. They must not arrive after the heal.
    [Test, OnlyWithAll]
    public async Task Service_ThatCommitsEarly_LosesInputsAndLeavesNoProcess()
    {
        var plant = new HostedPlant(Runs);

        using var tool = await plant.StartAsync("killed-in-outage", $"{Records} --env BUG=commits-early");

        var run = await ReadAsync(plant, tool, exitCode: 1);
        Assert.That(run.Judge().Findings.Single(finding => finding.Verdict == Verdict.Failed).Cause, Does.Contain("committed offset"));
        Assert.That(run.History.Of<ServiceProcess>().Single(end => end.Change == ServiceChange.Ended).Connections, Is.GreaterThan(1));
        Assert.That(plant.Processes.Select(IsAlive), Is.EqualTo([false, false]));
        Assert.That(tool.Output.Split("can reach your files and your network"), Has.Length.EqualTo(2));
    }

    [OnlyWithAll]
    [TestCase("answers-early", 1)]
    [TestCase("none", 0)]
    public async Task Service_WithRequestsASetUpAndAQueryOnTheHost_FailsOnlyWithItsBug(string bug, int exitCode)
    {
        var plant = new HostedPlant(Runs);
        var connect = $"pg8000.connect('postgres', os.environ['DATABASE_HOST'], port={plant.DatabasePort})";
        var query = $"import os, pg8000; cursor = {connect}.cursor(); cursor.execute('select id from shipped')";

        // The set-up fails until the service has made its table.
        using var tool = await plant.StartAsync(
            "killed-in-outage",
            $"{plant.Requests} --env BUG={bug} --env DATABASE_HOST=localhost",
            "--set-up", $"/usr/bin/python3 -c \"{query}; print('is set up')\"",
            "--output-command", $"/usr/bin/python3 -c \"{query}; print(cursor.fetchall())\"");

        await ReadAsync(plant, tool, exitCode);
        var log = Directory.GetFiles(plant.Results, "shipping.set-up.log", SearchOption.AllDirectories).Single();
        Assert.That(await File.ReadAllTextAsync(log), Does.EndWith("is set up\n"));
    }

    [OnlyWithAll]
    [TestCase("avro", 0, "the sample's key has no marker")]
    [TestCase("protobuf", 0, "lost: 0 of")]
    [TestCase("gzip", 2, "No sample with the marker")]
    public async Task Service_WithABinaryFormat_IsFedFromItsOwnSample(string format, int exitCode, string message)
    {
        var plant = new HostedPlant(Runs) { Program = PlantedService.PathOf("binary.py") };

        using var tool = await plant.StartAsync(
            "coordinator-dies",
            $"{Records} --env FORMAT={format} --sample KAFKACHAOS-ID",
            "--set-up", $"/usr/bin/python3 '{plant.Program}' KAFKACHAOS-ID");

        var run = await ReadAsync(plant, tool, exitCode);
        Assert.That(tool.Output, Does.Contain(message));
        Assert.That(run.History.Of<ServiceInput>().DistinctBy(input => input.Partition).Count(), Is.EqualTo(exitCode == 0 ? 3 : 0));
    }

    [Test]
    [OnlyWithAll]
    public async Task Service_WithAGroupForRepliesThatNeverCome_IsTestedWithoutItsCommits()
    {
        var plant = new HostedPlant(Runs);

        // The group has joined when the first request comes.
        using var tool = await plant.StartAsync(
            "killed-in-outage", $"{plant.Requests} --output shipped --env AWAITS_REPLIES=yes --ready-after 8s");

        var run = await ReadAsync(plant, tool, exitCode: 0);
        Assert.That(run.History.Of<GroupIdle>().Select(idle => idle.Group), Is.EqualTo(["replies"]));
    }

    [Test]
    [OnlyWithAll]
    public async Task Service_BesideAnotherClientOfKafka_IsNotJudged()
    {
        var plant = new HostedPlant(Runs);
        using var tool = await plant.StartAsync("killed-in-outage", Records);
        await tool.PrintedAsync("shipping runs");

        using var stranger = new TcpClient("localhost", plant.KafkaPort);

        await ReadAsync(plant, tool, exitCode: 2);
        Assert.That(tool.Output, Does.Contain("a kill would prove nothing").And.Contain($"{Environment.ProcessId})"));
    }

    [OnlyWithAll]
    [TestCase("--input parcels", "Use --output shipped")]
    [TestCase("--output shipped", "Use --input parcels")]
    [TestCase("--input parcel --output shipped", "Use --input parcels")]
    [TestCase("--input parcels --output-command false", "The output command failed")]
    public async Task WarmUp_WithAMissingOrWrongOption_SaysWhichIsRight(string options, string message)
    {
        var plant = new HostedPlant(Runs);

        using var tool = await plant.StartAsync("starts-in-outage", options);

        await ReadAsync(plant, tool, exitCode: 2);
        Assert.That(tool.Output, Does.Contain(message));
    }

    [Test]
    public async Task Port_OfKafkaTheDatabaseOrTheRequests_IsRefusedIfTaken([Range(0, 2)] int which)
    {
        var plant = new HostedPlant(Runs);
        var port = new[] { plant.KafkaPort, plant.DatabasePort, plant.HttpPort }[which];
        using var other = new TcpListener(IPAddress.Loopback, port);
        other.Start();

        using var tool = await plant.StartAsync("starts-in-outage", $"{plant.Requests} --output shipped");

        Assert.That(await tool.ExitAsync(), Is.EqualTo(3), tool.Output);
        Assert.That(tool.Output, Does.Contain($"Port {port} is taken").And.Not.Contain("starting the cluster"));
    }

    [Test]
    [OnlyWithAll]
    public async Task Tool_Killed_LeavesNoProcessOfTheService()
    {
        var plant = new HostedPlant(Runs);
        using var tool = await plant.StartAsync("starts-in-outage", Records);
        await tool.PrintedAsync("has members");
        var trace = (await tool.TraceAsync(Engine))!;
        Assert.That(plant.Processes.Select(IsAlive), Is.EqualTo([true]));

        tool.Signal(Signal.Kill);

        await Wait.UntilAsync("everything to be removed", TimeSpan.FromMinutes(1), PollAsync, CancellationToken.None);

        async Task<Look> PollAsync(CancellationToken cancellationToken)
        {
            var ofEngine = await new Cleaner(Engine).LeftoversAsync(trace.Run, cancellationToken);
            List<string> left = [.. plant.Processes.Where(IsAlive), .. ofEngine];
            return new(left.Count == 0, string.Join(", ", left));
        }
    }

    // A process that has ended has no folder, also while nobody has collected it.
    private static bool IsAlive(string process) => Directory.Exists($"/proc/{process}/cwd");

    private static async Task<RecordedRun> ReadAsync(HostedPlant plant, ToolProcess tool, int exitCode)
    {
        Assert.That(await tool.ExitAsync(), Is.EqualTo(exitCode), tool.Output);
        var folder = Directory.GetDirectories(plant.Results, "*-shipping-*").Single();
        var run = await RecordedRun.ReadAsync(folder, CancellationToken.None);
        Assert.That(run.History.Of<LeftoverAudit>().Single().Items, Is.Empty);
        return run;
    }
}

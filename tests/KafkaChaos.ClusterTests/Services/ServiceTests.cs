using KafkaChaos.Checking;
using KafkaChaos.Clusters;
using KafkaChaos.Histories;
using NUnit.Framework;

namespace KafkaChaos.ClusterTests;

/// <summary>Real services in real outages. Debian's packages stand in for the official images.</summary>
internal sealed class ServiceTests : ClusterTest
{
    private const string Image = "kafkachaos/services:bookworm";
    private const string Records = "--service shipping --input parcels --output shipped --pause-at-most 25s";
    private const string Requests =
        "--service shipping --input http://shipping:8080/ --output shipped --env INPUT=http --pause-at-most 25s";

    private static readonly string Planted =
        Path.Combine(ToolProcess.Home, "tests/KafkaChaos.ClusterTests/Services/compose.yml");
    private static readonly string Example = Path.Combine(ToolProcess.Home, "docs/examples/billing/docker-compose.yml");
    private static readonly Lazy<Task<Dictionary<string, string>>> Variables = new(InstallAsync);

    private string Scenarios => Path.Combine(Runs, "scenarios");

    private string Results => Path.Combine(Runs, "results");

    [Test]
    public async Task Service_ThatCommitsEarly_LosesInputsAndTouchesNothingOutsideTheRun()
    {
        // A database of the team's, on another network of this machine.
        var neighbor = (await Command.DockerAsync(
            "", "run", "--detach", await ImageAsync(), "python", "-m", "http.server", "5432")).Trim();
        try
        {
            var address = await Command.DockerAsync(
                "", "inspect", "--format={{.NetworkSettings.Networks.bridge.IPAddress}}", neighbor);

            var judgement = await JudgeAsync(
                Planted, $"{Records} --env BUG=commits-early --env NEIGHBOR={address.Trim()}", "killed-in-outage");

            AssertFails(judgement, "service-lost", "committed offset");
            var log = await File.ReadAllTextAsync(
                Path.Combine(Directory.GetDirectories(Results)[0], "logs/services/shipping.log"));
            Assert.That(log, Does.Contain("starting with ***").And.Contain("neighbor: Network is unreachable"));
            var stored = Directory.EnumerateFiles(Runs, "*", SearchOption.AllDirectories);
            Assert.That(
                stored.Where(file => File.ReadAllText(file).Contains("not-for-the", StringComparison.Ordinal)),
                Is.Empty);
        }
        finally
        {
            await Command.DockerAsync("", "rm", "--force", neighbor);
        }
    }

    [OnlyWithAll]
    [TestCase($"{Records} --env BUG=consumer-dies", "coordinator-dies", "service-progress", "never came back")]
    [TestCase(
        $"{Requests} --env BUG=answers-early --answers-within 5s", "killed-in-outage", "service-lost", "answered 202")]
    [TestCase($"{Records} --env BUG=commits-stop", "coordinator-dies", "service-commits", "coordinator moved")]
    [TestCase($"{Requests} --env BUG=blocks", "starts-in-outage", "service-answers", "held its answer")]
    [TestCase($"{Records} --env BUG=needs-kafka", "starts-in-outage", "service-exits", "can't start during an outage")]
    [TestCase("--service rsyslog --input parcels --output shipped --pause-at-most 25s",
        "killed-in-outage", "service-lost", "committed offset")]
    public async Task Service_WithAUsualBug_FailsTheCheckOfThatBug(string options, string scenario, string check, string why) =>
        AssertFails(await JudgeAsync(Planted, options, scenario), check, why);

    [OnlyWithAll]
    [TestCase("false", 1)]
    [TestCase("true", 0)]
    public async Task Example_InTheFourFailures_PassesOnlyWithItsFix(string isFixed, int exitCode)
    {
        using var tool =
            await StartAsync(Example, $"--service billing --input orders --output invoices --env FIXED={isFixed}");

        Assert.That(await tool.ExitAsync(), Is.EqualTo(exitCode), tool.Output);
    }

    [Test]
    [OnlyWithAll]
    public async Task Run_KilledWithABuiltService_LeavesNoContainerVolumeOrImage()
    {
        using var tool = await StartAsync(Example, "--service billing --input orders --output invoices");
        await tool.PrintedAsync("db runs");
        var trace = (await tool.TraceAsync(Engine))!;
        Assert.That(trace.Items, Has.Some.StartsWith("image ").And.Some.EndsWith("_invoices"));

        tool.Signal(Signal.Kill);

        await Wait.UntilAsync(
            "the watcher to remove everything", TimeSpan.FromMinutes(1), PollAsync, CancellationToken.None);

        async Task<Look> PollAsync(CancellationToken cancellationToken)
        {
            var left = await new Cleaner(Engine).LeftoversAsync(trace.Run, cancellationToken);
            return new(left.Count == 0, string.Join(", ", left));
        }
    }

    private static void AssertFails(Judgement judgement, string check, string why)
    {
        var failed = judgement.Findings.Where(finding => finding.Verdict == Verdict.Failed).ToList();
        Assert.That(failed.Select(finding => finding.Property), Is.EqualTo([check]), judgement.ToString());
        Assert.That(failed[0].Cause, Does.Contain(why));
    }

    private static async Task<string> ImageAsync() => (await Variables.Value)["PYTHON_IMAGE"];

    private static async Task<Dictionary<string, string>> InstallAsync()
    {
        var (code, output) =
            await Command.TryAsync("", "/", Path.Combine(ToolProcess.Home, "offline/images/build"), "services");
        Assert.That(code, Is.Zero, output);
        var variables = new Dictionary<string, string> { ["PYTHON_IMAGE"] = Image, ["POSTGRES_IMAGE"] = Image };
        if ((await Command.TryAsync("", "/", "docker", "compose", "version")).Code != 0)
        {
            variables["PATH"] = await CondaPrograms.FindAsync("compose", ["docker-compose"], ["docker-compose>=5"]);
        }

        return variables;
    }

    private async Task<ToolProcess> StartAsync(string compose, string options, params string[] more) =>
        ToolProcess.Start(
            await Variables.Value, ["run", "service", compose, "--runs", Results, .. options.Split(' '), .. more]);

    private async Task<Judgement> JudgeAsync(string compose, string options, string scenario)
    {
        using var writer = await StartAsync(compose, options, "--write", Scenarios);
        Assert.That(await writer.ExitAsync(), Is.Zero, writer.Output);
        using var tool = ToolProcess.Start(
            await Variables.Value, "run", Directory.GetFiles(Scenarios, $"*-{scenario}.yaml")[0], "--runs", Results);
        Assert.That(await tool.ExitAsync(), Is.EqualTo(1), tool.Output);
        var run = await RecordedRun.ReadAsync(Directory.GetDirectories(Results).Single(), CancellationToken.None);
        Assert.That(run.History.Of<LeftoverAudit>().Single().Items, Is.Empty);
        return run.Judge();
    }
}

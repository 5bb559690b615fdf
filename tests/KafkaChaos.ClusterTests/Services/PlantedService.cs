using KafkaChaos.Checking;
using KafkaChaos.Histories;
using NUnit.Framework;

namespace KafkaChaos.ClusterTests;

/// <summary>Runs <c>run service</c>. Debian's packages stand in for the official images.</summary>
/// <param name="runs">The test's own folder.</param>
internal sealed class PlantedService(string runs)
{
    public const string Image = "kafkachaos/services:bookworm";
    public const string Records = "--service shipping --input parcels";
    public const string Requests = "--service shipping --input http://shipping:8080/ --env INPUT=http";

    /// <summary>Gets Compose and the image, and gives the variables by which the tool finds them.</summary>
    public static Lazy<Task<Dictionary<string, string>>> Variables { get; } = new(InstallAsync);

    public static string Compose { get; } = PathOf("compose.yml");

    /// <summary>The arguments that let it write to a database.</summary>
    public static IReadOnlyList<string> Database { get; } =
    [
        PathOf("database.yml"),
        "--output-container", "store",
        "--output-command", "psql -h 127.0.0.1 -U postgres -Atc 'select id from shipped'",
    ];

    /// <summary>The arguments that start another consumer of its input.</summary>
    public static IReadOnlyList<string> Neighbor { get; } = [PathOf("neighbor.yml"), "--with", "audit"];

    public string Results => Path.Combine(runs, "results");

    /// <summary>A lucky kill is repeated, and the last run decides.</summary>
    public string LastRun => Directory.GetDirectories(Results).MaxBy(Directory.GetCreationTimeUtc)!;

    public static string PathOf(string file) => Path.Combine(ToolProcess.Home, "tests/KafkaChaos.ClusterTests/Services", file);

    public static Task PrepareAsync() => Variables.Value;

    public async Task<ToolProcess> StartAsync(string compose, string options, params IEnumerable<string> more) =>
        ToolProcess.Start(
            await Variables.Value, ["run", "service", compose, .. more, "--runs", Results, .. options.Split(' ')]);

    /// <summary>Runs one of the failures, by the end of its name.</summary>
    public Task<Judgement> JudgeAsync(string failure, int exitCode, string options, params IEnumerable<string> more) =>
        JudgeAsync(failure, [exitCode], options, more);

    public async Task<Judgement> JudgeAsync(string failure, int[] exitCodes, string options, params IEnumerable<string> more)
    {
        var scenarios = Path.Combine(runs, "scenarios");
        using var writer = await StartAsync(Compose, options, [.. more, "--write", scenarios]);
        Assert.That(await writer.ExitAsync(), Is.Zero, writer.Output);

        using var tool = ToolProcess.Start(await Variables.Value, "run", scenarios, "--only", failure, "--runs", Results);
        Assert.That(await tool.ExitAsync(), Is.AnyOf(exitCodes), tool.Output);

        var run = await RecordedRun.ReadAsync(LastRun, CancellationToken.None);
        Assert.That(run.History.Of<LeftoverAudit>().Single().Items, Is.Empty);
        return run.Judge();
    }

    private static async Task<Dictionary<string, string>> InstallAsync()
    {
        await TestImages.MakeOfflineAsync("services");
        var variables = new Dictionary<string, string> { ["PYTHON_IMAGE"] = Image, ["POSTGRES_IMAGE"] = Image };
        if ((await Command.TryAsync("", "/", "docker", "compose", "version")).Code != 0)
        {
            variables["PATH"] = await CondaPrograms.FindAsync("compose", ["docker-compose"], ["docker-compose>=5"]);
        }

        return variables;
    }
}

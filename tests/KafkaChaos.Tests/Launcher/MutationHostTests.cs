using System.Diagnostics;
using System.IO.Pipes;
using System.Text.Json;
using KafkaChaos.Model;
using NUnit.Framework;

namespace KafkaChaos.Tests.Launcher;

/// <summary>The mutation tester loads these tests by reflection, so no compiler notices when the two stop fitting.</summary>
[SecondTier]
internal sealed class MutationHostTests
{
    private const string Host = "KafkaChaos.Mutation.dll";

    private string _folder = null!;

    [SetUp]
    public async Task PutTheHostBesideTheTests()
    {
        _folder = Directory.CreateTempSubdirectory("kafkachaos-mutants-").FullName;
        await Bash.RunAsync(
            _folder,
            """cp -Rs "$tests/." .; cp "$host" .""",
            ("tests", AppContext.BaseDirectory),
            ("host", Path.Combine(Repository.Root, "tests/KafkaChaos.Mutation/bin/Release/net11.0", Host)));
    }

    [TearDown]
    public void RemoveFolder() => Directory.Delete(_folder, recursive: true);

    [Test, CancelAfter(300_000)]
    public async Task Host_WithTheBuiltTests_ListsThemAndJudgesAStoredRun(CancellationToken token)
    {
        var name = $"kafkachaos-mutants-{Guid.NewGuid():N}";
        await using var pipe = new NamedPipeServerStream(name, PipeDirection.InOut, 1, default, PipeOptions.Asynchronous);
        using var answers = new StreamReader(pipe);
        var host = RunHostAsync(name, token);
        await Task.WhenAny(host, pipe.WaitForConnectionAsync(token));

        var list = pipe.IsConnected ? await answers.ReadLineAsync(token) : null;
        Assert.That(list, Is.Not.Null, list is null ? (await host).StandardError : "");
        var test = JsonSerializer.Deserialize<List<string>>(list!)!
            .FindIndex(listed => listed.Contains(nameof(Outages.StoredOutageTests), StringComparison.Ordinal));
        var requests = new StreamWriter(pipe) { AutoFlush = true };
        await requests.WriteLineAsync($$"""{ "Test": {{test}}, "Mutants": [], "Timeout": "00:01:00" }""");
        var outcome = await answers.ReadLineAsync(token);
        pipe.Disconnect();

        var ended = await host;
        Assert.That(ended.ExitStatus.ExitCode, Is.Zero, ended.StandardError);
        Assert.That(outcome, Does.Contain("\"Failure\":null"));
    }

    private Task<ProcessTextOutput> RunHostAsync(string pipe, CancellationToken token)
    {
        string[] arguments =
        [
            "exec", "--depsfile", "KafkaChaos.Tests.deps.json", "--runtimeconfig", "KafkaChaos.Tests.runtimeconfig.json",
            Host, "--serve-tests", pipe,
        ];
        var start = new ProcessStartInfo("dotnet", arguments)
        {
            WorkingDirectory = _folder,
            Environment = { ["KAFKACHAOS_HOME"] = Repository.Root, ["KAFKACHAOS_TESTS"] = "first", [ShardsAttribute.Variable] = null },
        };
        return ChildProcess.RunAsync(start, "", token);
    }
}

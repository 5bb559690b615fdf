using System.Diagnostics;
using System.Net.Sockets;
using KafkaChaos.Runs;
using NUnit.Framework;

namespace KafkaChaos.Tests.Commands;

/// <summary>Ctrl-C and SIGTERM end every verb within seconds, whatever it waits for.</summary>
[SecondTier]
public sealed class SignalTests
{
    private static readonly TimeSpan Patience = TimeSpan.FromSeconds(60);

    private string _folder = "";

    private string Pipe => Path.Combine(_folder, "three-zones.yaml");

    private string Socket => Path.Combine(_folder, "docker.sock");

    [SetUp]
    public void MakeFolder() => _folder = Directory.CreateTempSubdirectory("kafkachaos-signal-").FullName;

    [TearDown]
    public void RemoveFolder() => Directory.Delete(_folder, recursive: true);

    [TestCase("INT", "validate")]
    [TestCase("TERM", "validate")]
    [TestCase("INT", "check", "--scenario", "{scenario}")]
    [TestCase("TERM", "plan")]
    [TestCase("INT", "advise", "--brokers", "3")]
    public async Task WhileItReadsAFile(string signal, string verb, params string[] options)
    {
        using (var made = Process.Start("mkfifo", Pipe))
        {
            await made.WaitForExitAsync();
        }

        using var tool = Start(verb, [Pipe, .. options.Select(option => option.Replace("{scenario}", Scenario, StringComparison.Ordinal))]);
        // It opens when somebody reads it, who then waits for what is never written.
        await using var writer = await Task.Run(() => new FileStream(Pipe, FileMode.Open, FileAccess.Write)).WaitAsync(Patience);
        await EndsAsync(tool, signal);
    }

    [TestCase("INT", "run", "{scenario}", "--runs", "{folder}")]
    [TestCase("TERM", "run", "{scenario}", "--runs", "{folder}")]
    [TestCase("INT", "doctor", "{scenario}")]
    [TestCase("INT", "clean")]
    public async Task WhileItWaitsForAnEngine(string signal, string verb, params string[] arguments)
    {
        using var engine = new Socket(AddressFamily.Unix, SocketType.Stream, ProtocolType.Unspecified);
        engine.Bind(new UnixDomainSocketEndPoint(Socket));
        engine.Listen();
        using var tool = Start(verb, arguments.Select(one => one.Replace("{scenario}", Scenario, StringComparison.Ordinal).Replace("{folder}", _folder, StringComparison.Ordinal)));
        using var silent = await engine.AcceptAsync().WaitAsync(Patience);
        await EndsAsync(tool, signal);
    }

    private static string Scenario { get; } = Path.Combine(Repository.Root, "scenarios", "lose-one-zone-of-three.yaml");

    private Process Start(string verb, IEnumerable<string> arguments)
    {
        // What a shell starts in its background ignores SIGINT, and so does all below it.
        var start = new ProcessStartInfo("env", ["--default-signal=INT", "dotnet", Path.Combine(AppContext.BaseDirectory, "KafkaChaos.Tool.dll"), verb, .. arguments])
        {
            RedirectStandardError = true,
            RedirectStandardOutput = true,
        };
        start.Environment["DOCKER_HOST"] = $"unix://{Socket}";
        return Process.Start(start)!;
    }

    private static async Task EndsAsync(Process tool, string signal)
    {
        try
        {
            using var sent = Process.Start("kill", [$"-{signal}", $"{tool.Id}"]);
            await tool.WaitForExitAsync().WaitAsync(Patience);
            Assert.That((tool.ExitCode, await tool.StandardError.ReadToEndAsync()), Is.EqualTo((ExitCode.Cancelled, "cancelled\n")));
        }
        finally
        {
            tool.Kill();
        }
    }
}

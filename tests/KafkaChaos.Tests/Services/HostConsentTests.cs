using System.Diagnostics;
using KafkaChaos.Runs;
using NUnit.Framework;

namespace KafkaChaos.Tests.Services;

/// <summary>A file alone runs nothing on the user's machine. The tool asks before it looks for Docker.</summary>
[Platform("Linux")]
[SecondTier]
internal sealed class HostConsentTests
{
    [TestCase("host-command: [touch, ran], env: { LD_PRELOAD: evil.so }", "LD_PRELOAD=evil.so touch ran")]
    [TestCase("""image: app, set-up: "# Seed it.\ntouch ran" """, "sh -c '# Seed it.\n    touch ran'")]
    [TestCase("host-command: [touch, '', ' ran ']", "touch '' ' ran '")]
    [TestCase("image: app, set-up: 'touch ran ${KAFKACHAOS_SECRET_X}'", "sh -c 'touch ran ${KAFKACHAOS_SECRET_X}'")]
    public async Task Question_ToAPersonOnATerminal_HasTheWholeCommandWithoutValuesOfVariables(string keys, string shown)
    {
        var folder = Directory.CreateTempSubdirectory("kafkachaos-consent-");
        try
        {
            await File.WriteAllTextAsync(Path.Combine(folder.FullName, "app.yaml"), ScenarioWith(keys));

            var (code, screen) = await Terminal.RunAsync(
                folder.FullName,
                "dotnet \"$TOOL\" run app.yaml --runs runs",
                [($"  {shown}  (in".ReplaceLineEndings("\r\n"), "no")],
                ("TOOL", typeof(Tool.Home).Assembly.Location),
                ("KAFKACHAOS_SECRET_X", "zebra"));

            Assert.That(code, Is.EqualTo(ExitCode.Cancelled), screen);
            Assert.That(screen, Does.Not.Contain("zebra"));
        }
        finally
        {
            folder.Delete(recursive: true);
        }
    }

    [TestCase("host-command: [touch, ran], env: { LD_PRELOAD: evil.so }", "LD_PRELOAD=*** touch ***", "")]
    [TestCase("image: app, set-up: touch ran", "touch ***", "y\n")]
    [TestCase("image: app, set-up: MODE=fast touch ran", "***", "")]
    [TestCase("image: app, output-command: touch ran, output-container: localhost", "touch ***", "no\n")]
    [CancelAfter(120_000)]
    public async Task Run_OfAFileWithAHostCommand_ShowsItsProgramAndEndsWithoutAYes(
        string keys, string shown, string answer, CancellationToken cancellationToken)
    {
        var folder = Directory.CreateTempSubdirectory("kafkachaos-consent-");
        try
        {
            await File.WriteAllTextAsync(Path.Combine(folder.FullName, "app.yaml"), ScenarioWith(keys), cancellationToken);

            // A folder is a batch, which takes another way than one file.
            var (code, output) = await RunAsync(folder.FullName, answer.Length == 0 ? "app.yaml" : ".", answer, cancellationToken);

            Assert.That(code, Is.EqualTo(ExitCode.Cancelled), output);
            Assert.That(output, Does.Contain("can reach your files and your network"));
            Assert.That(output, Does.Contain($"  {shown}  (in {folder.FullName})"));

            // A batch has said in its results that it didn't start.
            string[] entries = answer.Length == 0 ? ["app.yaml"] : ["app.yaml", "runs"];
            Assert.That(folder.GetFileSystemInfos().Select(entry => entry.Name), Is.EquivalentTo(entries));
        }
        finally
        {
            folder.Delete(recursive: true);
        }
    }

    private static string ScenarioWith(string keys) => $$"""
        question: Does it?
        service: { name: app, input: { topic: in }, {{keys}} }
        steps: [{ after: 1s, kill: { service: app } }]
        topology:
          zones: { a: { combined: 1 } }
          kafka: { version: 4.3.1, metadata: kraft }
          topics: { in: { partitions: 1, replication: 1, min.insync.replicas: 1 } }
        """;

    private static async Task<(int Code, string Errors)> RunAsync(
        string folder, string scenarios, string answer, CancellationToken cancellationToken)
    {
        string[] arguments = [typeof(Tool.Home).Assembly.Location, "run", scenarios, "--runs", "runs"];
        using var tool = Process.Start(new ProcessStartInfo("dotnet", arguments)
        {
            WorkingDirectory = folder,
            RedirectStandardInput = true,
            RedirectStandardError = true,
        })!;
        await tool.StandardInput.WriteAsync(answer);
        tool.StandardInput.Close();
        var errors = await tool.StandardError.ReadToEndAsync(cancellationToken);
        await tool.WaitForExitAsync(cancellationToken);
        return (tool.ExitCode, errors);
    }
}

using System.Collections.Concurrent;
using System.Diagnostics;
using System.Text;
using KafkaChaos.Model;
using KafkaChaos.Runs;
using KafkaChaos.Tool;
using NUnit.Framework;

namespace KafkaChaos.Tests.Commands;

/// <summary>A process that runs the tool's commands for scripts, one after another, so that they share one start.</summary>
/// <remarks>
/// Most of a short command is .NET loading and compiling the tool. The tests can't call it in their own process,
/// because the working folder, the environment and the console belong to all tests that run at once.
/// </remarks>
internal sealed class WarmTool
{
    public const string Argument = "warm-tool";

    // The commands that only read and write files. Any other, and one in a checkout, gets a process of its own.
    private const string Function = """
        kafkachaos() {
          case ${KAFKACHAOS_HOME:-}${1:-} in init | plan | import | validate) ;; *) dotnet "$tool" "$@" 2>&1; return ;; esac
          local code
          env -0 >"$warm/environment"
          printf '%s\0' "$PWD" "$@" >"$warm/arguments"
          echo >"$warm/request"
          read -r code <"$warm/answer"
          cat "$warm/output"
          return "$code"
        }
        """;

    private static readonly ConcurrentBag<WarmTool> Idle = [];

    private readonly string _folder = Directory.CreateTempSubdirectory("kafkachaos-warm-").FullName;
    private Process? _process;

    /// <summary>Runs a script in which <c>kafkachaos</c> is the tool, whose two streams are one.</summary>
    public static async Task<(int Code, string Output)> TryAsync(
        string folder, string script, params (string Name, string Value)[] variables)
    {
        var tool = Idle.TryTake(out var idle) ? idle : await StartAsync();
        var ended = await Bash.TryAsync(folder, $"{Function}\n{script}", [.. variables, ("warm", tool._folder)]);
        Idle.Add(tool);
        return ended;
    }

    /// <summary>The same for a script that must succeed.</summary>
    public static async Task<string> RunAsync(
        string folder, string script, params (string Name, string Value)[] variables)
    {
        var (code, output) = await TryAsync(folder, script, variables);
        Assert.That(code, Is.Zero, $"{script}\n{output}");
        return output.Trim();
    }

    public static void StopAll()
    {
        while (Idle.TryTake(out var tool))
        {
            using var process = tool._process!;
            process.Kill();
            Directory.Delete(tool._folder, recursive: true);
        }
    }

    /// <summary>The process's side. It ends only when it is killed.</summary>
    public static async Task ServeAsync(string folder)
    {
        while (true)
        {
            await File.ReadAllTextAsync(Path.Combine(folder, "request"));
            var code = await InvokeAsync(folder);
            await using var answer = new FileStream(Path.Combine(folder, "answer"), FileMode.Open, FileAccess.Write);
            await answer.WriteAsync(Encoding.ASCII.GetBytes($"{code}\n"));
        }
    }

    private static async Task<WarmTool> StartAsync()
    {
        var tool = new WarmTool();
        await Bash.RunAsync(tool._folder, "mkfifo request answer");
        var start = new ProcessStartInfo("dotnet", [typeof(WarmTool).Assembly.Location, Argument, tool._folder]);
        start.Environment["KAFKACHAOS_HOME"] = "";
        if (OperatingSystem.IsLinux())
        {
            start.KillOnParentExit = true;
        }

        tool._process = ChildProcess.Start(start, input: "");
        return tool;
    }

    private static async Task<int> InvokeAsync(string folder)
    {
        await using var output = new StreamWriter(Path.Combine(folder, "output"));
        var both = TextWriter.Synchronized(output);
        try
        {
            TakeEnvironment(await WordsAsync("environment"));
            var words = await WordsAsync("arguments");
            Directory.SetCurrentDirectory(words[0]);
            Console.SetOut(both);
            Console.SetError(both);
            return await Guarded.InvokeAsync(new CommandTree(), words[1..]);
        }
        catch (Exception crash)
        {
            // Without an answer, the script would wait forever.
            await both.WriteLineAsync($"{crash}");
            return ExitCode.Internal;
        }

        async Task<string[]> WordsAsync(string name) =>
            (await File.ReadAllTextAsync(Path.Combine(folder, name))).Split('\0')[..^1];
    }

    private static void TakeEnvironment(string[] assignments)
    {
        foreach (var name in Environment.GetEnvironmentVariables().Keys.Cast<string>())
        {
            Environment.SetEnvironmentVariable(name, null);
        }

        foreach (var parts in assignments.Select(assignment => assignment.Split('=', 2)))
        {
            Environment.SetEnvironmentVariable(parts[0], parts[1]);
        }
    }
}

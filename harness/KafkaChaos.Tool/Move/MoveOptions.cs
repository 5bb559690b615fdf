using System.CommandLine;
using KafkaChaos.Importing;

namespace KafkaChaos.Tool;

/// <summary><c>plan TODAY --move-to WANTED</c>: the runbook of a move, in place of what survives which loss.</summary>
internal sealed class MoveOptions
{
    private const string ByReconfig = "reconfig";

    private readonly Option<string?> _wanted = WantedOption("Print the runbook that moves the cluster to this topology.");
    private readonly Option<string?> _method = MethodOption();

    private readonly Option<string?> _folder = new("--files")
    {
        Description = "With --move-to: the folder for the reassignment files.",
        HelpName = "folder",
    };

    /// <param name="verb">Gets the options.</param>
    /// <param name="others">What asks another question.</param>
    public MoveOptions(Command verb, params Option[] others)
    {
        Option[] own = [_wanted, _method, _folder];
        Array.ForEach(own, verb.Options.Add);
        verb.Validators.Add(given =>
        {
            var isAsked = given.GetResult(_wanted) is not null;
            if (Array.Find(isAsked ? others : own, option => given.GetResult(option) is { Implicit: false }) is { } misplaced)
            {
                given.AddError(isAsked
                    ? $"plan: --move-to shows a runbook, and {misplaced.Name} asks something else; give one of them"
                    : $"plan: {misplaced.Name} needs --move-to and the topology that you want");
            }
        });
    }

    public static Option<string?> WantedOption(string description) => new("--move-to")
    {
        Description = description,
        HelpName = "file or name",
        CompletionSources = { BuiltIns.LayoutNames },
    };

    public static Option<string?> MethodOption() => new Option<string?>("--voters-by")
    {
        HelpName = "method",
        Description = "How a move changes ZooKeeper's voters: restart or reconfig. "
            + "[default: reconfig if the ensemble is dynamic, else restart]",
    }.AcceptOnlyFromAmong("restart", ByReconfig);

    public static VoterMethod? MethodOf(string? word) =>
        word is null ? null : word == ByReconfig ? VoterMethod.Reconfig : VoterMethod.Restart;

    public bool Asks(ParseResult parsed) => parsed.GetValue(_wanted) is not null;

    /// <exception cref="ScenarioException">The wanted layout is wrong, or no runbook leads there.</exception>
    public int Show(ParseResult parsed, string name, Topology today, ReportFormat format)
    {
        var path = BuiltIns.FindTopology(parsed.GetValue(_wanted)!);
        var read = ScenarioReader.ReadTopology(path);
        var request = new MoveRequest(today, read.Topology ?? throw new ScenarioException(read.Problems))
        {
            Method = MethodOf(parsed.GetValue(_method)),
        };
        if (MoveObjections.Of(request).ToList() is { Count: > 0 } objections)
        {
            throw new ScenarioException([.. objections.Select(objection => Problem.Of(path, objection))]);
        }

        // A mistyped name under deployment could keep another node than was meant.
        foreach (var warning in read.Problems)
        {
            Console.Error.WriteLine(warning);
        }

        var runbook = MovePlanner.Of(name, AnswerOptions.NameOf(path), request);
        WriteFiles(runbook, parsed.GetValue(_folder));
        RunbookReport.Write(StandardOutput.Console(), runbook, format);
        return ExitCode.Passed;
    }

    // Beside the runbook, which may be for a program.
    private static void WriteFiles(Runbook runbook, string? folder)
    {
        if (runbook.Files.Count == 0)
        {
            return;
        }

        if (folder is null)
        {
            Console.Error.WriteLine("--files FOLDER writes the reassignment files.");
            return;
        }

        TeamFolder.Write([.. runbook.Files.Select(file => FileOf(Path.Combine(folder, file.Key), file.Value))]);
        Console.Error.WriteLine(SafeText.Line($"Wrote {runbook.Files.Count} reassignment files to {folder}."));
    }

    private static TeamFile FileOf(string path, string text) => TeamFile.Renewable(path, text, "plan --move-to");
}

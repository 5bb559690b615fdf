using System.IO.Enumeration;
using System.Text.RegularExpressions;
using KafkaChaos.Model;
using KafkaChaos.Reports;
using KafkaChaos.Tool;

namespace KafkaChaos.Tests.Commands;

/// <summary>A node's file at one of its starts.</summary>
internal sealed record StartedFile(string Node, Dictionary<string, string> Lines);

/// <summary>Edits a team's files as a person would who has only the text of <c>plan --verbose</c>.</summary>
/// <param name="plan">Is only printed.</param>
/// <param name="files">By node.</param>
internal sealed partial class PrintedEdits(UpgradePlan plan, Dictionary<string, Dictionary<string, string>> files)
{
    private readonly string _runbook = Print(plan);

    public List<StartedFile> Starts { get; } = [];

    public static string Print(UpgradePlan plan, ReportFormat format = ReportFormat.Table)
    {
        using var text = new StringWriter();
        var console = StandardOutput.Plain(text);
        console.Profile.Width = 10_000;
        UpgradeReport.Write(console, plan, format, reasons: true);
        return text.ToString();
    }

    /// <summary>Every variable has its own name as its value.</summary>
    public static string Fill(string text) => Placeholder.Fill(text, variable => variable);

    public void Follow(int stage, bool isRollback)
    {
        var chapter = _runbook.Split($"\nStage {stage}: ")[1].Split("\nStage ")[0];
        var section = chapter.Split("\nRollback")[isRollback ? 1 : 0];
        foreach (var lines in StepNumber().Split(section.TrimEnd()).Skip(1).Select(item => item.Split('\n', StringSplitOptions.TrimEntries)))
        {
            var nodes = Name().Matches(HostOrZone().Replace(lines[0], "")).Select(match => match.Value).Distinct()
                .Where(name => files.ContainsKey(name) || name.StartsWith("controller-", StringComparison.Ordinal))
                .ToList();
            var isCopy = lines[0].StartsWith("Install", StringComparison.Ordinal);
            foreach (var node in nodes)
            {
                files[node] = isCopy ? new(files[nodes[^1]]) : files[node];
                Do(node, lines[0], lines[1..]);
            }
        }
    }

    private static IEnumerable<string> Printed(string[] code) => !code[0].StartsWith("printf", StringComparison.Ordinal)
        ? code
        : ShellWord().Matches(string.Join(' ', code)).Skip(2).Select(word => Fill(Regex.Unescape(word.Groups["text"].Value)));

    private void Do(string node, string text, string[] code)
    {
        if (text.StartsWith("Start", StringComparison.Ordinal) || text.StartsWith("Restart", StringComparison.Ordinal))
        {
            Starts.Add(new(node, new(files[node])));
        }
        else if (code is [var command] && command.Replace("\"${CONFIG:?}\"", node, StringComparison.Ordinal).Split(' ')
            is ["cp", "-p", var source, var target])
        {
            files[target] = new(files[source]);
        }
        else if (text.TrimEnd('.').Split("remove any ") is [_, var keys])
        {
            var clauses = keys.Split(", and set");
            var patterns = clauses[0].Split([", ", " or "], StringSplitOptions.None);
            files[node] = files[node]
                .Where(line => !patterns.Any(key => FileSystemName.MatchesSimpleExpression(key, line.Key)))
                .ToDictionary();
            Set(files[node], clauses.Length > 1 ? Printed(code) : [], isNew: true);
        }
        else if (text.Contains("In the properties file", StringComparison.Ordinal))
        {
            var keepsOwn = text.Contains("if it is missing", StringComparison.Ordinal);
            var lines = Printed(code).Where(line => !keepsOwn || !files[node].ContainsKey(line.Split('=')[0]));
            Set(files[node], lines, isNew: text.Contains(", add", StringComparison.Ordinal));
        }
    }

    // It throws if the plan adds what is there, or changes or refers to what isn't.
    private static void Set(Dictionary<string, string> file, IEnumerable<string> lines, bool isNew)
    {
        foreach (var parts in lines.Where(line => line != "").Select(line => line.Split('=', 2)))
        {
            file[parts[0]] = file.ContainsKey(parts[0]) == isNew
                ? throw new InvalidDataException($"the plan is wrong about whether the file has {parts[0]}")
                : Reference().Replace(parts[1], key => file[key.Groups[1].Value]);
        }
    }

    [GeneratedRegex(@"\n  [0-9]+\.[0-9]+ +")]
    private static partial Regex StepNumber();

    [GeneratedRegex(@"[\w-]+")]
    private static partial Regex Name();

    [GeneratedRegex(@"\([^)]*\)|in zone \w+")]
    private static partial Regex HostOrZone();

    [GeneratedRegex("""'(?<text>[^']*)'|"(?<text>(\\.|[^"])*)"|(?<text>[^\s\\]+)""")]
    private static partial Regex ShellWord();

    [GeneratedRegex("<([a-z._]+)>")]
    private static partial Regex Reference();
}

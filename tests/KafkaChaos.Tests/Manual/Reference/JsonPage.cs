using System.Reflection;
using KafkaChaos.Checking;
using KafkaChaos.Tool;
using static KafkaChaos.Tests.Manual.ReferencePage;

namespace KafkaChaos.Tests.Manual;

/// <summary>Writes the keys that <c>--format json</c> prints.</summary>
internal static class JsonPage
{
    // A type that a command prints names that command in the tag "output" of its comment.
    private static IEnumerable<(string Command, Type Output)> Outputs => typeof(CommandTree).Assembly.GetTypes()
        .Select(type => (Command: Comments.Find(type, "output") ?? "", Output: type))
        .Where(output => output.Command.Length > 0)
        .OrderBy(output => output.Command, StringComparer.Ordinal);

    public static string Write()
    {
        var page = new ReferencePage("JSON output", "`VerdictSchema` and the comments of the types that are printed");
        var commands = CommandTree.Visible(new CommandTree()).OfType<Verb>()
            .Where(verb => verb is not RunSubcommand && verb.HasOption(FormatOption.Name));
        page.Add($"These commands take `--format json`: {Codes(commands.Select(verb => verb.Name))}. "
            + "The keys keep their meaning in later releases. Sentences may change, so don't parse them.");
        page.Add("A `?` marks a key that may be absent or null. A *time* is a whole number of nanoseconds.");

        page.Add("## A verdict");
        page.Add("`run`, `up`, `watch`, `check` and `show` print what `verdict.json` has, "
            + "and a suite prints a list of those. "
            + "It has a [schema](../scenarios/schema/verdict.schema.json). "
            + $"Its first key is `format`. {VerdictSchema.Meanings["Judgement.format"]}");
        var verdict = new JsonTable((_, key) => Plain(VerdictSchema.MeaningOf(key)));
        page.Add(verdict.Of(typeof(Judgement)));
        AddConstants(page, "Reason codes", "reasonCode", typeof(ReasonCodes));
        AddConstants(page, "Metric ids", "id", typeof(FigureIds));

        foreach (var (command, output) in Outputs)
        {
            page.Add($"## {Code(command)}");
            page.Add(Comments.Of(output));
            page.Add(JsonTable.FromComments.Of(output));
        }

        return page.ToString();
    }

    private static void AddConstants(ReferencePage page, string heading, string key, Type constants)
    {
        var fields =
            constants.GetFields(BindingFlags.Public | BindingFlags.Static).OrderBy(field => field.MetadataToken);
        page.Add($"### {heading}");
        page.AddTable(
            [Code(key), "Meaning"],
            fields.Select(field => new[] { Code($"{field.GetValue(null)}"), Comments.Of(field) }));
    }
}

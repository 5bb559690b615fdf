using System.CommandLine;

namespace KafkaChaos.Tool;

/// <summary><c>schema [scenario|topology|cluster|batch|verdict] [--write]</c>: the JSON schemas of files, for editors and programs.</summary>
internal static class SchemaVerb
{
    private const string Ending = ".schema.json";

    public static IReadOnlyList<SourceFile> All =>
        [.. Schemas.All, WatchFile.Schema, BatchFile.Schema, new(VerdictSchema.FileName, VerdictSchema.Text)];

    public static Command Create()
    {
        var which = new Argument<string>("which")
        {
            Description = "scenario, topology, cluster, batch (a suite file) or verdict.",
            DefaultValueFactory = _ => "scenario",
        };
        // Every command builds this one, and making the schemas to ask for their names would slow each of them down.
        which.AcceptOnlyFromAmong("scenario", "topology", "cluster", "batch", "verdict");
        var write = new Option<bool>("--write") { Description = "Write all schemas into scenarios/schema instead." };
        var verb = new Verb(
            "schema",
            "Print the JSON schema of a file format, for your editor.",
            "schema > scenario.schema.json",
            "schema verdict") { which, write };
        verb.SetAction(parsed =>
        {
            if (parsed.GetValue(write))
            {
                WriteAll();
            }
            else
            {
                Console.Out.Write(All.First(schema => Word(schema) == parsed.GetValue(which)).Text);
            }

            return ExitCode.Passed;
        });
        return verb;
    }

    /// <summary>What <c>--write</c> puts below a folder.</summary>
    public static List<TeamFile> FilesBelow(string top) =>
    [
        .. from schema in All
           let path = Path.Combine(top, "scenarios", "schema", schema.Path)
           select TeamFile.Renewable(path, schema.Text, "schema --write") with { Remedy = "Move it away, and try again." },
    ];

    private static string Word(SourceFile schema) => schema.Path[..^Ending.Length];

    private static void WriteAll()
    {
        var files = FilesBelow(Home.Path ?? ".");
        TeamFolder.Write(files);
        files.ForEach(file => Console.Out.WriteLine($"{file.Path}: written"));
    }
}

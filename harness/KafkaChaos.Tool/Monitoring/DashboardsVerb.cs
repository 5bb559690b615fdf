using System.CommandLine;
using KafkaChaos.Extensions.Monitoring;

namespace KafkaChaos.Tool;

/// <summary><c>dashboards FOLDER</c>: files with which a team watches its own clusters.</summary>
internal static class DashboardsVerb
{
    public static Command Create()
    {
        var folder = new Argument<string>("folder") { Description = "Where to write them. Files of the same names are replaced." };
        var verb = new Verb(
            "dashboards",
            "Write Grafana dashboards and alert rules for your clusters.",
            "dashboards monitoring") { folder };
        verb.SetAction(parsed =>
        {
            foreach (var (name, text) in DashboardFolder.Files)
            {
                var path = Path.Combine(parsed.GetValue(folder)!, name);
                Directory.CreateDirectory(Path.GetDirectoryName(path)!);
                File.WriteAllText(path, text);
                Console.Out.WriteLine(SafeText.Line(path));
            }

            return ExitCode.Passed;
        });
        return verb;
    }
}

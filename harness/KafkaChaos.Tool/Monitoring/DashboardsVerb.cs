using System.CommandLine;
using System.Text.RegularExpressions;
using KafkaChaos.Extensions.Monitoring;
using KafkaChaos.Importing;

namespace KafkaChaos.Tool;

/// <summary><c>dashboards FOLDER</c>: files with which a team watches its own clusters.</summary>
internal static class DashboardsVerb
{
    // The address of Prometheus in Grafana's data source, which the manual asks teams to fill in.
    private static Regex Address => field ??= new(@"(?<=access: proxy, url: )[^,\n]+");

    public static Command Create()
    {
        var folder = new Argument<string>("folder") { Description = "Where to write them. Your own or edited files are never replaced." };
        var verb = new Verb(
            "dashboards",
            "Write Grafana dashboards and alert rules for your clusters.",
            "dashboards monitoring") { folder };
        verb.SetAction(parsed =>
        {
            var top = parsed.GetValue(folder)!;
            var files = DashboardFolder.Files.Select(file => FileOf(Path.Combine(top, file.Key), file.Value)).ToList();
            TeamFolder.Write(files);
            files.ForEach(file => Console.Out.WriteLine(SafeText.Line(file.Path)));
            return ExitCode.Passed;
        });
        return verb;
    }

    private static TeamFile FileOf(string path, string text)
    {
        var file = TeamFile.Renewable(path, text, "dashboards");
        if (Address.Match(text) is not { Success: true } usual
            || Address.Match(ImportContext.TextOf(path) ?? "") is not { Success: true } own)
        {
            return file;
        }

        return file with
        {
            Text = Address.Replace(file.Text, _ => own.Value),
            IsOurs = old => file.IsOurs(Address.Replace(old, _ => usual.Value)),
        };
    }
}

using System.CommandLine;
using KafkaChaos.Clusters;
using KafkaChaos.Extensions.Monitoring;

namespace KafkaChaos.Tool;

/// <summary><c>export</c>: what a run that is watched starts for itself (see <see cref="KafkaExporter"/>).</summary>
internal static class ExportVerb
{
    public const string Name = "export";

    public static Command Create()
    {
        var run = new Argument<string>("run");
        var port = new Argument<int>("port");
        var bootstrap = new Argument<string>("bootstrap");
        var groups = new Argument<string[]>("groups") { Arity = ArgumentArity.ZeroOrMore };
        var verb = new Command(Name, "Serve a cluster's metrics while its run goes on, or is kept. Started by run.") { run, port, bootstrap, groups };
        verb.Hidden = true;
        verb.SetAction(async (parsed, _) =>
        {
            using var exporter = new KafkaExporter(KafkaExporter.Access(parsed.GetValue(bootstrap)!), parsed.GetValue(groups)!);
            using var server = MetricsServer.Start(() => exporter.Latest, parsed.GetValue(port));
            await exporter.RunAsync(() => Platforms.Stands(parsed.GetValue(run)!));
            return ExitCode.Passed;
        });
        return verb;
    }
}

using CliWrap;
using CliWrap.Buffered;
using Docker.DotNet.Models;
using KafkaChaos.Checking;
using KafkaChaos.Clusters;
using KafkaChaos.Model;
using KafkaChaos.Reports;
using KafkaChaos.Runs;
using KafkaChaos.Scenarios;
using KafkaChaos.Tool;

namespace KafkaChaos.Benchmarks;

/// <summary>Counts how many planted defects the scenarios with the tag <c>release</c> catch, one defect at a time.</summary>
internal static class DefectsBenchmark
{
    // Only the benchmark reads this line of Planted.java. No check knows it.
    private const string Marker = "The planted defect acted: ";

    public static async Task<int> RunAsync(IReadOnlyList<Defect> defects, string runs, CancellationToken token)
    {
        using var engine = await DockerEngine.ConnectAsync(token);
        var caught = 0;
        foreach (var ofRelease in defects.GroupBy(defect => defect.Release))
        {
            var image = await BuildAsync(engine, ofRelease.Key, token);
            try
            {
                foreach (var defect in ofRelease)
                {
                    caught += await IsCaughtAsync(defect, image, runs, token) ? 1 : 0;
                }
            }
            finally
            {
                await engine.Client.Images.DeleteImageAsync(image, new ImageDeleteParameters(), CancellationToken.None);
            }
        }

        Console.Out.WriteLine($"Caught: {caught} of {defects.Count}.");
        return ExitCode.Passed;
    }

    private static string SoftwareOf(Release release) => release.Kind == NodeKind.Kafka ? "kafka" : "zookeeper";

    /// <returns>A name that no run uses unless its topology states it.</returns>
    private static async Task<string> BuildAsync(DockerEngine engine, Release release, CancellationToken token)
    {
        var source = new ImageSource(engine, Home.Files, Console.Error.WriteLine);
        var sound = await source.GetAsync(release.Kind, release.Version, ImageFlavour.Any, token);
        var software = SoftwareOf(release);

        // An image that was built here has its class path in a file.
        var ofBuilt = release.Kind == NodeKind.Kafka ? "/opt/kafka/libs" : "/opt/zookeeper/lib";
        var folder = sound.Archive is null ? sound.ClassPath[^1][..^"/*".Length] : ofBuilt;
        var name = $"kafkachaos-defective/{software}:{release.Version}";
        var script = Path.Combine(Home.Files, "harness/KafkaChaos.Benchmarks/Defects/build");
        var built = await Cli.Wrap("bash").WithArguments([script, software, sound.Reference, folder, name])
            .WithEnvironmentVariables(variables => variables.Set(engine.Endpoint.Variable.Name, engine.Endpoint.Variable.Value))
            .WithValidation(CommandResultValidation.None)
            .ExecuteBufferedAsync(token);
        return built.IsSuccess ? name : throw new EnvironmentException(
            $"The defects can't be planted in {release}.",
            script,
            built.StandardError.Trim(),
            "a JDK, Javassist, and the classes that Defects.java names",
            "install what is missing, or correct the patch");
    }

    private static async Task<bool> IsCaughtAsync(Defect defect, string image, string runs, CancellationToken token)
    {
        var team = $$"""
            {{SoftwareOf(defect.Release)}}:
              version: {{defect.Release.Version}}
              image: { name: "{{image}}", env: { KAFKACHAOS_DEFECT: {{defect.Name}} } }
            """;
        var software = YamlEdit.Map(YamlDocument.Parse(team, defect.Name, new Problems()));
        var read = ReleaseVariant.With(BuiltInScenarios.Read(defect.Scenario)!, software, "with a planted defect");
        RunResult result;
        using (var view = ProgressView.Create())
        {
            result = await Run.ExecuteAsync(read, Home.Options(runs, keep: false, agent: true), view, token);
        }

        token.ThrowIfCancellationRequested();
        var hasActed = Directory.EnumerateFiles(result.Folder.Logs, "*.log")
            .SelectMany(File.ReadLines)
            .Any(line => line.Contains(Marker + defect.Name, StringComparison.Ordinal));
        var failed = result.Judgement.Findings.Where(finding => finding.Verdict == Verdict.Failed)
            .Select(finding => finding.Property)
            .Distinct()
            .ToList();
        var isCaught = hasActed && failed.Intersect(defect.Harms).Any();
        var outcome = isCaught ? "caught" : hasActed ? "missed" : "never acted";
        var checks = failed.Count > 0 ? string.Join(", ", failed) : $"none ({result.Judgement.Verdict})";
        Console.Out.WriteLine($"{defect.Name}: {outcome}. Failed checks: {checks}. Run: {result.Folder.Path}");
        return isCaught;
    }
}

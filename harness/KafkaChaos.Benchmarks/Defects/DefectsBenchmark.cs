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

/// <summary>Counts the planted and real bugs that the scenarios with the tag <c>release</c> catch, one at a time.</summary>
internal static class DefectsBenchmark
{
    public static async Task<int> RunAsync(IReadOnlyList<Defect> defects, string runs, CancellationToken token)
    {
        using var engine = await DockerEngine.ConnectAsync(token);
        var counts = new List<CatchCount>();
        foreach (var ofImage in defects.GroupBy(defect => (defect.Release, NeedsPatch: defect.Published is null)))
        {
            var image = ofImage.Key.NeedsPatch ? await BuildAsync(engine, ofImage.Key.Release, token) : null;
            try
            {
                foreach (var defect in ofImage)
                {
                    counts.Add(await CountAsync(defect, image, runs, token));
                }
            }
            finally
            {
                if (image is not null)
                {
                    await engine.Client.Images.DeleteImageAsync(image, new ImageDeleteParameters(), CancellationToken.None);
                }
            }
        }

        foreach (var line in CatchCount.Summarize(counts))
        {
            Console.Out.WriteLine(line);
        }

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
            "a JDK, Javassist, and the classes that Defects.java and RealBugs.java name",
            "install what is missing, or correct the patch");
    }

    private static async Task<CatchCount> CountAsync(Defect defect, string? image, string runs, CancellationToken token)
    {
        var count = await CatchCount.MeasureAsync(defect, () => IsCaughtAsync(defect, image, runs, token));
        if (count.Runs > 1)
        {
            var verdict = count.IsCaught ? "which counts" : "which doesn't count";
            Console.Out.WriteLine($"{defect.Name}: caught in {count.Catches} of {count.Runs} runs, {verdict}.");
        }

        return count;
    }

    /// <param name="defect">Its scenario is read.</param>
    /// <param name="image">The one with the patches; null for a published release.</param>
    private static ReadResult ReadScenario(Defect defect, string? image)
    {
        var patched = $$"""image: { name: "{{image}}", env: { KAFKACHAOS_DEFECT: {{defect.Name}} } }""";
        var team = $"""
            {SoftwareOf(defect.Release)}:
              version: {defect.Release.Version}
              {(image is null ? "" : patched)}
            """;
        var software = YamlEdit.Map(YamlDocument.Parse(team, defect.Name, new Problems()));
        var label = defect.IsReal ? "with a real bug" : "with a planted defect";
        return ReleaseVariant.With(BuiltInScenarios.Read(defect.Scenario)!, software, label);
    }

    private static async Task<bool> IsCaughtAsync(Defect defect, string? image, string runs, CancellationToken token)
    {
        var read = ReadScenario(defect, image);
        RunResult result;
        using (var view = ProgressView.Create())
        {
            result = await Run.ExecuteAsync(read, Home.Options(runs, keep: false, agent: true), view, token);
        }

        token.ThrowIfCancellationRequested();
        var logLines = Directory.EnumerateFiles(result.Folder.Logs, "*.log").SelectMany(File.ReadLines);
        var failed = result.Judgement.Findings.Where(finding => finding.Verdict == Verdict.Failed)
            .Select(finding => finding.Property)
            .Distinct()
            .ToList();
        var outcome = defect.Judge(logLines, failed);

        // Only the scenarios for real bugs make random choices.
        var words = outcome switch
        {
            DefectOutcome.Caught when defect.IsReal => $"caught with seed {read.Required.Seed}",
            DefectOutcome.Caught => "caught",
            DefectOutcome.Missed => "missed",
            _ => "never acted",
        };
        var checks = failed.Count > 0 ? string.Join(", ", failed) : $"none ({result.Judgement.Verdict})";
        Console.Out.WriteLine($"{defect.Name}: {words}. Failed checks: {checks}. Run: {result.Folder.Path}");
        return outcome == DefectOutcome.Caught;
    }
}

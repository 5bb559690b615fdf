using System.Diagnostics;
using Docker.DotNet.Models;
using KafkaChaos.Checking;
using KafkaChaos.Clusters;
using KafkaChaos.Model;
using KafkaChaos.Reports;
using KafkaChaos.Runs;
using KafkaChaos.Tool;

namespace KafkaChaos.Benchmarks;

/// <summary>Counts the bugs that the <c>release</c> scenarios and the rehearsal of an upgrade catch, one at a time.</summary>
internal static class DefectsBenchmark
{
    public static async Task<int> RunAsync(IReadOnlyList<Defect> defects, string runs, CancellationToken token)
    {
        using var engine = await DockerEngine.ConnectAsync(token);
        var source = new ImageSource(engine, Home.Files, Console.Error.WriteLine);
        var counts = new List<CatchCount>();
        foreach (var ofImage in defects.GroupBy(defect => (defect.Release, NeedsPatch: defect.Published is null)))
        {
            var (release, needsPatch) = ofImage.Key;
            List<string> images = [];
            try
            {
                if (needsPatch)
                {
                    images.Add(await BuildAsync(engine, source, release, token));
                    var used = ofImage.SelectMany(defect => defect.ReadScenario().Required.NodeReleases);
                    foreach (var sound in used.Where(other => other.Kind == release.Kind).Except([release]))
                    {
                        images.Add(await TagAsync(engine, source, sound, token));
                    }
                }

                foreach (var defect in ofImage)
                {
                    counts.Add(await CountAsync(defect, runs, token));
                }
            }
            finally
            {
                foreach (var image in images)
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

    private static string ImageOf(Release release) => $"{Defect.RepositoryOf(release)}:{release.Version}";

    // A topology names one image for all releases of an upgrade, so those without the bug need that name, too.
    private static async Task<string> TagAsync(
        DockerEngine engine, ImageSource source, Release release, CancellationToken token)
    {
        var sound = await source.GetAsync(release.Kind, release.Version, ImageFlavour.Any, token);
        var tag = new ImageTagParameters { RepositoryName = Defect.RepositoryOf(release), Tag = release.Version };
        await engine.Client.Images.TagImageAsync(sound.Reference, tag, token);
        return ImageOf(release);
    }

    private static async Task<string> BuildAsync(
        DockerEngine engine, ImageSource source, Release release, CancellationToken token)
    {
        var sound = await source.GetAsync(release.Kind, release.Version, ImageFlavour.Any, token);
        var software = Defect.SoftwareOf(release);

        // An image that was built here has its class path in a file.
        var ofBuilt = release.Kind == NodeKind.Kafka ? "/opt/kafka/libs" : "/opt/zookeeper/lib";
        var folder = sound.Archive is null ? sound.ClassPath[^1][..^"/*".Length] : ofBuilt;
        var name = ImageOf(release);
        var script = Path.Combine(Home.Files, "harness/KafkaChaos.Benchmarks/Defects/build");
        var start = new ProcessStartInfo("bash", [script, software, sound.Reference, folder, name]);
        start.Environment[engine.Endpoint.Variable.Name] = engine.Endpoint.Variable.Value;
        var built = await ChildProcess.RunAsync(start, "", token);
        return built.ExitStatus.ExitCode == 0 ? name : throw new EnvironmentException(
            $"The defects can't be planted in {release}.",
            script,
            built.StandardError.Trim(),
            "a JDK, Javassist, and the classes that the patches name",
            "install what is missing, or correct the patch");
    }

    private static async Task<CatchCount> CountAsync(Defect defect, string runs, CancellationToken token)
    {
        var count = await CatchCount.MeasureAsync(defect, () => IsCaughtAsync(defect, runs, token));
        if (count.Runs > 1)
        {
            var verdict = count.IsCaught ? "which counts" : "which doesn't count";
            Console.Out.WriteLine($"{defect.Name}: caught in {count.Catches} of {count.Runs} runs, {verdict}.");
        }

        return count;
    }

    private static async Task<bool> IsCaughtAsync(Defect defect, string runs, CancellationToken token)
    {
        var read = defect.ReadScenario();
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

        // Only the release scenarios for real bugs make random choices.
        var words = outcome switch
        {
            DefectOutcome.Caught when defect is { IsReal: true, Way: null } => $"caught with seed {read.Required.Seed}",
            DefectOutcome.Caught => "caught",
            DefectOutcome.Missed => "missed",
            _ => "never acted",
        };
        var checks = failed.Count > 0 ? string.Join(", ", failed) : $"none ({result.Judgement.Verdict})";
        Console.Out.WriteLine($"{defect.Name}: {words}. Failed checks: {checks}. Run: {result.Folder.Path}");
        return outcome == DefectOutcome.Caught;
    }
}

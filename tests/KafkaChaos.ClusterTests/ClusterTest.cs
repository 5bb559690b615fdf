using System.Text.Json.Nodes;
using KafkaChaos.Clusters;
using KafkaChaos.Histories;
using KafkaChaos.Reports;
using KafkaChaos.Runs;
using KafkaChaos.Scenarios;
using KafkaChaos.Tests.Outages;
using NUnit.Framework;
using NUnit.Framework.Interfaces;

namespace KafkaChaos.ClusterTests;

/// <summary>What every cluster test needs: the engine, a folder for runs, and a look at what is left behind.</summary>
public abstract class ClusterTest
{
    internal static DockerEngine Engine => Shared.Engine;

    internal string Runs { get; private set; } = null!;

    [SetUp]
    public async Task MakeRuns()
    {
        await Lanes.EnterAsync();
        Runs = Directory.CreateTempSubdirectory("kafkachaos-runs-").FullName;
    }

    [TearDown]
    public void RemoveRuns()
    {
        try
        {
            // What fails on real clusters may not fail again, so its history and logs stay.
            if (TestContext.CurrentContext.Result.Outcome.Status == TestStatus.Failed && Directory.EnumerateFileSystemEntries(Runs).Any())
            {
                TestContext.Out.WriteLine($"The runs of this test are kept in {Runs}");
            }
            else
            {
                AssertSecondOpinionAgrees();
                Directory.Delete(Runs, recursive: true);
            }
        }
        finally
        {
            Lanes.Leave();
        }
    }

    private void AssertSecondOpinionAgrees()
    {
        var everywhere = new EnumerationOptions { RecurseSubdirectories = true, AttributesToSkip = FileAttributes.ReparsePoint };
        foreach (var verdict in Directory.EnumerateFiles(Runs, "verdict.json", everywhere))
        {
            var (history, text) = (Path.Combine(Path.GetDirectoryName(verdict)!, "history.jsonl"), File.ReadAllText(verdict));

            // A clone of the repository has stored runs of older formats, whose verdicts lack the numbers.
            if (File.Exists(history) && JsonNode.Parse(text) is JsonObject stated && stated.ContainsKey("impact"))
            {
                new SecondOpinion(history).AssertAgrees(text);
            }
        }
    }

    /// <summary>Writes a scenario of the test's own.</summary>
    internal string Scenario(string text)
    {
        var path = Path.Combine(Runs, "of-this-test.yaml");
        File.WriteAllText(path, text);
        return path;
    }

    /// <summary>The one folder that a run made.</summary>
    internal string RunFolder => Directory.GetDirectories(Runs).Single();

    /// <summary>What that run recorded.</summary>
    internal Task<History> HistoryAsync() => HistoryReader.ReadAsync(Path.Combine(RunFolder, "history.jsonl"), CancellationToken.None);

    /// <summary>Runs a scenario that must pass; once more, alone, where it was left in doubt, as by a busy machine.</summary>
    /// <param name="scenario">Its file.</param>
    /// <param name="agent">Whether it gets the agent that it needs.</param>
    /// <param name="tool">Whether by the tool's own process, and not within this one: that compiles itself anew, for three seconds of the processor.</param>
    /// <returns>What the tool prints, or would.</returns>
    internal Task<string> PassesAsync(string scenario, bool agent = true, bool tool = false) =>
        PassesAsync(() => tool ? RunAsync(scenario) : RunHereAsync(ScenarioReader.Read(scenario), agent));

    /// <inheritdoc cref="PassesAsync(string, bool, bool)"/>
    /// <param name="run">Runs it once.</param>
    internal async Task<string> PassesAsync(Func<Task<(int Code, string Output)>> run)
    {
        var (code, output) = await OnceMore.IfInDoubtAsync(run, clear: KeepRepeatedRun);
        Assert.That(code, Is.Zero, output);
        return output;
    }

    /// <summary>Moves the run out of the way of its repeat, and keeps it for a look.</summary>
    internal void KeepRepeatedRun()
    {
        var kept = Directory.CreateTempSubdirectory("kafkachaos-repeated-").FullName;
        Directory.Move(RunFolder, Path.Combine(kept, Path.GetFileName(RunFolder)));
        TestContext.Out.WriteLine($"The repeated run is kept in {kept}");
    }

    /// <summary>Runs a scenario to its end, by the tool.</summary>
    internal Task<(int Code, string Output)> RunAsync(string scenario) => ToolProcess.RunAsync("run", scenario, "--runs", Runs);

    /// <summary>Runs a scenario to its end, in this process.</summary>
    internal async Task<(int Code, string Output)> RunHereAsync(ReadResult scenario, bool agent = true)
    {
        await using var output = new StringWriter();
        RunResult result;
        try
        {
            // It has said all that it had to before the verdict is written.
            using var view = new PlainProgress(output) { IsVerbose = true };
            result = await Run.ExecuteAsync(scenario, new RunOptions(Runs, ToolProcess.Home, Keep: false, agent, ToolProcess.Watcher), view, CancellationToken.None);
        }
        catch (EnvironmentException refused)
        {
            return (ExitCode.Environment, $"{output}{refused.Message}");
        }

        var checks = new ResultDocument(result.Judgement).Verbose(result.Folder.Path, result.Code);
        TerminalRenderer.Write(StandardOutput.Plain(output), checks);
        return (result.Code, output.ToString());
    }

    /// <summary>Waits until a step of the one run is in effect, and its history says so.</summary>
    /// <param name="tool">The run.</param>
    /// <param name="step">From 0.</param>
    internal Task InEffectAsync(ToolProcess tool, int step) => Wait.UntilAsync($"step {step + 1} to be in effect", TimeSpan.FromMinutes(3), async token =>
    {
        var history = Directory.GetDirectories(Runs).Select(folder => Path.Combine(folder, "history.jsonl")).FirstOrDefault(File.Exists);
        return new Look(history is not null && (await File.ReadAllTextAsync(history, token)).Contains($"\"fault-applied\",\"step\":{step},", StringComparison.Ordinal), tool.Output);
    }, CancellationToken.None);

    /// <summary>The container of a node, while its cluster runs.</summary>
    internal static string ContainerOf(TestCluster cluster, string node) =>
        $"kafkachaos-{(string?)JsonNode.Parse(File.ReadLines(Path.Combine(cluster.Folder, "history.jsonl")).First())!["run"]}-{node}";

    internal static async Task NothingIsLeftAsync(string run) =>
        Assert.That(await new Cleaner(Engine).LeftoversAsync(run, CancellationToken.None), Is.Empty);
}

using System.CommandLine;
using KafkaChaos.Checking;
using KafkaChaos.Clusters;

namespace KafkaChaos.Tool;

/// <summary>A bare <c>run</c>. It judges no team's cluster, so it runs ZooKeeper alone if Kafka can't be had.</summary>
internal static class DefaultRun
{
    /// <summary>A CI job reads only the exit code, and an argument asks for something that ZooKeeper may not answer.</summary>
    public static bool MayFallBack(ParseResult parsed, Func<string, string?> variable) =>
        parsed.Tokens.Count == 1 && !CiVariables.IsJob(variable);

    /// <param name="run">Runs a built-in scenario by its name, and shows the result.</param>
    /// <param name="output">Where that result goes, so that nobody reads it without these notes.</param>
    /// <returns>The exit code of the run that took place.</returns>
    public static async Task<int> ExecuteAsync(Func<string, Task<(int Code, Judgement Judgement)>> run, TextWriter output)
    {
        try
        {
            return (await run(BuiltIns.Default)).Code;
        }
        catch (EnvironmentException missing) when (missing.Unavailable is { Prerequisite: Prerequisite.KafkaImage } kafka)
        {
            var remedy = $"To get it, {kafka.HowToGet}.";
            await output.WriteLineAsync(SafeText.Lines($"""
                Kafka does not run, so this run has ZooKeeper alone. {missing.What}
                  seen:     {missing.Seen}
                {remedy}
                """));

            var (code, judgement) = await run(ImageSource.ZooKeeperOnlyScenario);

            var software = judgement.Findings.FirstOrDefault(finding => finding.Property == Software.Property);
            await output.WriteLineAsync(software is null ? "" : $"\n{software.Statement}");
            await output.WriteLineAsync($"Kafka did not run, so this result is only about ZooKeeper. {missing.What}\n{remedy}");
            return code;
        }
    }
}

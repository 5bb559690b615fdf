namespace KafkaChaos.Model;

/// <summary>The environment variables by which CI systems tell of a job.</summary>
internal static class CiVariables
{
    /// <summary>These count the runs of a pipeline: our own, and then those of GitHub Actions and GitLab.</summary>
    public static IReadOnlyList<string> RunNumber { get; } = ["KAFKACHAOS_RUN_NUMBER", "GITHUB_RUN_NUMBER", "CI_PIPELINE_IID"];

    /// <summary>Whether this is a CI job, by the variable that nearly every CI system sets.</summary>
    public static bool IsJob(Func<string, string?> variable) => variable("CI") is not (null or "" or "false");
}

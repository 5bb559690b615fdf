namespace KafkaChaos.Model;

/// <summary>The environment variables by which CI systems tell of a job.</summary>
internal static class CiVariables
{
    /// <summary>These tell the nights apart: our own count, that of GitHub Actions, and the time of GitLab's pipeline.</summary>
    /// <remarks>GitLab's own count includes all other pipelines of the project.</remarks>
    public static IReadOnlyList<string> RunNumber { get; } =
        ["KAFKACHAOS_RUN_NUMBER", "GITHUB_RUN_NUMBER", "CI_PIPELINE_CREATED_AT"];

    /// <summary>Whether this is a CI job, by the variable that nearly every CI system sets.</summary>
    public static bool IsJob(Func<string, string?> variable) => variable("CI") is not (null or "" or "false");
}

namespace KafkaChaos.Model;

/// <summary>The environment variables by which CI systems tell of a job.</summary>
internal static class CiVariables
{
    /// <summary>These tell the nights apart: our own count, that of GitHub Actions, and the time of GitLab's pipeline.</summary>
    /// <remarks>GitLab's own count includes all other pipelines of the project.</remarks>
    public static IReadOnlyList<string> RunNumber { get; } =
        ["KAFKACHAOS_RUN_NUMBER", "GITHUB_RUN_NUMBER", "CI_PIPELINE_CREATED_AT"];

    /// <summary>These are the same in all jobs of one run: our own id, and those of GitHub, GitLab and Azure.</summary>
    public static IReadOnlyList<string> Pipeline { get; } =
        ["KAFKACHAOS_PIPELINE", "GITHUB_RUN_ID", "CI_PIPELINE_ID", "BUILD_BUILDID"];

    /// <summary>
    /// These mark a job. Most systems set the first. The others are those of Azure Pipelines, Jenkins, TeamCity,
    /// AWS CodeBuild, Bamboo and GoCD.
    /// </summary>
    public static IReadOnlyList<string> OfJob { get; } =
        ["CI", "TF_BUILD", "JENKINS_URL", "TEAMCITY_VERSION", "CODEBUILD_BUILD_ID", "bamboo_buildKey", "GO_PIPELINE_NAME"];

    /// <summary>Whether this is a CI job. The first variable that is set decides, so <c>CI=false</c> overrules the others.</summary>
    public static bool IsJob(Func<string, string?> variable) =>
        OfJob.Select(variable).FirstOrDefault(value => !string.IsNullOrEmpty(value)) is not (null or "false");
}

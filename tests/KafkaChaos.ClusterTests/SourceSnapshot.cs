using KafkaChaos.Tests;

namespace KafkaChaos.ClusterTests;

/// <summary>A Git repository with the checkout's files as they are now, committed or not.</summary>
internal static class SourceSnapshot
{
    /// <returns>The id of its only commit.</returns>
    public static Task<string> CreateAsync(string folder) => Bash.RunAsync(ToolProcess.Home, """
        export GIT_CONFIG_GLOBAL=/dev/null
        git init --quiet --bare "$snapshot"
        export GIT_DIR=$snapshot GIT_WORK_TREE=$PWD
        git add --all
        git -c user.name=test -c user.email=test@example.com commit --quiet -m snapshot
        git rev-parse HEAD
        """, ("snapshot", folder));
}

namespace KafkaChaos.Tests;

/// <summary>Lets the tests that compare a committed file with the code write that file instead.</summary>
internal static class Renewal
{
    public static bool IsWanted => Environment.GetEnvironmentVariable("KAFKACHAOS_RENEW") == "true";

    /// <summary>What to do about a file that is out of date.</summary>
    public static string Advice(string testClass, string file) =>
        $"Run `KAFKACHAOS_RENEW=true ./kafkachaos test --fast --filter {testClass}`, "
        + $"and read the diff of {Path.GetRelativePath(Repository.Root, file)}.";
}

using FsCheck;

namespace KafkaChaos.Tests;

/// <summary>How many cases a test tries: an eighth in the first tier, and all in the second or with <c>--all</c>.</summary>
internal static class RandomCases
{
    private const int Part = 8;

    private static readonly string? Tier = Environment.GetEnvironmentVariable("KAFKACHAOS_TESTS");

    /// <summary>Whether <c>./kafkachaos test --all</c> runs the tests.</summary>
    public static bool AreAll => Tier == "all";

    public static int Of(int all) => Tier is "all" or "second" ? all : all / Part;

    /// <param name="all">The cases of an exhaustive test.</param>
    /// <param name="seed">Chooses those of the first tier.</param>
    public static T[] From<T>(IEnumerable<T> all, int seed)
    {
        var cases = all.ToArray();
        new Random(seed).Shuffle(cases);
        return cases[..Math.Max(1, Of(cases.Length))];
    }

    /// <param name="cases">How many FsCheck tries.</param>
    /// <param name="seed">Null asks for the new one.</param>
    public static Config ForFsCheck(int cases, int? seed)
    {
        // FsCheck's generator, SplitMix, takes this odd step from one state to the next.
        const ulong Gamma = 0x9E3779B97F4A7C15;
        return Config.QuickThrowOnFailure.WithMaxTest(cases).WithReplay((ulong)(seed ?? NewSeedAttribute.Value), Gamma);
    }
}

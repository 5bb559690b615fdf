using NUnit.Framework;
using NUnit.Framework.Interfaces;
using NUnit.Framework.Internal.Commands;

namespace KafkaChaos.Tests;

/// <summary>Runs a test with a fixed seed, and with <c>--all</c> also with a new one. A failure names its seed.</summary>
/// <remarks>What a new seed finds is seldom the fault of the change that CI is asked about.</remarks>
[AttributeUsage(AttributeTargets.Method)]
internal sealed class SeededAttribute(int seed)
    : TestCaseSourceAttribute(typeof(SeededAttribute), nameof(Seeds), [seed]), IWrapSetUpTearDown
{
    public TestCommand Wrap(TestCommand command) => new SeedReport(command, (int)command.Test.Arguments[0]!);

    private static IEnumerable<TestCaseData> Seeds(int seed)
    {
        yield return new(seed);
        if (Environment.GetEnvironmentVariable("KAFKACHAOS_TESTS") == "all")
        {
            // Shards are dealt by the tests' names, so these must be the same in every process.
            yield return new TestCaseData(NewSeedAttribute.Value).SetArgDisplayNames("new-seed");
        }
    }
}

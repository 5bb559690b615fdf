using NUnit.Framework;

namespace KafkaChaos.Tests;

/// <summary>Runs a test with a seed that never changes, and with <c>./kafkachaos test --all</c> also with null, which asks for a new one.</summary>
/// <remarks>What a new seed finds is seldom the fault of the change that CI is asked about.</remarks>
[AttributeUsage(AttributeTargets.Method)]
internal sealed class SeededAttribute(int seed) : TestCaseSourceAttribute(typeof(SeededAttribute), nameof(Seeds), [seed])
{
    private static IEnumerable<TestCaseData> Seeds(int seed) => RandomCases.AreAll ? [new(seed), new((int?)null)] : [new(seed)];
}

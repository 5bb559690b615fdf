using System.Globalization;
using NUnit.Framework.Interfaces;
using NUnit.Framework.Internal.Commands;

namespace KafkaChaos.Tests;

/// <summary>Marks a test that takes <see cref="Value"/> by itself, so that a failure names it.</summary>
[AttributeUsage(AttributeTargets.Method)]
internal sealed class NewSeedAttribute : Attribute, IWrapSetUpTearDown
{
    public const string Variable = "KAFKACHAOS_TESTS_SEED";

    /// <summary>The new seed of this process. It leaves room for tests that count on from it.</summary>
    public static int Value { get; } = Environment.GetEnvironmentVariable(Variable) is { Length: > 0 } given
        ? int.Parse(given, CultureInfo.InvariantCulture)
        : Random.Shared.Next(int.MaxValue / 2);

    public TestCommand Wrap(TestCommand command) => new SeedReport(command, Value);
}

using NUnit.Framework;

namespace KafkaChaos.Tests;

/// <summary>Marks tests that need more than a run does, such as a browser or a linter, or that start the tool often.</summary>
/// <remarks>Each start costs about a second of compiling, and the first tier must end within 10 minutes.</remarks>
[AttributeUsage(AttributeTargets.Method | AttributeTargets.Class)]
internal sealed class SecondTierAttribute() : CategoryAttribute("SecondTier");

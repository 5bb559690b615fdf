using NUnit.Framework;

namespace KafkaChaos.Tests;

/// <summary>Marks tests that need more than a run does, such as a browser or a linter, or that can't be quick.</summary>
/// <remarks>Each start of the tool costs about a second of compiling, and a real timeout must be waited out.</remarks>
[AttributeUsage(AttributeTargets.Method | AttributeTargets.Class)]
internal sealed class SecondTierAttribute() : CategoryAttribute("SecondTier");

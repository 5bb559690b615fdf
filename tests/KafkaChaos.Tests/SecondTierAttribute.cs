using NUnit.Framework;

namespace KafkaChaos.Tests;

/// <summary>Marks tests that need more than a run does, such as a browser or a linter.</summary>
[AttributeUsage(AttributeTargets.Method | AttributeTargets.Class)]
internal sealed class SecondTierAttribute() : CategoryAttribute("SecondTier");

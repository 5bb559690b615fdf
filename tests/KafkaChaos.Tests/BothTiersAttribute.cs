using NUnit.Framework;

namespace KafkaChaos.Tests;

/// <summary>Marks tests that guard against a wrong pass, so that the second tier tries all their <see cref="RandomCases"/>.</summary>
[AttributeUsage(AttributeTargets.Method | AttributeTargets.Class)]
internal sealed class BothTiersAttribute() : CategoryAttribute("BothTiers");

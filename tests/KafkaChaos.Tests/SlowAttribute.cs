using NUnit.Framework;

namespace KafkaChaos.Tests;

/// <summary>Marks tests of the first tier that take about half a second or more. Only CI and <c>--all</c> run them unasked.</summary>
/// <remarks>They are not in the second tier, because that would give them eight times the <see cref="RandomCases"/>.</remarks>
[AttributeUsage(AttributeTargets.Method | AttributeTargets.Class)]
internal sealed class SlowAttribute() : CategoryAttribute("Slow");

using NUnit.Framework.Interfaces;

namespace KafkaChaos.Tests;

/// <summary>Walks the tree of suites and test cases that NUnit loads.</summary>
internal static class TestTree
{
    public static IEnumerable<ITest> CasesOf(ITest test) => test.IsSuite ? test.Tests.SelectMany(CasesOf) : [test];

    /// <summary>The test, its parent, and so on up to the root.</summary>
    public static IEnumerable<ITest> Lineage(ITest? test) => test is null ? [] : [test, .. Lineage(test.Parent)];
}

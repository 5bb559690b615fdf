using KafkaChaos.Clusters;
using NUnit.Framework;

namespace KafkaChaos.Tests.Clusters;

internal sealed class SystemLibrariesTests
{
    [TestCase("libunwind.so.8 => /usr/lib/libunwind.so.8 (0x7f00)", "libunwind.so.8 /usr/lib/libunwind.so.8")]
    [TestCase("/lib/ld-linux-aarch64.so.1 (0x7f00)", "loader /lib/ld-linux-aarch64.so.1")]
    [TestCase("/lib64/ld-linux-x86-64.so.2 => /usr/lib64/ld.so (0x7f00)", "loader /usr/lib64/ld.so")]
    [TestCase("/lib/ld-musl-x86_64.so.1 (0x7f00)", "loader /lib/ld-musl-x86_64.so.1")]
    [TestCase("linux-vdso.so.1 (0x7f00)", null)]
    [TestCase("libgone.so.1 => not found", null)]
    public void Parse_LineOfLdd_GivesNameAndPath(string line, string? expected)
    {
        var libraries = SystemLibraries.Parse($"\t{line}\n");

        Assert.That(libraries.Select(library => $"{library.Key} {library.Value}").SingleOrDefault(), Is.EqualTo(expected));
    }
}

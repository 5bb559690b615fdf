using NUnit.Framework;

namespace KafkaChaos.Tests.Commands;

/// <summary>The tool with standard streams that are closed, or on a full disk.</summary>
[Platform("Linux"), SecondTier]
internal sealed class StandardStreamTests
{
    [TestCase("validate nope.yaml 2>/dev/full", 64, "")]
    [TestCase("validate nope.yaml 2>&-", 64, "")]
    [TestCase("valdate 2>/dev/full", 64, "")]
    [TestCase("plan three-zones >/dev/full 2>&1", 3, "")]
    [TestCase("plan three-zones >/dev/full", 3, "Standard output can't be written: No space left on device.")]
    [TestCase("plan three-zones >&-", 3, "Standard output can't be written")]
    [TestCase("plan six-servers-in-a-and-b --must-survive site >/dev/full", 1, "Standard output can't be written")]
    public async Task Command_StreamRefuses_EndsWithItsOwnCodeOrElseWith3(string arguments, int expected, string message)
    {
        var (code, output) = await Bash.TryAsync(AppContext.BaseDirectory, $"dotnet KafkaChaos.Tool.dll {arguments}");

        Assert.That(code, Is.EqualTo(expected), output);
        Assert.That(output, Does.Contain(message).And.Not.Contain("a file of"));
    }
}

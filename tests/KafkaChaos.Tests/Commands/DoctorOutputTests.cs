using KafkaChaos.Model;
using KafkaChaos.Reports;
using KafkaChaos.Tool;
using NUnit.Framework;
using Spectre.Console;

namespace KafkaChaos.Tests.Commands;

/// <summary><c>doctor</c> shows what needs an action.</summary>
internal sealed class DoctorOutputTests
{
    private static readonly MachineFact Good = new("memory", FactState.Good, "8 GB", "4 GB", null);

    [TestCase(FactState.Limited, "This machine can run sample, with limits: disk.")]
    [TestCase(FactState.Missing, "This machine can't run sample: disk.")]
    public void Show_WithAFinding_HasItsRemedyAndNoGoodRow(FactState state, string verdict) =>
        Assert.That(
            Shown(isVerbose: false, Good, new("disk", state, "1 GB", "2 GB", "free some")),
            Does.StartWith(verdict).And.Match(@"disk: 1 GB \(needed: 2 GB\)\s+do +free some").And.Not.Contain("memory"));

    [Test]
    public void Show_WithALimitAndALack_NamesTheLackFirst() => Assert.That(
        Shown(false, new("queue", FactState.Limited, "none", "one", null), new("disk", FactState.Missing, "1 GB", "2 GB", "end [it]")),
        Does.Match(@"^This machine can't run sample: disk.\s+MISSING +disk.*\s+do +end \[it]\s+limited +queue"));

    [Test]
    public void Show_AllGood_HasRowsOnlyWithVerbose([Values] bool isVerbose)
    {
        var shown = Shown(isVerbose, Good);

        Assert.That(shown.Contains("memory", StringComparison.Ordinal), Is.EqualTo(isVerbose));
        Assert.That(shown, Does.StartWith("This machine can run sample."));
    }

    private static string Shown(bool isVerbose, params MachineFact[] facts)
    {
        using var text = new StringWriter();
        var console = AnsiConsole.Create(new() { Out = new AnsiConsoleOutput(text), Ansi = AnsiSupport.No });
        console.Profile.Width = 120;
        TerminalRenderer.Write(console, DoctorDocument.Of(facts, "sample"), isVerbose);
        return text.ToString().Trim();
    }
}

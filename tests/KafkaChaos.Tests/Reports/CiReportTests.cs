using System.Xml.Linq;
using KafkaChaos.Checking;
using KafkaChaos.Reports;
using NUnit.Framework;
using static KafkaChaos.Tests.Reports.Sample;

namespace KafkaChaos.Tests.Reports;

public sealed class CiReportTests
{
    private static readonly Judgement Red = Judgement(
        new("bite", Verdict.Passed, "Step 1 killed kafka-a-1.", [], []),
        new("bite", Verdict.Inconclusive, "Step 2 is in doubt.", [], []),
        new("lost", Verdict.Failed, "5 records were lost: 100%\u0001 <gone>.", [], [new(At(3), "log", "a line")]) { Remedy = "Add a broker." });

    private static readonly string[] Counts = ["tests", "failures", "errors"];

    [Test]
    public void JUnitHasASuiteForARunAndACaseForACheck()
    {
        var suites = XDocument.Parse(JUnitReport.Of([(Red, TimeSpan.FromSeconds(61.5)), (Judgement(), TimeSpan.Zero)])).Root!;
        var cases = suites.Elements("testsuite").First().Elements("testcase").ToList();
        Assert.Multiple(() =>
        {
            Assert.That(suites.Elements("testsuite").Select(suite => (string?)suite.Attribute("time")), Is.EqualTo((string[])["61.5", "0"]));
            Assert.That(Counts.Select(name => (int)suites.Attribute(name)!), Is.EqualTo((int[])[3, 1, 1]));
            Assert.That(cases.Select(one => (string?)one.Attribute("name")), Is.EqualTo((string[])["bite", "bite 2", "lost"]));
            Assert.That(cases.Select(one => one.Elements().SingleOrDefault()?.Name.LocalName), Is.EqualTo((string?[])[null, "error", "failure"]));
            Assert.That((string?)cases[2].Element("failure")!.Attribute("message"), Is.EqualTo("5 records were lost: 100%\uFFFD <gone>."));
            Assert.That(cases[2].Element("failure")!.Value, Does.Contain("do: Add a broker.\n+3.000 s  log: a line"));
        });
    }

    [Test]
    public void GitHubAnnotatesWhatDidNotPass() => Assert.That(GitHubReport.Annotations(Red), Is.EqualTo((string[])
    [
        "::warning title=sample%3A fault took effect (bite)::Step 2 is in doubt.",
        "::error title=sample%3A lost records (lost)::5 records were lost: 100%25\uFFFD <gone>.%0Ado: Add a broker.",
    ]));

    [Test]
    public void GitHubSummarizesARun() => Assert.That(GitHubReport.Summary(Red), Is.EqualTo(
        """
        # FAILED  sample

        5 records were lost: 100%� \<gone\>.

        **What to do:** Add a broker.

        - 3\.0 s: a line

        <details><summary>The checks that did not pass</summary>

        - **INCONCLUSIVE**: fault took effect (bite): Step 2 is in doubt.
        - **FAILED**: lost records (lost): 5 records were lost: 100%� \<gone\>.

          **What to do:** Add a broker.

          \+3.000 s  log: a line

        </details>

        1 check passed.

        """));
}

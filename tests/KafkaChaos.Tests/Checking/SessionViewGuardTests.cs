using KafkaChaos.Checking;
using KafkaChaos.Histories;
using NUnit.Framework;
using static KafkaChaos.Checking.Verdict;
using static KafkaChaos.Tests.Checking.MetadataStory;
using static KafkaChaos.Tests.Checking.Moment;

namespace KafkaChaos.Tests.Checking;

/// <summary>A session reads beside its write of sequence 20 and version 21, which lasts from 20 s to 20.25 s.</summary>
internal sealed class SessionViewGuardTests
{
    private static TestCaseData[] Reads =>
    [
        Case("that write", Read(new(), 20.25, 20, 21), Passed, null),
        Case("the next one, before its answer", Read(new(), 20.5, 21, 22), Passed, null),
        Case("the one before, meanwhile", Read(new(), 20.125, 19, 20), Passed, null),
        Case("the one before, meanwhile and afterward", Read(Read(new(), 20.125, 19, 20), 20.375, 19, 20), Failed, true),
        Case("another value in that version", Read(new(), 20.25, 19, 21), Failed, false),
        Case("an older value in a higher version", Read(new MetadataStory().NoTries(20.5), 21, 19, 22), Failed, true),
        Case("the same, of an unknown write",
            Read(new MetadataStory().NoTries(20.5).NoWrites(19.5, 20), 21, 19, 22), Passed, null),
        Case("only through one server",
            Read(new MetadataStory().ProbeThrough(V1), 20.25, 20, 21, V1), Inconclusive, null),
    ];

    [TestCaseSource(nameof(Reads))]
    public void Read_MustNotContradictWhatItsSessionKnew(MetadataStory story, Verdict verdict, bool? wentBack)
    {
        var fact = SessionReads.Check(story.Trial).Single();

        Assert.That((fact.Verdict, fact.Contradicting.SingleOrDefault()?.WentBack), Is.EqualTo((verdict, wentBack)));
    }

    private static MetadataStory Read(
        MetadataStory story, double from, long sequence, int version, string? session = null)
    {
        var read = new SessionRead(S(from), Outcome.Ok, sequence, version, null) { At = S(from + 0.1875) };
        return story.Add(read with { Session = session });
    }
}

using System.Text.RegularExpressions;
using KafkaChaos.Agents;
using KafkaChaos.Histories;
using KafkaChaos.Runs;
using NUnit.Framework;

namespace KafkaChaos.Tests.Promises;

/// <summary>Programs that were written against the first version go on compiling.</summary>
public sealed class ApiTests
{
    /// <summary>Types in place of which parameters take a wider one now.</summary>
    private static readonly (string Type, string Wider)[] Widened =
    [
        ("KafkaChaos.Clusters.Cluster", "KafkaChaos.Clusters.ICluster"),
        ("KafkaChaos.Clusters.ClusterNode", "KafkaChaos.Clusters.INode"),
    ];

    private static IReadOnlyList<string> Current => field ??=
    [
        .. PublicApi.Of(typeof(Run).Assembly),
        .. PublicApi.Of(typeof(AgentRequest).Assembly),
        .. PublicApi.Of(typeof(ClusterFixture).Assembly),
    ];

    [Test]
    public void NothingOfTheFirstApiIsGoneButWhatTakesMoreNow()
    {
        var now = Current.Select(PublicApi.WithoutEnumValue).ToHashSet();
        var gone = FirstVersion.Lines("api.txt").Where(line => !now.Contains(line) && !Wider(line).Any(now.Contains));
        Assert.That(gone, Is.Empty);
        Assert.That(Widened.Where(one => !now.Contains($"{one.Type} is {one.Wider}")), Is.Empty, "who has the old type can give it in place of the wider one");
    }

    // Compiled programs contain the numbers of enum members, so those are part of each line.
    [TestCase("c0600d3", 4)]
    [TestCase("1cc10792", 8)]
    [TestCase("611f2048", 10)]
    [TestCase("010b2a48", 13)]
    [TestCase("36c979c2", 15)]
    [TestCase("6d0d2b82", 17)]
    [TestCase("bc363464", 20)]
    public void Api_OfAnEarlierCommit_IsStillThereWithItsEnumValues(string commit, int itsFormat)
    {
        var promised = File.ReadAllLines(Path.Combine(FirstVersion.Folder, "..", commit, "api.txt"));

        Assert.That(promised, Has.Member("KafkaChaos.Model.Fault: Upgrade = 15,"));

        // Only the number of the current format may change.
        string[] formats = ["RecordedRun: public const int Format = ", "HistoryFormat: public const int Version = "];
        var current = promised.Select(line => formats.Aggregate(
            line,
            (text, format) => text.Replace(
                $"{format}{itsFormat};", $"{format}{HistoryFormat.Version};", StringComparison.Ordinal)));
        Assert.That(current.Except(Current), Is.Empty);
    }

    /// <summary>A member's line with one or several of its parameters' types widened.</summary>
    private static IEnumerable<string> Wider(string line)
    {
        var parameters = line.IndexOf('(', StringComparison.Ordinal);
        return parameters < 0 ? [] : Widened.Aggregate(
            (IEnumerable<string>)[line[parameters..]],
            (lines, one) => lines.SelectMany(other => new[] { other, Regex.Replace(other, $@"\b{Regex.Escape(one.Type)}\b", one.Wider) })).Select(other => line[..parameters] + other);
    }
}

using KafkaChaos.Tests.Commands;
using NUnit.Framework;
using static KafkaChaos.Tests.Importing.Imported;

namespace KafkaChaos.Tests.Importing;

/// <summary>A hint has only what works for the files. <c>HelmHintTests</c> follows those that need Helm.</summary>
internal sealed class HintTests
{
    private const string Install = "helm upgrade --install kafka bitnami/kafka -n";

    private static readonly (string, string)[] Releases =
    [
        ("values/production.yaml", "kafka:\n  replicaCount: 3\n  heapOpts: -Xmx1g\nkraft: { enabled: true }\n"),
        ("values/tiny.yaml", "controller:\n  replicaCount: 1\nbroker:\n  replicaCount: 0\nkraft: { enabled: true }\n"),
        ("deploy-tiny.sh", $"{Install} tiny --values values/tiny.yaml\n"),
    ];

    [TestCase("", ExpectedResult = false)]
    [TestCase(" --values values/tiny.yaml", ExpectedResult = true)]
    public bool RenderCommand_HasFurtherValues_OnlyIfTheyAreOfTheSameRelease(string more)
    {
        var script = ("deploy.sh", $"{Install} production --values values/production.yaml{more}\n");
        var layer = ("values/tiny.yaml", $"kafka:\n  heapOpts: -Xmx256m\n{Releases[1].Item2}");

        var next = OfFolder(ThreeSites with { Cluster = "production" }, [.. Releases, layer, script]).Result.Next!;

        Assert.That(next, Does.Match("helm template .*production.yaml"));
        return next.Contains("tiny.yaml", StringComparison.Ordinal);
    }

    [Test]
    public void Options_ForAClusterOnZooKeeper_HaveNoControllers()
    {
        var remarks = OfFolder(new(), Releases).Result.Remarks
            .Where(remark => remark.Text.Contains("0 KRaft voters", StringComparison.Ordinal));

        Assert.That(remarks.Select(remark => remark.Option), Is.Not.Empty.And.All.Null);
    }

    [Test]
    [SecondTier]
    public async Task Plan_OfAPipeWhoseCommandFailed_SaysThatItIsEmpty()
    {
        using var repository = new TeamRepository();

        var (code, output) = await repository.TryAsync("true | kafkachaos plan - --same-site none");

        Assert.That((code, output.Trim()), Is.EqualTo((64, "-: the input is empty; see what the command before the pipe printed")));
    }
}

using KafkaChaos.Model;
using KafkaChaos.Scenarios;
using KafkaChaos.Tool;
using static KafkaChaos.Scenarios.YamlEdit;

namespace KafkaChaos.Benchmarks;

/// <summary>The shortest upgrade that meets a regression. The release to which it leads has the bug.</summary>
/// <param name="Layout">A built-in topology.</param>
/// <param name="From">As for <c>run upgrade</c>.</param>
/// <param name="To">As for <c>run upgrade</c>.</param>
/// <param name="LastStage">The last one that can show the harm. The run ends after it.</param>
internal sealed record RegressionWay(string Layout, Release From, string To, UpgradeWork LastStage)
{
    /// <summary>The run of <c>run upgrade</c> without a failure.</summary>
    public const string RunName = "whole-way";

    private const string ZooKeeperLayout = "three-zones";
    private const string KRaftLayout = "three-zones-kraft";

    private IReadOnlyList<(string[] Path, string Value)> Edits { get; init; } = [];

    /// <summary>The release that has the bug.</summary>
    public Release Target => To == UpgradeGoal.KRaftWord ? From : VersionWord.Read(To);

    public static RegressionWay OnKRaft(string from, string to) =>
        new(KRaftLayout, new(NodeKind.Kafka, from), to, UpgradeWork.Software);

    public static RegressionWay OnZooKeeper(string from, string to) =>
        new(ZooKeeperLayout, new(NodeKind.Kafka, from), to, UpgradeWork.Software);

    public static RegressionWay ToKRaft(string release) =>
        new(ZooKeeperLayout, new(NodeKind.Kafka, release), UpgradeGoal.KRaftWord, UpgradeWork.KRaft);

    public static RegressionWay OfEnsemble(string from, string to) =>
        new(ZooKeeperLayout, new(NodeKind.ZooKeeper, from), VersionWord.Of(new(NodeKind.ZooKeeper, to)), UpgradeWork.ZooKeeper);

    public RegressionWay Through(UpgradeWork lastStage) => this with { LastStage = lastStage };

    /// <summary>For a bug that only clusters with a certain setting have. Their owners would rehearse with it.</summary>
    public RegressionWay WithSetting(string[] path, string value) => this with { Edits = [.. Edits, (path, value)] };

    /// <summary>The rehearsal's own scenario, without the steps after <see cref="LastStage"/>.</summary>
    /// <param name="image">Of the software that is upgraded, as a topology states it; null for the usual ones.</param>
    /// <param name="label">Ends the question.</param>
    public ReadResult ReadScenario(YamlNode? image, string label)
    {
        var layout = UpgradeLayout.With(Scenarios.Layout.Read(BuiltIns.Named(Layout)!, out _)!, From);
        var topology = Edits.Aggregate(layout.Topology, (map, edit) => Put(map, YamlScalar.Of(edit.Value), edit.Path));
        if (image is not null)
        {
            topology = Put(topology, image, Defect.SoftwareOf(From), "image");
        }

        var rehearsal = UpgradeBatch.Of(layout with { Topology = topology }, To, UpgradePlatform.Kafka);
        var lastStep = rehearsal.Alone.Last(stage => stage.Stage.Work == LastStage).Last;
        var whole = rehearsal.Items.Single(item => item.Name == RunName).Read;
        return ScenarioVariant.Read(whole, label, root => Set(Map(root), RootReader.StepsKey, Shorten));

        YamlNode Shorten(YamlNode? steps) => List(((YamlList)steps!).Items.Take(lastStep + 1));
    }
}

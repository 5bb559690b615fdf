using System.Text.RegularExpressions;
using KafkaChaos.Model;
using KafkaChaos.Scenarios;

namespace KafkaChaos.Importing;

/// <summary>Gives the last pass the files near a cluster that no reader took: scripts, templates, and broken files.</summary>
internal static partial class SideFiles
{
    public static void Add(ClusterSearch search, ClusterFiles chosen)
    {
        var context = chosen.Context;
        var near = search.Loose.Where(file => file.IsNamed
            || PathWords.Nearest(file.Path, search.Found, found => found.Path).Contains(chosen)).ToList();
        near.RemoveAll(file => !file.IsNamed && !FileTriage.MentionsKafka(file.File.Text) && !IsBeside(file, chosen)
            && !(file.Error is not null && RefersTo(file, chosen)));
        if (chosen.Format is Format.Kubernetes or Format.HelmValues)
        {
            var layers = new LayerSearch(search, chosen);
            context.Layers.AddRange(layers.Layers());
            context.Machines.AddRange(layers.Machines);
            var values = context.Layers.Where(layer => layer.Option is not null).Select(layer => layer.File);
            near = [.. near.UnionBy(values, file => file.FullPath)];
        }

        near.AddRange(Surroundings(search, chosen, near));
        context.Given.AddRange([.. near, .. chosen.Set.PossibleBases]);
        context.Side.UnionWith(near.Select(file => file.FullPath));
        context.PossibleBases.UnionWith(chosen.Set.PossibleBases.Select(file => file.FullPath));

        // Anything may have replicas and an image. They are the cluster's only in its own files, or in further values.
        var strangers = near.Where(file => !MayBeValues(file, chosen)).Select(file => file.FullPath).ToHashSet();
        context.Ineffective.Add(mention => mention.HasNoOwner && strangers.Contains(mention.At.FullPath));

        foreach (var file in near.Where(file => file is { IsNamed: true, Error: null, Format: Format.Unknown }))
        {
            context.Problems.Warning(Position.Whole(file.Path), "", "not read: it describes no cluster that is known here");
        }

        foreach (var layers in near.Where(file => file.Error is not null).GroupBy(file => Touches(file, chosen))
            .Where(alike => alike.Key != Deciding.None))
        {
            var places = Assignment.Places(layers.Select(file => PlaceOf(file, context)));
            var text = $"{places} may change this cluster, and could not be read: {layers.First().Error!.Message}.";
            context.Remarks.Add(Remark.Unconfirmed(layers.Key == Deciding.Topics ? Part.Topics : Part.Whole, text));
        }
    }

    /// <summary>Whether a broken file looks like one that describes nodes.</summary>
    public static bool LooksLikeCluster(Source file) => Nodes().IsMatch(file.File.Text);

    private static string PlaceOf(Source file, ImportContext context) =>
        file.Error is { Line: > 0 and var line } ? $"{context.NameOf(file)}:{line}" : context.NameOf(file);

    // Pipelines also start clusters for tests. So only one that deploys counts as a whole, and the others by their variables.
    private static List<Source> Surroundings(ClusterSearch search, ClusterFiles chosen, List<Source> near)
    {
        var context = chosen.Context;
        var around = search.Files.Surroundings.Concat(search.Loose.Where(file => !FileTriage.MentionsKafka(file.File.Text)))
            .Where(file => file.Error is null && !search.IsReadByCluster(file.Path) && PathWords.MayDeploy(file.Path, chosen.Path))
            .ExceptBy(near.Select(file => file.FullPath), file => file.FullPath)
            .ToList();
        context.Variables.UnionWith(near.Concat(around).Where(file => MaySetVariables(file, chosen)).Select(file => file.FullPath));
        var deploying = around.Where(file => FileTriage.MentionsKafka(file.File.Text) && Deployment().IsMatch(file.File.Text))
            .Select(file => file.FullPath)
            .ToHashSet();
        var given = around.FindAll(file => deploying.Contains(file.FullPath) || context.Variables.Contains(file.FullPath));
        var paths = given.Select(file => file.FullPath).ToHashSet();
        context.Ineffective.Add(mention => paths.Contains(mention.At.FullPath)
            && (!deploying.Contains(mention.At.FullPath) || mention.At.Parents.Contains("services")));
        return given;
    }

    // Compose takes no other file of variables beside one that the user names.
    private static bool MaySetVariables(Source file, ClusterFiles chosen) => FileTriage.IsEnvironment(file.Path)
        ? chosen.Format == Format.Compose && chosen.Set.Sources.All(own => own.Format != Format.ComposeVariables)
            && PathWords.MayHoldVariables(file.Path, chosen.Path) && Path.GetExtension(file.Path) is not (".template" or ".dist")
        : chosen.Format is Format.Compose or Format.Terraform or Format.Inventory && FileTriage.MayPassVariables(file.File.Text);

    // An overlay or a caller names the folder of what it builds on.
    private static bool RefersTo(Source file, ClusterFiles chosen) =>
        file.File.Text.Contains($"/{Path.GetFileName(PathWords.FolderOf(chosen.Path))}", StringComparison.Ordinal);

    private static bool IsBeside(Source file, ClusterFiles chosen) => chosen.Format == Format.HelmValues
        ? HelmSets.MayBeLayers(chosen.Path, file.Path)
        : chosen.Set.Sources.Any(own => PathWords.FolderOf(own.Path) == PathWords.FolderOf(file.Path));

    // A script or Terraform may set values when it installs the chart.
    private static bool MayBeValues(Source file, ClusterFiles chosen) => chosen.Format == Format.HelmValues
        && !HelmSets.IsOfOtherProgram(file)
        && (file.IsNamed || IsBeside(file, chosen) || FileTriage.IsNamedForKafka(file.Path)
            || Path.GetExtension(file.Path) is ".sh" or ".tf");

    private static Deciding Touches(Source broken, ClusterFiles chosen)
    {
        var name = Path.GetFileName(broken.Path);
        var (text, isBeside) = (broken.File.Text, IsBeside(broken, chosen));
        var isLayer = chosen.Format switch
        {
            Format.Compose => isBeside && (name.Contains("compose", StringComparison.OrdinalIgnoreCase) || Services().IsMatch(text)),
            Format.HelmValues => (isBeside || FileTriage.IsNamedForKafka(broken.Path))
                && (FileTriage.IsValues(name) || PathWords.HasStage(name) || Pods().IsMatch(text)),
            Format.Terraform => Path.GetExtension(name) is ".tf" or ".tfvars",
            Format.Kubernetes => Kustomization.Is(name),
            _ => false,
        };
        if (isLayer || LooksLikeCluster(broken) || broken.Format != Format.Unknown)
        {
            return Deciding.All;
        }

        return Topics().IsMatch(text) ? Deciding.Topics : Deciding.None;
    }

    [GeneratedRegex(@"kind""?: *""?(Kafka|KafkaNodePool|KRaftController|Zookeeper)\b|KAFKA_(CFG_)?(PROCESS_ROLES|BROKER_ID|NODE_ID)"
        + @"|aws_msk_cluster|AWS::MSK::Cluster|^(process\.roles|broker\.id) *=|^(kraft|kafka_broker):", RegexOptions.Multiline)]
    private static partial Regex Nodes();

    [GeneratedRegex(@"kind""?: *""?KafkaTopic\b|PartitionCount:")]
    private static partial Regex Topics();

    [GeneratedRegex(
        @"\bhelm\b.* (install|upgrade)\b|\b(kubectl|terraform|tofu)\b.* (apply|patch|exec)\b|ansible-playbook|stack deploy")]
    private static partial Regex Deployment();

    [GeneratedRegex("^services:", RegexOptions.Multiline)]
    private static partial Regex Services();

    [GeneratedRegex("^(controller|broker|zookeeper|replicaCount|cp-kafka):", RegexOptions.Multiline)]
    private static partial Regex Pods();
}

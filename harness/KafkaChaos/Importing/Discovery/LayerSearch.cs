using System.Text.RegularExpressions;
using KafkaChaos.Scenarios;

namespace KafkaChaos.Importing;

/// <summary>Finds what is aimed at a cluster on Kubernetes in the files that were not merged into it.</summary>
/// <remarks>
/// It follows no tool's rules. A passage counts if it changes something and names the cluster's resources, chart or
/// files. So does a file of values that such a passage lists, or whose name and keys fit the chart.
/// </remarks>
internal sealed partial class LayerSearch
{
    private readonly ClusterSearch _search;
    private readonly ClusterFiles _chosen;
    private readonly List<Source> _files;
    private readonly HashSet<string> _names;

    public LayerSearch(ClusterSearch search, ClusterFiles chosen)
    {
        (_search, _chosen) = (search, chosen);
        _files =
        [
            .. search.Files.Sources.Concat(search.Files.Surroundings).Concat(chosen.Set.Sources)
                .Where(file => file.Format is not (Format.Compose or Format.HelmValues))
                .Where(file => file.IsNamed || PathWords.MayDeploy(file.Path, chosen.Path))
                .DistinctBy(file => file.FullPath),
        ];
        var documents = chosen.Set.Sources.Where(file => file.Format == Format.Kubernetes).SelectMany(file => file.Effective);
        _names = [.. Resource.Of(documents).Where(KubernetesReader.DescribesNodes).Select(resource => resource.Name)];
    }

    public IEnumerable<Passage> Machines => _files.Where(file => FileTriage.MentionsMachines(file.File.Text)).SelectMany(Passage.Of);

    public List<Passage> Layers()
    {
        var changes = _files.Where(file => IsChange(file, file.File.Text) && !IsBuilt(file))
            .SelectMany(Passage.Of)
            .Where(passage => (passage.Kind.Length == 0 || passage.IsOfDeployer) && IsChange(passage.File, passage.Text))
            .Where(passage => !IsReadAsCluster(passage) && NamesCluster(passage))
            .ToList();
        return _chosen.Format == Format.HelmValues ? [.. changes, .. Values(changes)] : changes;
    }

    // A release of Helmfile may have its chart from a template, and then no word tells what it does.
    private static bool IsChange(Source file, string text) =>
        file.Path.Contains("helmfile", StringComparison.Ordinal) || Change().IsMatch(text);

    // Kustomize's own files are applied, or else reported, where they are read.
    private static bool IsBuilt(Source file) =>
        Kustomization.Is(file.Path) && !file.File.Text.Contains("fluxcd.io", StringComparison.Ordinal);

    // An Application that has the values of a chart inside is a cluster, and no layer of one.
    private bool IsReadAsCluster(Passage passage) => passage.Kind == "Application"
        && Resource.Of(passage.File.Documents).Any(KubernetesReader.DescribesNodes)
        && _search.Found.Any(found => found.Set.Sources.Any(file => file.FullPath == passage.File.FullPath));

    private bool NamesCluster(Passage passage) => OfKafka().IsMatch(passage.Text)
        || Named().Matches(passage.Text).Any(named => _names.Contains(named.Groups["name"].Value))
        || passage.NamedFiles.Any(isNamed => _chosen.Set.Sources.Any(own => own.Format == _chosen.Format && isNamed(own.FullPath)));

    private IEnumerable<Passage> Values(List<Passage> changes)
    {
        var lists = changes.SelectMany(passage => passage.NamedFiles).ToList();
        var unread = _search.Files.Others.Where(IsListed).Select(RepositoryFiles.Read).OfType<Source>();
        var own = _chosen.Set.Sources.Where(file => file.Format is Format.HelmValues or Format.Unknown).Select(file => file.Path);
        return
            from file in _search.Loose.Concat(unread)
            where file is { Format: Format.Unknown } && (file.IsNamed || !PathWords.AreOfDifferentStages(file.Path, _chosen.Path))
            from passage in IsListed(file.Path) ? [Passage.Whole(file)] : PartsForChart(file)
            select passage with { Option = file.IsNamed ? null : $"plan {string.Join(' ', own)} {file.Path}" };

        bool IsListed(string path) => lists.Exists(isNamed => isNamed(Path.GetFullPath(path)));
    }

    private IEnumerable<Passage> PartsForChart(Source file)
    {
        if (file.Root is not YamlMap || HelmSets.IsOfOtherProgram(file))
        {
            return [];
        }

        var whole = Passage.Whole(file);
        if (file.IsNamed || HelmSets.IsNamedAsValuesOfKafka(file))
        {
            return [whole];
        }

        // The charts of many programs have a controller.
        var isNear = FileTriage.IsNamedForKafka(file.Path) || HelmSets.MayBeLayers(_chosen.Path, file.Path);
        var keys = HelmSets.KeysOfPods(_chosen.Set.Sources).Where(key => isNear || FileTriage.MentionsKafka(key)).ToList();
        return Block().Matches(whole.Text).Where(block => keys.Contains(block.Groups["key"].Value)).Select(whole.Part);
    }

    [GeneratedRegex(
        """
        (?<![\w/])(patch\w*|kustomize|helm|chart|mutate|components)\\?"?[ \t]*[:=]
        |\b(kubectl|oc)\b.*\b(patch|scale|set)\b|\bhelm\b.*\b(install|upgrade|template)\b|kustomize[ ]edit|\b(yq|sed)\b.*[ ]-i
        """,
        RegexOptions.IgnorePatternWhitespace | RegexOptions.ExplicitCapture)]
    private static partial Regex Change();

    [GeneratedRegex(
        """
        (\b(kinds?|chart|name|path|install|upgrade|template|patch|scale)\W{1,40}[\w./:-]{0,200}?|\bhelm\b.*/)
        \b((kafkanodepool|kafkatopic|kraftcontroller|knp)s?\b|(kafka|zookeeper|cp-helm-charts)/?(?![\w./:-]))
        """,
        RegexOptions.IgnoreCase | RegexOptions.IgnorePatternWhitespace | RegexOptions.ExplicitCapture)]
    private static partial Regex OfKafka();

    [GeneratedRegex(
        @"\b(name|cluster|sts|statefulsets?|deployments?|kafka)(?=\W{1,4}(?<name>\w[\w.-]*))", RegexOptions.ExplicitCapture)]
    private static partial Regex Named();

    [GeneratedRegex(@"^(?<key>[\w-]+):.*(\n([ \t].*)?$)*", RegexOptions.Multiline | RegexOptions.ExplicitCapture)]
    private static partial Regex Block();
}

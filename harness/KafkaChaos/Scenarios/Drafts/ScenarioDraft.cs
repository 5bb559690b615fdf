using System.Globalization;
using KafkaChaos.Model;

namespace KafkaChaos.Scenarios;

/// <summary>The scenario of a test: a file's topology and expectations, and what the test does to the cluster, a step after the other.</summary>
/// <remarks>So a test is held to the rules of the language, and leaves a scenario that does the same again.</remarks>
internal sealed class ScenarioDraft
{
    /// <summary>In place of a file, in the problems of a step.</summary>
    public const string Test = "InjectAsync";

    private const string Question = "Does the cluster bear what this test does to it?";
    private const string OwnProducer = "kafkachaos";
    private const string OwnTopic = "kafkachaos-load";
    private const int MostPartitions = 12;
    private const int MostReplicas = 3;

    // Records a second: enough to see an outage of half a second, and next to nothing beside a test's own.
    private const int RateOnAPartition = 5;

    private readonly string _file;
    private readonly IReadOnlyList<YamlEntry> _head;

    private ScenarioDraft(string file, IReadOnlyList<YamlEntry> head) => (_file, _head) = (file, head);

    /// <param name="path">A topology's own file, or a scenario, whose load and steps are left out: a test has its own.</param>
    /// <param name="producer">Whether a producer of the run writes to a topic of its own.</param>
    /// <param name="problems">All of them; the result is null where one is an error.</param>
    public static ScenarioDraft? Open(string path, bool producer, out IReadOnlyList<Problem> problems)
    {
        var found = new Problems();
        var root = Parse(SourceFile.Open(path, Position.Whole(path), "", found), "", found);
        var head = root is null ? [] : Head(root, path, found);
        if (found.HasErrors)
        {
            problems = found.InOrder();
            return null;
        }

        var draft = new ScenarioDraft(path, producer ? WithProducer(head) : head);
        var read = draft.With([]);
        problems = read.Problems;
        return read.Scenario is null ? null : draft;
    }

    /// <param name="file">Names the scenario.</param>
    /// <param name="head">A scenario without load and steps. It gets a producer of the run.</param>
    /// <exception cref="Runs.ScenarioException">It has errors.</exception>
    public static ScenarioDraft Of(string file, YamlMap head)
    {
        var draft = new ScenarioDraft(file, WithProducer(head.Entries));
        _ = draft.With([]).Required;
        return draft;
    }

    /// <summary>The scenario with these steps; without one where a step cannot be.</summary>
    /// <param name="steps">In their order.</param>
    /// <param name="next">One more, as somebody wrote it; null for none.</param>
    public ReadResult With(IReadOnlyList<Step> steps, YamlMap? next = null)
    {
        var entry = Entry("steps", YamlText.List(steps.Select(StepText.Of)));
        var all = YamlEdit.List([.. ((YamlList)entry.Value).Items, .. next is null ? [] : new[] { next }]);
        var read = ScenarioReader.ReadParts(Map(all.Items.Count == 0 ? _head : [.. _head, entry with { Value = all }]), _file);
        return read with { Problems = [.. read.Problems.Select(OfTest)] };
    }

    // Of a step nobody has seen the text.
    private static Problem OfTest(Problem problem) => problem.File == Test
        ? problem with { Line = 0, Column = 0, Key = problem.Key[(problem.Key.IndexOf('.', StringComparison.Ordinal) + 1)..] }
        : problem;

    private static YamlMap? Parse(SourceFile? file, string key, Problems problems)
    {
        var root = file is null ? null : YamlDocument.Parse(file.Text, file.Path, problems);
        if (root is not null and not YamlMap)
        {
            problems.Error(root.At, key, "expected a topology or a scenario", root.Said);
        }

        return root as YamlMap;
    }

    private static List<YamlEntry> Head(YamlMap root, string path, Problems problems)
    {
        if (TopologyReader.IsTopology(root))
        {
            return [Entry("question", YamlText.Word(Question)), new(new YamlScalar(root.At, "topology", Plain: true), root)];
        }

        var head = root.Entries.Where(entry => entry.Key.Value is not ("load" or "service" or "steps" or "deadline")).ToList();
        var place = head.FindIndex(entry => entry.Key.Value == "topology");
        if (place >= 0 && ModeFilesReader.FileIn(head[place].Value) is { } named
            && Parse(TopologyReference.Open(named, path, "topology", problems), "topology", problems) is { } topology)
        {
            head[place] = head[place] with { Value = topology };
        }

        return head;
    }

    /// <summary>The head with a topic of which every broker leads a part, and what writes to it; as it is where there is no broker.</summary>
    private static IReadOnlyList<YamlEntry> WithProducer(IReadOnlyList<YamlEntry> head)
    {
        if (head.FirstOrDefault(entry => entry.Key.Value == "topology") is not { Value: YamlMap topology } given || BrokersOf(topology) is not (> 0 and var brokers))
        {
            return head;
        }

        var replicas = Math.Min(brokers, MostReplicas);
        var partitions = Math.Min(brokers, MostPartitions);
        var topic = Entry(OwnTopic, string.Create(CultureInfo.InvariantCulture, $"{{ partitions: {partitions}, replication: {replicas}, min.insync.replicas: {Math.Max(1, replicas - 1)} }}"));
        var topics = topology.Entries.FirstOrDefault(entry => entry.Key.Value == "topics");
        var all = Entry("topics", "{}") with { Value = Map([.. (topics?.Value as YamlMap)?.Entries ?? [], topic]) };
        var load = Entry("load", string.Create(CultureInfo.InvariantCulture, $"{{ producers: {{ {OwnProducer}: {{ topic: {OwnTopic}, rate: {RateOnAPartition * partitions}/s }} }} }}"));
        return [.. head.Select(entry => entry == given ? entry with { Value = Map([.. topology.Entries.Where(one => one != topics), all]) } : entry), load];
    }

    /// <summary>How many brokers a topology has, whatever else is wrong with it.</summary>
    public static int BrokersOf(YamlMap topology)
    {
        var reading = new Reading("") { OnlyPlanned = true };
        new TopologyReader().Read(topology, "", reading);
        return reading.Places?.Brokers.Count ?? 0;
    }

    private static YamlMap Map(IReadOnlyList<YamlEntry> entries) =>
        new(entries.Count > 0 ? entries[0].Key.At : Position.Whole(Test), entries.Sum(entry => entry.Value.Weight + 1) + 1, entries);

    private static YamlEntry Entry(string key, string value) => ((YamlMap)YamlDocument.Parse($"{key}: {value}", Test, new Problems())!).Entries[0];
}

using System.Text.RegularExpressions;
using KafkaChaos.Model;
using KafkaChaos.Scenarios;

namespace KafkaChaos.Importing;

/// <summary>Makes the values that no reader used unconfirmed, if they could change the answer.</summary>
internal sealed class UnusedValues(TextAudit audit, Draft draft, ImportAnswers answers)
{
    public void Report()
    {
        var cluster = draft.Cluster;
        var isAnswered = audit.Unused.Select(WithRole).Where(mention => !IsHarmless(mention)).ToLookup(IsAnswered);
        ReportContradictions(isAnswered[true]);
        foreach (var alike in isAnswered[false].GroupBy(mention => (mention.Subject, mention.At.Name, mention.IsOfTopic)))
        {
            var (first, places) = (alike.First(), Assignment.Places(alike.Select(mention => mention.At.Place)));

            // A reader may have reported the same with a better reason, but it doesn't know the line.
            var index = cluster.Remarks.FindIndex(remark => remark.IsUnconfirmed
                && remark.Names.Intersect([first.Setting, first.At.Name, .. first.At.Parents]).Any());
            if (index >= 0)
            {
                var known = cluster.Remarks[index];
                cluster.Remarks[index] = known with { Text = $"{known.Text} See {places}.", About = known.About | About(first) };
            }
            else
            {
                var text = $"{places}: {first.At.Name} was not used. {Instead(first)}";
                cluster.Doubt(Part.Whole, text, About(first), IsOfOtherMode(first) ? null : OptionOf(first));
            }
        }
    }

    private static string? OptionOf(Mention mention) => mention.Kind switch
    {
        Decider.Acks => "--acks 1",
        Decider.Brokers => "--brokers NUMBER",
        Decider.Controllers => "--controllers NUMBER",
        Decider.ZooKeepers or Decider.Ensemble => "--zookeepers NUMBER",
        Decider.Release or Decider.Image => "--version VERSION",
        Decider.Replication => NextStep.Topics,
        _ => mention is { IsOfTopic: true, Setting: Mention.Minimum } ? NextStep.Topics : null,
    };

    // The option for such nodes would be refused.
    private bool IsOfOtherMode(Mention mention) =>
        draft.Cluster.IsKRaft ? mention.Kind is Decider.ZooKeepers or Decider.Ensemble : mention.Kind == Decider.Controllers;

    // An option answers an expression. Of the plain numbers that it overrules, the lowest is the first to fail.
    private void ReportContradictions(IEnumerable<Mention> answered)
    {
        var numbers =
            from mention in answered
            from number in audit.ValuesOf(mention).Select(Numbers.Count).OfType<int>()
            where number > 0 && With(answers, mention, number) != answers
            group (Mention: mention, Number: number) by mention.Kind into alike
            select alike.MinBy(stated => stated.Number);
        foreach (var (mention, number) in numbers)
        {
            var (option, stated) = (OptionOf(mention)!.Split(' ')[0], $"{mention.At.Name} {number} in {mention.At.Place}");
            draft.Contradict(option, stated, given => With(given, mention, number));
        }
    }

    private ImportAnswers With(ImportAnswers given, Mention mention, int number) => mention.Kind switch
    {
        Decider.Brokers => given with { Brokers = number },
        Decider.Controllers => given with { Controllers = number },
        Decider.ZooKeepers or Decider.Ensemble => given with { ZooKeepers = number },
        Decider.Replication => WithTopic(given, mention, replicas: number),
        Decider.Setting when draft.Topics.Count > 0 => WithTopic(given, mention, minimum: number),
        _ => given,
    };

    // The number of the files replaces that of a given topic with the same name, which keeps its other number.
    private ImportAnswers WithTopic(ImportAnswers given, Mention mention, int? replicas = null, int? minimum = null)
    {
        var name = TopicOf(mention.At);
        var isSame = given.Topics.ToLookup(word => word.Split(':')[0].Trim() == name);
        var known = isSame[true].Select(TopicAnswers.Parse).FirstOrDefault();
        replicas ??= known?.Replication ?? draft.Topics[0].Replication;
        minimum ??= known?.MinInsyncReplicas ?? Math.Min(2, replicas.Value);
        return given with { Topics = [.. isSame[false], $"{name}:{known?.Partitions ?? 1}:{replicas}:{minimum}"] };
    }

    private string TopicOf(Assignment at)
    {
        var text = audit.Context.Given.Find(source => source.FullPath == at.FullPath)?.File.Text ?? "";
        var lines = text.Split('\n').Take(at.Line).Reverse();
        var command = string.Join(' ', lines.TakeWhile((line, index) => index == 0 || line.TrimEnd().EndsWith('\\')));
        var names = audit.Context.Topics.Select(topic => topic.Declared)
            .Where(topic => topic.Passage.File.FullPath == at.FullPath && topic.Passage.Lines.Contains(at.Line))
            .SelectMany(UnreadTopics.NamesIn)
            .Concat(EntityName.Matches(command).Select(name => name.Groups[1].Value))
            .Distinct();
        var file = Path.GetFileName(at.File);
        return names.ToList() is [var only] && Words.IsTopicName(only) ? only
            : Words.IsTopicName(file) ? $"topic-in-{file}-line-{at.Line}"
            : $"topic-in-line-{at.Line}";
    }

    // The replicas of a set of pods count whatever nodes that set has.
    private Mention WithRole(Mention mention)
    {
        var named = mention.Kind == Decider.Brokers ? audit.Values.NamedBy(mention.At) : [];
        var hasOtherBrokers = audit.Values.Nodes.Any(node => node.Role == NodeRole.Broker);
        return named.Select(node => node.Role).Distinct().ToList() switch
        {
            [NodeRole.Controller] => mention with { Kind = Decider.Controllers },
            [NodeRole.Combined] when hasOtherBrokers => mention with { Kind = Decider.Controllers },
            [NodeRole.Voter] => mention with { Kind = Decider.ZooKeepers },
            _ => mention,
        };
    }

    private Deciding About(Mention mention)
    {
        var combined = draft.Nodes.Exists(node => node.Role == NodeRole.Combined) ? Deciding.Brokers | Deciding.Voters : Deciding.None;
        return mention.Kind switch
        {
            Decider.Setting when !mention.IsOfTopic => DecidingNames.OfSetting(mention.Setting),
            Decider.Setting or Decider.Replication =>
                draft.Topics.Exists(topic => mention.At.Parents.Contains(topic.Name))
                    ? Deciding.Topics
                    : Deciding.FurtherTopics,
            Decider.Acks => Deciding.Other,
            Decider.Rack when draft.Cluster.HasRacks => Deciding.Racks | Deciding.Zones,
            Decider.Rack or Decider.RackAwareness => Deciding.Racks,
            Decider.Release or Decider.Image => Deciding.Release,
            Decider.Brokers => Deciding.Brokers | combined,
            Decider.Roles => Deciding.Brokers | Deciding.Voters,
            Decider.Controllers => Deciding.Voters | combined,
            _ => Deciding.Voters,
        };
    }

    private bool IsAnswered(Mention mention) => mention.Kind switch
    {
        Decider.Acks => answers.HasAcks,
        Decider.Brokers => answers.Brokers is not null,
        Decider.Controllers => answers.Controllers is not null,
        Decider.ZooKeepers or Decider.Ensemble => answers.ZooKeepers is not null,
        Decider.Release or Decider.Image => answers.Version is not null,

        Decider.Replication => answers.Topics.Count > 0,

        // A topic of --topics keeps its other settings, and its minimum unless that is given.
        _ => mention is { IsOfTopic: true, Setting: Mention.Minimum }
            && answers.Topics.Count > 0 && answers.Topics.All(topic => topic.Split(':').Length == 4),
    };

    private bool IsHarmless(Mention mention)
    {
        var values = audit.ValuesOf(mention).ToList();
        return mention.Kind switch
        {
            // Tools often run from the image of another release than the brokers.
            Decider.Image when draft.Cluster.Kafka is not null => true,
            Decider.Release or Decider.Image =>
                draft.KafkaVersion is not { } version || values.TrueForAll(MentionValues.LineOf(version).Equals),

            // Such a name more often stands for a list of addresses than for a number.
            Decider.Brokers or Decider.Controllers or Decider.ZooKeepers => values.Count == 0
                && !mention.At.Name.Contains("replica", StringComparison.OrdinalIgnoreCase),
            Decider.Replication => AreAmong(draft.Topics.Select(topic => $"{topic.Replication}"))
                || (SettingNames.Of(mention.At.Name) is { } setting && !mention.IsOfTopic
                    && AreAmong([draft.Cluster.KafkaSettings.GetValueOrDefault(setting, "")])),
            Decider.Setting when mention is { IsOfTopic: true, Setting: Mention.Minimum } =>
                draft.Topics.TrueForAll(topic => AreAmong([$"{topic.MinInsyncReplicas}"])),
            _ => false,
        };

        bool AreAmong(IEnumerable<string> known) => values.Count > 0 && values.TrueForAll(known.Contains);
    }

    private string Instead(Mention mention) => mention.Kind switch
    {
        Decider.Setting when !mention.IsOfTopic =>
            $"The topology has {mention.Setting}={audit.Values.Setting(mention.Setting)}.",
        Decider.Setting or Decider.Replication when !audit.ValuesOf(mention).Any() =>
            "Your topics may differ from the topology's. Write a plain value there.",
        Decider.Setting or Decider.Replication =>
            "Your topics may differ from the topology's. Give what kafka-topics --describe prints.",
        Decider.Acks => "A plan is for acks=all, unless you give --acks.",
        Decider.Rack or Decider.RackAwareness => draft.Cluster.HasRacks
            ? "The brokers' racks may differ from the topology's."
            : "The topology has no racks.",
        Decider.Release or Decider.Image =>
            $"The topology has Kafka {draft.KafkaVersion}. Give the release with --version.",
        Decider.Brokers =>
            $"The topology has {Count("broker", NodeRole.Broker, NodeRole.Combined)}. Give the number with --brokers.",
        Decider.ZooKeepers or Decider.Ensemble =>
            $"The topology has {Count("ZooKeeper", NodeRole.Voter, NodeRole.Observer)}.",
        _ => $"The topology has {Count("KRaft voter", NodeRole.Controller, NodeRole.Combined)}.",
    };

    private string Count(string noun, params NodeRole[] roles) =>
        Plurals.Count(draft.Nodes.Count(node => roles.Contains(node.Role)), noun);

    private static Regex EntityName => field ??= new(@"--(?:entity-name|topic)[ =]+[""']?([^\s""',]+)");
}

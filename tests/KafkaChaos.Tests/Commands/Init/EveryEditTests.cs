using System.Globalization;
using System.Text.RegularExpressions;
using KafkaChaos.Model;
using KafkaChaos.Planning;
using NUnit.Framework;

namespace KafkaChaos.Tests.Commands;

/// <summary>Changes each line of a sound cluster's files in turn, in every format.</summary>
internal sealed class EveryEditTests
{
    private const int Seed = 140;

    private static IEnumerable<string> Formats => SoundCluster.Formats;

    private static Regex LastWord => field ??= new(@"\w+(?=\W*$)");

    private static Regex Value => field ??= new(@"[^\s=:]+$");

    [Test]
    [SecondTier]
    public void Line_ThatThePlanDoesNotUse_ChangedOrRemoved_StopsTheGate([ValueSource(nameof(Formats))] string format)
    {
        using var cluster = new SoundCluster(format);
        var random = new Random(Seed);

        var passed = from line in cluster.Lines
                     where line.Mark == "" && LastWord.IsMatch(line.Text)
                     from text in new[] { Changed(line.Text, random), "" }
                     where cluster.With(line, text).Answer == Answer.Yes
                     select $"{line.File}:{line.Index + 1} became '{text}'";

        Assert.That(cluster.With().Answer, Is.EqualTo(Answer.Yes), cluster.With().Reasons);
        Assert.That(passed.ToList(), Is.Empty);
    }

    [Test]
    [SecondTier]
    public void Value_ThatThePlanUses_Changed_PassesOnlyIfThePlanHasIt([ValueSource(nameof(Formats))] string format)
    {
        using var cluster = new SoundCluster(format);
        var random = new Random(Seed);
        var before = LayoutFacts.WithTopics(cluster.With().Topology!);

        var unseen = from line in cluster.Lines
                     where line.Mark == "plan"
                     from text in new[] { Changed(line.Text, random), LastWord.Replace(line.Text, "1") }
                     let gate = cluster.With(line, text)
                     where gate.Answer == Answer.Yes && LayoutFacts.WithTopics(gate.Topology!).SequenceEqual(before)
                     select $"{line.File}:{line.Index + 1} became '{text}'";

        Assert.That(unseen.ToList(), Is.Empty);
    }

    [Test, Slow]
    public void Edit_HarmlessOrUnrelated_KeepsTheGateOpen([ValueSource(nameof(Formats))] string format)
    {
        using var cluster = new SoundCluster(format);
        var random = new Random(Seed);

        var edits = from line in cluster.Lines
                    where line.Mark is "harmless" or "unrelated"
                    let text = line.Mark == "harmless" ? Value.Replace(line.Text, line.Other) : Changed(line.Text, random)
                    select (Edit: text, Gate: cluster.With(line, text));
        var reformatted = from file in cluster.Lines.Select(line => line.File).Distinct()
                          select (file, $"# A new comment.\n\n{cluster.TextOf(file)}\n".ReplaceLineEndings("\r\n"));

        var all = edits.Append((Edit: "comments", Gate: cluster.With([.. reformatted])));
        var stopped = all.Where(edit => edit.Gate.Answer != Answer.Yes).Select(edit => $"{edit.Edit}: {edit.Gate.Reasons}");
        Assert.That(stopped.ToList(), Is.Empty);
    }

    [Test, Slow]
    public void Snapshot_AfterANewPassword_IsTheSame([Values("compose", "statefulset", "ansible")] string format)
    {
        using var cluster = new SoundCluster(format);
        var line = cluster.Lines.Single(line => line.Text.Contains("Marker-4711", StringComparison.Ordinal));

        Assert.That(cluster.Snapshot, Does.Not.Contain("Marker"));
        Assert.That(cluster.With(line, Value.Replace(line.Text, "guess")).Answer, Is.EqualTo(Answer.Yes));
    }

    [TestCase("statefulset", "kind: HorizontalPodAutoscaler", "spec: { scaleTargetRef: { kind: StatefulSet, name: bus } }")]
    [TestCase("statefulset", "kind: NetworkPolicy", "spec: { podSelector: {}, policyTypes: [Ingress] }")]
    [TestCase("statefulset", "kind: PodDisruptionBudget", "spec: { selector: { matchLabels: { app: bus } }, maxUnavailable: 3 }")]
    [TestCase("strimzi", "kind: ScaledObject", "spec: { scaleTargetRef: { kind: KafkaNodePool, name: main } }")]
    [TestCase("strimzi", "kind: ResourceQuota", "spec: { hard: { pods: 1 } }")]
    [TestCase("helm", "kind: CronJob", "spec: { command: 'kubectl delete pvc data-bus-kafka-controller-0' }")]
    [Slow]
    public void Resource_NewInAnotherFolder_ThatActsOnTheCluster_IsNamed(string format, string kind, string spec)
    {
        using var cluster = new SoundCluster(format);

        var gate = cluster.With(("ops/new.yaml", $"apiVersion: v1\n{kind}\nmetadata: {{ name: later }}\n{spec}\n"));

        Assert.That(gate.Answer, Is.EqualTo(Answer.Conditional), gate.Reasons);
        Assert.That(gate.Reasons, Does.Contain("ops/new.yaml:"));
    }

    [TestCase("", "", true)]
    [TestCase("    restart: always\n", "", false)]
    [TestCase("120s", "1s", false)]
    [TestCase("data4:", "data3:", false)]
    [Slow]
    public void Broker_New_PassesOnlyIfItIsLikeTheOthers(string text, string instead, bool passes)
    {
        const string Roles = "      KAFKA_PROCESS_ROLES: broker\n      KAFKA_LISTENERS: PLAINTEXT://:9092\n";
        using var cluster = new SoundCluster("compose", lines => WithBroker(WithBroker(lines, 5, ""), 6, ""));

        var gate = cluster.With(("compose.yml", WithBroker(cluster.TextOf("compose.yml"), 4, text)));

        Assert.That(gate.Answer == Answer.Yes, Is.EqualTo(passes), gate.Reasons);

        string WithBroker(string file, int id, string changed)
        {
            var third = Regex.Match(file, @"  bus3:\n(    .*\n)+").Value.Replace(" <<plan", "", StringComparison.Ordinal);
            var service = Regex.Replace(third, @"(?<=bus|data|ID: )3", $"{id}")
                .Replace("*bus\n", $"*bus\n{Roles}", StringComparison.Ordinal);
            service = changed == "" ? service : service.Replace(changed, instead, StringComparison.Ordinal);
            return file.Replace("  topics:\n", $"{service}  topics:\n", StringComparison.Ordinal)
                .Replace("  data1:\n", $"  data1:\n  data{id}:\n", StringComparison.Ordinal);
        }
    }

    [TestCase("", true)]
    [TestCase("  annotations: { strimzi.io/managed: 'false' }\n", false)]
    public void Topic_NewInAFileOfItsOwn_PassesOnlyIfItIsLikeTheOthers(string more, bool passes)
    {
        using var cluster = new SoundCluster("strimzi");
        var topic = cluster.TextOf("bus/topic.yaml").Replace("parcels\n", $"letters\n{more}", StringComparison.Ordinal);
        var list = $"{cluster.TextOf("bus/kustomization.yaml")}  - letters.yaml\n";

        var gate = cluster.With(("bus/letters.yaml", topic), ("bus/kustomization.yaml", list));

        Assert.That(gate.Answer == Answer.Yes, Is.EqualTo(passes), gate.Reasons);
    }

    [TestCase("-Xmx: 4g", "-Xmx: 16m")]
    [TestCase("-Xmx: 4g", "-Xmx: 12g")]
    [TestCase("memory: 8Gi", "memory: 2Gi")]
    [TestCase("-Xms: 2g", "-Xms: 5g")]
    [TestCase("memory: 8Gi", "memory: 5Gi")]
    [TestCase("size: 100Gi", "size: 50Gi")]
    [TestCase("version: 3.9.1", "version: 3.7.1")]
    [Slow]
    public void Value_OfAHarmlessKindButOutOfItsRange_IsNamedWithItsLine(string text, string instead)
    {
        using var cluster = new SoundCluster("strimzi");
        var line = cluster.Lines.Single(line => line.Text.EndsWith(text, StringComparison.Ordinal));

        var gate = cluster.With(line, line.Text.Replace(text, instead, StringComparison.Ordinal));

        Assert.That(gate.Reasons, Does.Contain($"bus/cluster.yaml:{line.Index + 1} ({text.Split(':')[0]})"));
    }

    [TestCase("strimzi", "bus/topic.yaml", "partitions: 6", "partitions: 3")]
    [TestCase("compose", "shop/main.py", ", acks=\"all\"", "")]
    [TestCase("compose", "shop/main.py", ",bus2:9092", "")]
    [TestCase("compose", "ops/move.json", "", """{"version":1,"partitions":[{"topic":"parcels","partition":0,"replicas":[1]}]}""")]
    [TestCase("compose", "Makefile", "", "deploy:\n\tdocker compose down -v\n")]
    [TestCase("statefulset", "ops/night.sh", "", "kubectl scale statefulset --all --replicas=2\n")]
    [Slow]
    public void Edit_ThatHarmsOutsideTheNodesFiles_IsNamed(string format, string file, string text, string instead)
    {
        using var cluster = new SoundCluster(format);

        var gate = cluster.With((file, text == "" ? instead : cluster.TextOf(file).Replace(text, instead, StringComparison.Ordinal)));

        Assert.That(gate.Reasons, Does.Contain($"can't judge these edits: {file}:"));
    }

    // A patch release is harmless, so a release changes in its first number.
    private static string Changed(string line, Random random) => Regex.IsMatch(line, @"\d\.\d+\.\d")
        ? new Regex(@"\d(?=\.\d+\.\d)").Replace(line, digit => $"{(char)(digit.Value[0] - 1)}", count: 1)
        : LastWord.Replace(line, word => int.TryParse(word.Value, CultureInfo.InvariantCulture, out var number)
            ? $"{number + random.Next(1, 4)}"
            : $"{word.Value}{(char)('a' + random.Next(26))}");
}

using KafkaChaos.Importing;
using NUnit.Framework;

namespace KafkaChaos.Tests.Commands;

/// <summary>An answer that is typed on a terminal does what its option does.</summary>
public sealed class TypedAnswerTests
{
    private const string Init = "kafkachaos init";
    private const string AllFiles = "find . -type f | sort | xargs tail -n +1";
    private const string Places = "--zones x,y,z --same-site none";

    private const string Services = """
        services:
          billing: { build: ., environment: { SERVERS: "kafka:9092", INPUT_TOPIC: orders } }
          mailer: { build: ., environment: { SERVERS: "kafka:9092", INPUT_TOPIC: mails } }
        """;

    private const string Strimzi = """
        apiVersion: kafka.strimzi.io/v1beta2
        kind: Kafka
        metadata: { name: bus }
        spec:
          kafka: { config: { default.replication.factor: 3 } }
          zookeeper: { storage: { type: persistent-claim } }
        """;

    private const string Broker = """
        node.id=1
        process.roles=broker
        listeners=PLAINTEXT://:9092
        """;

    private static readonly (string, string)[] TwoClusters =
        [("east/compose.yaml", TeamRepository.Combined()), ("west/compose.yaml", TeamRepository.Combined("4.0.0"))];

    // No answer is what the command would assume, so one that is lost changes the files.
    private static readonly Dictionary<string, Case> Cases = new()
    {
        ["nothing is known"] = new(
            $"{Init} --ci none", [("kafka.yaml", Strimzi)],
            new(Askable.Brokers, "How many brokers", "4"),
            new(Askable.Zookeepers, "How many ZooKeepers", "5"),
            new(Askable.Zones, "In which zones", "north, south,west,east", "north,south,west,east"),
            new(Askable.Version, "release of Kafka", "3.6.0"),
            new(Askable.ZookeeperVersion, "release of ZooKeeper", "3.8.6"),
            new(Askable.Topics, "describes a topic", "parcels:6:3:2 labels:2:4:3", "parcels:6:3:2 --topics labels:2:4:3"),
            new(Askable.SameSite, "share a site", "north, south west,east", "north,south --same-site west,east"),
            new(Askable.SiteName, "the site of north and south", "alps", "alps=north,south"),
            new(Askable.SiteName, "the site of west and east", "coast", "coast=west,east"),
            new(Askable.Client, "Which library", "2", "librdkafka"),
            new(Askable.NoTransactions, "Do you do without them?", "yes", ""),
            new(Askable.AcceptHarm, "Accept that for now?", "yes", ""),
            new(Askable.AcceptBugs, "Accept these bugs?", "yes", "")),
        ["controllers and further zones"] = new(
            $"{Init} server.properties --ci none --version 4.0.0 --brokers 3 --same-site none --zones broker-2=y --client none",
            [("server.properties", Broker)],
            new(Askable.Controllers, "How many controllers", "5"),
            new(Askable.Zones, "In which zones", "x y z", "x,y,z")),
        ["computed value"] = new(
            $"{Init} {Places} --ci none --topics parcels:6:3 --client none",
            [("compose.yaml", TeamRepository.Combined().Replace("REPLICAS: 2", "REPLICAS: ${LATER}", StringComparison.Ordinal))],
            new Reply(Askable.Confirm, "what you have checked", "min.insync.replicas=2")),
        ["cluster of init"] = new(
            $"{Init} {Places} --ci none --client none", TwoClusters, new Reply(Askable.ClusterName, "Type a number", "2", "west")),
        ["cluster of import"] = new(
            $"kafkachaos import . {Places} > my-cluster.txt", TwoClusters,
            new Reply(Askable.ClusterName, "Which one?", "west")),
        ["cluster by default"] = new(
            $"kafkachaos import . {Places} > my-cluster.txt", TwoClusters,
            new Reply(Askable.ClusterName, "Which one? [east]", "", "east")),
        ["harm"] = new(
            $"{Init} --ci none {TwoBuildingTeam.Options}",
            [.. TwoBuildingTeam.Files, ("shop/producer.properties", "acks=all"), ("mail/producer.properties", "acks=all")],
            new(Askable.SiteName, "the site of hall-1 and hall-2", "works", "works=hall-1,hall-2"),
            new(Askable.Client, "Type files, a library, or none.", "shop/producer.properties"),
            new(Askable.NoTransactions, "Do you do without them?", "yes", ""),
            new(Askable.AcceptHarm, "Accept that for now?", "yes", ""),
            new(Askable.AcceptBugs, "Accept these bugs?", "yes", "")),
        ["service and workflow"] = new(
            Init, [("one/compose.yaml", Services), ("two/compose.yaml", Services)],
            new(Askable.Service, "Which service", "2", "mailer"),
            new(Askable.Compose, "Which file", "2", "./two/compose.yaml"),
            new(Askable.Input, "read? [mails]", "", "mails"),
            new(Askable.Output, "write?", "sent, bounced", "sent,bounced"),
            new(Askable.Ci, "Which CI system", "gitlab"),
            new(Askable.ToolRepository, "Git address", "https://git.example/kafkachaos.git")),
    };

    private static IEnumerable<string> Names => Cases.Keys;

    [Test]
    public void EveryQuestion_HasACase() =>
        Assert.That(
            Cases.Values.SelectMany(known => known.Replies).Select(reply => reply.Subject).Distinct(),
            Is.EquivalentTo(Enum.GetValues<Askable>()));

    [Test]
    public void OnlyTheInterview_ReadsALineFromTheTerminal()
    {
        var tool = Path.Combine(Repository.Root, "harness", "KafkaChaos.Tool");
        var readers = Directory.EnumerateFiles(tool, "*.cs", SearchOption.AllDirectories)
            .Where(file => File.ReadAllText(file).Contains("Console.ReadLine", StringComparison.Ordinal));

        Assert.That(readers.Select(Path.GetFileName), Is.EqualTo(["Interview.cs"]));
    }

    [TestCaseSource(nameof(Names))]
    [SecondTier]
    public async Task Answers_TypedOrGivenAsOptions_WriteTheSameFiles(string name)
    {
        var (command, files, replies) = Cases[name];
        var options = replies.Select(reply => $"{OpenQuestion.OptionOf(reply.Subject)} {reply.Value ?? reply.Typed}");
        using var repository = new TeamRepository().With(files);
        var before = await repository.TypeAsync(AllFiles);

        var (code, screen) = await repository.AnswerAsync(
            $"{WithOptions("")}\n{command}", [.. replies.Select(reply => (reply.Question, reply.Typed))]);
        var typed = await repository.TypeAsync($"{AllFiles}; find . -mindepth 1 -delete");
        await repository.With(files).TypeAsync($"{WithOptions(string.Join(' ', options))}\n{command}");

        Assert.That(code, Is.Zero, screen);
        Assert.That(typed, Is.Not.EqualTo(before).And.EqualTo(await repository.TypeAsync(AllFiles)));
        Assert.That(screen.Split('\n').Where(line => line.StartsWith("- ", StringComparison.Ordinal)), Is.Unique);

        // The questions must stay on the terminal when the output goes into a file.
        static string WithOptions(string options) => $"kafkachaos() {{ dotnet \"$tool\" \"$@\" {options}; }}";
    }

    [Test]
    [SecondTier]
    public async Task Answer_WrongOrEmpty_IsAskedAgainOrLeftOpen_AlsoForAPipe()
    {
        using var repository = new TeamRepository().With(("kafka.yaml", Strimzi));

        var (code, screen) = await repository.AnswerAsync(
            "dotnet \"$tool\" import <(cat kafka.yaml) --zookeepers 3 --zones x,y,z --zookeeper-version 3.8.6 > out.txt",
            ("How many brokers", "many"),
            ("How many brokers", "4"),
            ("release of Kafka", ""),
            ("describes a topic", ""),
            ("share a site", "x,w"),
            ("share a site", "x,y"));

        Assert.That(code, Is.Zero, screen);
        Assert.That(screen, Does.Contain("--brokers: expected a whole number").And.Contain("no node is in such a zone"));
        Assert.That(repository.TextOf("out.txt"), Does.Contain("x-y").And.Match(@"version: 3\.9\.2 +# assumed"));
    }

    [Test]
    [SecondTier]
    public async Task Plan_WithoutAnArgument_ReadsTheCurrentFolder()
    {
        using var repository = new TeamRepository().With(("deploy/compose.yaml", TeamRepository.Combined()));

        Assert.That(await repository.TypeAsync("kafkachaos plan"), Is.EqualTo(await repository.TypeAsync("kafkachaos plan .")));
    }

    /// <param name="Subject">What is asked.</param>
    /// <param name="Question">A part of its text.</param>
    /// <param name="Typed">The answer.</param>
    /// <param name="Value">The option's value, if it is written in another way.</param>
    private sealed record Reply(Askable Subject, string Question, string Typed, string? Value = null);

    private sealed record Case(string Command, (string, string)[] Files, params Reply[] Replies);
}

using NUnit.Framework;

namespace KafkaChaos.Tests.Commands;

/// <summary>The tool as a process: its help, and the names of built-in files.</summary>
[SecondTier]
public sealed class VerbTests
{
    private readonly ReadersFolder _folder = new(Repository.Root);

    [OneTimeTearDown]
    public void RemoveFolder() => _folder.Dispose();

    [TestCase("run")]
    [TestCase("list")]
    [TestCase("check")]
    [TestCase("validate")]
    [TestCase("schema")]
    [TestCase("import")]
    [TestCase("plan")]
    [TestCase("advise")]
    [TestCase("doctor")]
    [TestCase("clean")]
    [TestCase("runs")]
    [TestCase("show")]
    [TestCase("open")]
    [TestCase("compare")]
    public async Task Every_verb_shows_help(string verb)
    {
        var (code, output) = await _folder.TypeAsync($"./kafkachaos {verb} --help");
        Assert.That((code, output), Is.EqualTo((0, output)));
        Assert.That(output, Does.Contain($"kafkachaos {verb}").And.Contain("Examples:"));
    }

    [Test]
    public async Task The_list_has_every_scenario_with_its_question()
    {
        var (code, output) = await _folder.TypeAsync("./kafkachaos list");
        Assert.That(code, Is.Zero, output);
        foreach (var file in Directory.GetFiles(Path.Combine(Repository.Root, "scenarios"), "*.yaml"))
        {
            var question = File.ReadLines(file).First(line => line.StartsWith("question: ", StringComparison.Ordinal))["question: ".Length..];
            Assert.That(output, Does.Contain($"  {Path.GetFileNameWithoutExtension(file)}\n      {question}\n"));
        }
    }

    [TestCase("plan lose-one-zone-of-three")]
    [TestCase("plan spread-over-a-and-c")]
    [TestCase("advise --brokers 3 spread-over-a-and-c")]
    [TestCase("validate lose-one-zone-of-three spread-over-a-and-c scenarios")]
    public async Task A_built_in_file_is_known_by_its_name(string command)
    {
        var (code, output) = await _folder.TypeAsync($"./kafkachaos {command}");
        Assert.That(code, Is.Zero, output);
    }

    [TestCase("run")]
    [TestCase("plan")]
    [TestCase("validate")]
    [TestCase("doctor")]
    [TestCase("advise --brokers 3")]
    public async Task A_mistyped_name_is_answered_with_the_right_one(string verb)
    {
        var (code, output) = await _folder.TypeAsync($"./kafkachaos {verb} lose-one-zone-of-tree");
        Assert.That(code, Is.EqualTo(64), output);
        Assert.That(output, Does.Contain("did you mean lose-one-zone-of-three?"));
    }

    [Test]
    public async Task Topology_InPlaceOfAScenario_IsAnsweredWithHowToUseIt([Values("run", "doctor")] string verb)
    {
        var (code, output) = await _folder.TypeAsync($"./kafkachaos {verb} three-zones");

        Assert.That(code, Is.EqualTo(64), output);
        Assert.That(output, Does.Contain("is a topology").And.Contain("--topology").And.Not.Contain("unknown key"));
    }

    [Test]
    public async Task Validate_ExpectationThatNoRunCanTest_Warns()
    {
        const string Scenario = "{ question: Who leads, topology: three-zones, load: { rate: 9/s }, "
            + "steps: [ { after: 1s, restart: { node: kafka-a-1 } } ], expect: { quorum: { elected-within: 5s } } }";
        var (code, output) = await _folder.TypeAsync($"echo '{Scenario}' > vacuous.yaml && ./kafkachaos validate vacuous.yaml");
        Assert.That(code, Is.Zero, output);
        Assert.That(output, Does.Contain("warning: expect.quorum.elected-within: no step hits a voter"));
    }

    [TestCase("three-zones", 0, "three-zones survives the loss of any one zone.")]
    [TestCase("docker-compose.yml --zones a,b,c --topics orders:6:3:1", 1, "one zone, and doesn't.")]
    [TestCase("docker-compose.yml --zones a,b,c", 2, "doesn't tell. Unknown: topics.")]
    public async Task MustSurvive_AnyVerdict_IsTheFirstLineAndHasNoOtherAdvice(string arguments, int expected, string verdict)
    {
        var (code, output) = await _folder.TypeAsync($"./kafkachaos plan {arguments} --must-survive zone 2>&1");

        Assert.That(code, Is.EqualTo(expected), output);
        Assert.That(output.Split('\n')[0], Does.Contain(verdict));
        Assert.That(output, Does.Not.Match("You can lose|--same-site|ZOOKEEPER-"));
    }

    [TestCase("plan three-zones --to 4.3", 0, "from Kafka 3.9.2 to 4.3.1")]
    [TestCase("plan three-zones --must-survive site", 0, "three-zones survives the loss of any one site.")]
    [TestCase("plan spread-over-a-and-b --must-survive zone", 1, "and doesn't. You can't lose zone a: the quorum is lost, and writes stop.")]
    [TestCase("import docker-compose.yml > imported.yaml && ./kafkachaos plan imported.yaml --must-survive site", 2, "and its file doesn't tell.")]
    [TestCase("import docker-compose.yml --zones a,b,c --same-site a,b > imported.yaml && ./kafkachaos plan imported.yaml --must-survive site", 1, "You can't lose site a-b")]
    [TestCase("plan docker-compose.yml --must-survive site", 2, "Unknown: zones, sites, topics.")]
    [TestCase("plan docker-compose.yml --zones a,b,c --same-site none --must-survive site", 2, "Unknown: topics.")]
    [TestCase("plan - --zones a,b,c --same-site none --topics orders:6:3:2 --must-survive site < docker-compose.yml", 0, "stdin survives the loss of any one site.")]
    [TestCase("plan docker-compose.yml --zones a,b,c --same-site a,b --must-survive site", 1, "You can't lose site a-b")]
    [TestCase("advise docker-compose.yml --brokers 3 --zones a,b,c --same-site none", 0, "voters")]
    [TestCase("plan <(printf 'services:\\n\\tkafka: {}') --same-site none", 64, ":2:1: ")]
    [TestCase("plan three-zones --zones a,b", 64, "--zones: is only for files that are imported")]
    [TestCase("validate lose-one-zone-of-three --topology docker-compose.yml --zones a,b,c", 0, "will run: lose-one-zone-of-three-kraft on docker-compose")]
    [TestCase("validate lose-one-zone-of-three --same-site none", 64, "--same-site: is only for files that are imported")]
    [TestCase("import - < docker-compose.yml", 0, "zones:\n")]
    [TestCase("import my-cluster.yaml", 64, "my-cluster.yaml: a topology already")]
    [TestCase("import docker-compose.yml > imported.yaml && DOCKER_HOST=unix:///dev/null ./kafkachaos run spread --topology imported.yaml", 64, "the topology doesn't say which zones share one")]
    public async Task A_pipeline_learns_whether_a_layout_survives(string command, int expected, string said)
    {
        var (code, output) = await _folder.TypeAsync($"./kafkachaos {command}");
        Assert.That(code, Is.EqualTo(expected), output);
        Assert.That(output, Does.Contain(said));
    }

    [Test]
    public async Task A_file_of_the_reader_goes_before_a_built_in_one_of_that_name()
    {
        var (code, output) = await _folder.TypeAsync("echo 'nothing: here' > lose-one-zone-zookeeper-only && ./kafkachaos plan lose-one-zone-zookeeper-only; code=$?; rm lose-one-zone-zookeeper-only; exit $code");
        Assert.That(code, Is.EqualTo(64), output);
    }

    [TestCase("validate lose-one-zone-of-three cut-a-leader-off-from-zookeeper --topology three-zones-kraft")]
    [TestCase("validate pair.yaml")]
    public async Task Validate_ScenariosOnALayout_SaysWhatWillRunAndWhatWillBeSkipped(string command)
    {
        const string Batch = "{ scenarios: [lose-one-zone-of-three, cut-a-leader-off-from-zookeeper], topologies: three-zones-kraft }";

        var (code, output) = await _folder.TypeAsync($"echo '{Batch}' > pair.yaml && ./kafkachaos {command}");

        Assert.That(code, Is.Zero, output);
        Assert.That(output, Does.Contain("will run: lose-one-zone-of-three-kraft on three-zones-kraft")
            .And.Contain("will be skipped: cut-a-leader-off-from-zookeeper on three-zones-kraft: It needs ZooKeeper.")
            .And.Contain("1 of 2 scenarios will run"));
    }

    [TestCase("lose-one-zone-of-three lose-one-zone-zookeeper-only", 3, "No Docker engine answers.")]
    [TestCase("scenarios --only lose-one-zone-of-tree", 64, "did you mean lose-one-zone-of-three?")]
    [TestCase("scenarios --version three", 64, "three is no version")]
    [TestCase("scenarios --topology nowhere.yaml", 64, "there is no such file")]
    [TestCase("scenarios --keep", 64, "leaves one cluster up")]
    [TestCase("scenarios --repeat-inconclusive -1", 64, "give 0 to 1000")]
    public async Task A_batch_that_cannot_run_says_why_and_leaves_no_run(string arguments, int expected, string said)
    {
        var (code, output) = await _folder.TypeAsync("export DOCKER_HOST=unix:///dev/null; runs=$(mktemp -d none-XXXXXX); "
            + $"./kafkachaos run {arguments} --runs $runs; code=$?; echo left: $(ls $runs).; rm -r $runs; exit $code");
        Assert.That(code, Is.EqualTo(expected), output);
        Assert.That(output, Does.Contain(said).And.Contain("left: junit.xml suite.html."));
    }

    [Test]
    public async Task Validate_SettingThatTheClientRefuses_IsAnError()
    {
        const string Scenario = "{ question: Q, topology: three-zones, steps: [{ after: 1s, kill: { zone: a } }], "
            + "load: { rate: 60/s, settings: { linger.ms: 800000 } } }";

        var (code, output) = await _folder.TypeAsync($"echo '{Scenario}' > refused.yaml && ./kafkachaos validate refused.yaml");

        Assert.That(code, Is.EqualTo(64), output);
        Assert.That(output, Does.Contain("does not take its settings").And.Contain("0 of 1 files"));
    }

    [TestCase("--top 0")]
    [TestCase("--top 1001")]
    public async Task A_number_out_of_its_bounds_is_refused(string option)
    {
        var (code, output) = await _folder.TypeAsync($"./kafkachaos advise --brokers 3 {option} spread-over-a-and-c");
        Assert.That(code, Is.EqualTo(64), output);
        Assert.That(output, Does.Contain("--top: give 1 to 1000"));
    }
}

using System.Diagnostics;
using System.Runtime.Versioning;
using KafkaChaos.Extensions.Services;
using KafkaChaos.Scenarios;
using KafkaChaos.Tool;
using NUnit.Framework;
using static KafkaChaos.Tests.Services.ComposeProjects;

namespace KafkaChaos.Tests.Services;

internal sealed class TopicJobTests
{
    private const string FakeTool = """
        #!/bin/bash
        case "$*" in
          *--zookeeper*) echo "zookeeper is gone"; exit 1 ;;
          *"--topic in"*) echo "Error while executing topic command : Topic 'in' already exists."; exit 1 ;;
          *"--topic bad"*) echo "refused"; exit 3 ;;
          *) echo "did $*" ;;
        esac
        """;

    [Platform("Linux")]
    [SupportedOSPlatform("linux")]
    [TestCase("tool --create --topic in && tool --create --topic 'a b'", 0, "did --create --topic a b")]
    [TestCase(
        "tool --zookeeper zk:2181 --create --if-not-exists --topic a", 0, "did --bootstrap-server 127.0.0.1:61092 --create --topic a")]
    [TestCase("tool --list --zookeeper=zk:2181", 0, "did --list --bootstrap-server 127.0.0.1:61092")]
    [TestCase("tool --create --topic bad && echo next", 3, "refused")]
    public async Task Job_UnderTheShim_FailsOnlyForARealError(string script, int code, string lastLine)
    {
        var folder = Directory.CreateTempSubdirectory();
        try
        {
            var tool = Path.Combine(folder.FullName, "kafka-topics.sh");
            await File.WriteAllTextAsync(tool, FakeTool);
            File.SetUnixFileMode(tool, UnixFileMode.UserRead | UnixFileMode.UserExecute);
            var start = new ProcessStartInfo("bash", ["-ec", script.Replace("tool", tool, StringComparison.Ordinal)])
            {
                RedirectStandardOutput = true,
                Environment = { ["TMPDIR"] = folder.FullName },
            };
            foreach (var (name, value) in TopicToolShim.Variables)
            {
                start.Environment[name] = value;
            }

            using var job = Process.Start(start)!;
            var output = await job.StandardOutput.ReadToEndAsync();
            await job.WaitForExitAsync();

            Assert.That((job.ExitCode, output.TrimEnd().Split('\n')[^1]), Is.EqualTo((code, lastLine)));
        }
        finally
        {
            folder.Delete(recursive: true);
        }
    }

    [Test]
    public void Job_InTheRun_HasTheShimAndCannotKeepTheServiceDown()
    {
        var written = Written(Read("""
            "app": { "image": "app", "depends_on": { "topics": { "condition": "service_completed_successfully", "required": true } } },
            "topics": { "image": "apache/kafka", "command": ["/topics.sh"] }
            """));

        Assert.That((bool?)written["app"]!["depends_on"]!["topics"]!["required"], Is.False);
        Assert.That((string?)written["topics"]!["environment"]!["BASH_ENV"], Does.StartWith("$$("));
        Assert.That(written["app"]!["environment"], Is.Null);
    }

    [TestCase("in", "", "in:3 out:3")]
    [TestCase("orders", "", "orders:6 out:6")]
    [TestCase(
        "orders",
        """, "environment": { "KAFKA_CREATE_TOPICS": "out:2:1,state:4:1:compact,_schemas:1:1" }""",
        "orders:2 out:2 state:4")]
    [TestCase("in", """, "post_start": [{ "command": ["kafka-topics", "--create", "--topic", "more"] }]""", "in:3 out:3 more:3")]
    [TestCase(
        "in",
        """, "command": ["sh", "-c", "(kafka-topics --create --topic in --partitions 8) & /etc/kafka/docker/run"]""",
        "in:8 out:8")]
    public void Topics_OfTheScenarios_HaveTheTeamsNumbersOrEqualOnes(string input, string ofBroker, string topics)
    {
        var layout = Layout.Read(Path.Combine(Repository.Root, "scenarios", "topologies", "three-zones.yaml"), out _)!;
        var project = Read($$""" "app": { "image": "app" }, "kafka": { "image": "wurstmeister/kafka" {{ofBroker}} }""");

        var (file, text) = new ServiceScenarios(layout, ServiceScenarios.Section("/c.yml", "app", input, ["out"]), project).Write()[0];

        var written = ScenarioReader.ReadText(text, file).Required.Topology.Topics;
        var described = written.Select(topic => $"{topic.Name}:{topic.Partitions}");
        Assert.That(string.Join(' ', described), Is.EqualTo(topics));
        Assert.That(written.Select(topic => topic.Replication), Has.All.EqualTo(3));
    }

    [Test]
    public void Replicas_ThatAreAdded_GoToOtherZones()
    {
        var zones = new Dictionary<int, string> { [1] = "a", [2] = "a", [3] = "b", [4] = "b", [5] = "c", [6] = "c" };

        var replicas = PartitionLeaders.Spread([3], wanted: 3, zones, partition: 0);

        Assert.That(replicas.Select(broker => zones[broker]), Is.EquivalentTo(["a", "b", "c"]));
    }
}

using KafkaChaos.Checking;
using KafkaChaos.Histories;
using NUnit.Framework;

namespace KafkaChaos.Tests.Checking;

/// <summary>What Kafka's own VerifiableProducer and VerifiableConsumer print is judged as a recording without faults.</summary>
public sealed class VerifiableOutputTests
{
    private const string Scenario = """
        question: Did every record arrive?
        topology:
          zones: { a: { zookeeper: 1, kafka: 1 } }
          zookeeper: { version: 3.9.4 }
          kafka: { version: 3.9.2, metadata: zookeeper }
          topics: { orders: { partitions: 2, replication: 1, min.insync.replicas: 1 } }
        load: { rate: 10/s, acks: all, idempotence: false, record: 100B }
        """;

    private string _folder = "";

    private string Producer => Path.Combine(_folder, "producer.log");

    private string Consumer => Path.Combine(_folder, "consumer.log");

    [SetUp]
    public void Make()
    {
        _folder = Directory.CreateTempSubdirectory("kafkachaos-verifiable-").FullName;
        File.WriteAllText(Path.Combine(_folder, "scenario.yaml"), Scenario);
        Write(Producer, ["SLF4J: no binding", Event("startup_complete"), .. Enumerable.Range(0, 8).Select(Acknowledged), Event("shutdown_complete"), Event("tool_data", "\"sent\":8,\"acked\":8")]);
        Write(Consumer, [Event("startup_complete"), .. Enumerable.Range(0, 8).Select(Received), Counted(4, 4), Event("shutdown_complete")]);
    }

    [TearDown]
    public void Remove() => Directory.Delete(_folder, recursive: true);

    [Test]
    public async Task RecordsThatAllArrivedPassAndNothingElseIsJudged()
    {
        var judgement = await JudgedAsync(Producer, Consumer);
        Assert.That(judgement.Findings.Where(finding => finding.Verdict != Verdict.Passed).Select(finding => finding.Statement), Is.Empty);
        Assert.That(judgement.Verdict, Is.EqualTo(Verdict.Passed));
        Assert.That(judgement.Findings.Select(finding => finding.Property), Has.Member("lost").And.Member("duplicated").And.No.Member("quorum").And.No.Member("leftovers"));
        Assert.That(Count(judgement, "lost", "acknowledged"), Is.EqualTo(8));
        Assert.That((await JudgedAsync(Consumer, Producer)).Verdict, Is.EqualTo(Verdict.Passed), "in any order");
    }

    [Test]
    public async Task ARecordThatWasPassedOverIsLost()
    {
        Write(Consumer, [.. Enumerable.Range(0, 8).Where(number => number != 3).Select(Received), Counted(4, 3)]);
        var judgement = await JudgedAsync(Producer, Consumer);
        Assert.That(judgement.Verdict, Is.Not.EqualTo(Verdict.Passed));
        var lost = judgement.Findings.First(finding => finding.Property == "lost");
        Assert.That(Count(judgement, "lost", "lost"), Is.EqualTo(1));
        Assert.That(lost.Evidence[0].Text, Does.Contain("#3"));
        Assert.That(lost.Evidence[0].Lines, Is.Null);
    }

    [Test]
    public async Task TheOutputOfOneAloneIsInconclusiveAndTheOtherIsAskedFor()
    {
        Assert.That(await LackAsync(Producer), Does.Contain("VerifiableProducer alone; give the file with that of VerifiableConsumer --verbose, too"));
        Assert.That(await LackAsync(Consumer), Does.Contain("VerifiableConsumer alone; give the file with that of VerifiableProducer, too"));
    }

    [Test]
    public async Task RecordsThatAreMissingFromTheFilesAreNoticedByTheTotals()
    {
        Write(Consumer, [.. Enumerable.Range(0, 8).Where(number => number != 3).Select(Received), Counted(4, 4)]);
        Assert.That(await LackAsync(Producer, Consumer), Does.Contain("1 of the 8 records that VerifiableConsumer counted are missing"));
        Write(Consumer, [Event("startup_complete"), Counted(4, 4)]);
        Assert.That(await LackAsync(Producer, Consumer), Does.Contain("with --verbose it prints them"));
        Write(Producer, [.. Enumerable.Range(0, 7).Select(Acknowledged), Event("tool_data", "\"sent\":8,\"acked\":8")]);
        Assert.That(await LackAsync(Producer, Consumer), Does.Contain("VerifiableProducer counted 8 sends, and 7 are there"));
    }

    [Test]
    public async Task WhatAKilledProducerDidNotReportMayHaveBeenSent()
    {
        Write(Producer, [.. Enumerable.Range(0, 6).Select(Acknowledged), Event("producer_send_error", "\"exception\":\"class org.apache.kafka.common.errors.TimeoutException\",\"message\":\"late\",\"topic\":\"orders\",\"key\":null,\"value\":\"6\"")]);
        var judgement = await JudgedAsync(Producer, Consumer);
        Assert.That(judgement.Findings.Where(finding => finding.Verdict != Verdict.Passed).Select(finding => (finding.Property, finding.Measured?.Seen)), Is.EqualTo([("failed-sends", (double?)1)]));
        Assert.That(Count(judgement, "unknown", "unknown"), Is.EqualTo(2));
        Assert.That(Count(judgement, "unknown", "found"), Is.EqualTo(2));
        Assert.That(judgement.Findings.First(finding => finding.Property == "recording").Statement, Does.Contain("can't be noticed"));
    }

    [Test]
    public async Task ByAScenarioWithFaultsItIsInconclusiveForNobodySawThem()
    {
        await File.AppendAllTextAsync(Path.Combine(_folder, "scenario.yaml"), "\nsteps: [{ after: 1s, kill: { node: kafka-a-1 } }]\n");
        var judgement = await JudgedAsync(Producer, Consumer);
        Assert.That(judgement.Findings.Where(finding => finding.Verdict != Verdict.Passed).Select(finding => finding.Property), Is.EqualTo((string[])["bite"]));
    }

    [Test]
    public async Task AnotherFileBesideItIsRefused()
    {
        var refused = await Assert.ThrowsAsync<HistoryFormatException>(() => JudgedAsync(Producer, Path.Combine(_folder, "scenario.yaml")));
        Assert.That(refused!.Message, Does.Contain("give one run folder or history"));
    }

    private static double Count(Judgement judgement, string property, string figure) =>
        judgement.Findings.First(finding => finding.Property == property).Figures.First(one => one.Name == figure).Value;

    private static async Task<string> LackAsync(params string[] paths)
    {
        var judgement = await JudgedAsync(paths);
        Assert.That(judgement.Verdict, Is.EqualTo(Verdict.Inconclusive));
        return judgement.Findings.First(finding => finding.Property == "recording").Statement;
    }

    private static async Task<Judgement> JudgedAsync(params string[] paths) => (await RecordedRun.ReadAsync(paths, null, CancellationToken.None)).Judge();

    private static string Acknowledged(int number) => Event("producer_send_success", $"\"key\":null,{Record(number)}", number);

    private static string Received(int number) => Event("record_data", $"\"key\":null,{Record(number)}", number + 1);

    // In turn to both partitions.
    private static string Record(int number) => $"\"value\":\"{number}\",\"topic\":\"orders\",\"partition\":{number % 2},\"offset\":{number / 2}";

    private static string Counted(int first, int second) =>
        Event("records_consumed", $"\"count\":{first + second},\"partitions\":[{{\"topic\":\"orders\",\"partition\":0,\"count\":{first},\"minOffset\":0,\"maxOffset\":3}},{{\"topic\":\"orders\",\"partition\":1,\"count\":{second},\"minOffset\":0,\"maxOffset\":3}}]", 20);

    private static string Event(string name, string rest = "", int after = 0) => $"{{\"timestamp\":{1767225600000 + after},\"name\":\"{name}\"{(rest.Length > 0 ? "," : "")}{rest}}}";

    private static void Write(string path, IEnumerable<string> lines) => File.WriteAllLines(path, lines);
}

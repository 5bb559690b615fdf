using KafkaChaos.Clusters;
using KafkaChaos.Model;
using KafkaChaos.Nemeses;
using NUnit.Framework;

namespace KafkaChaos.Tests.Nemeses;

/// <summary>Tells a command that can't run from a check that doesn't hold yet.</summary>
internal sealed class RunbookShellTests
{
    private const string BusyBox = """
        grep: unrecognized option: z
        BusyBox v1.37.0 multi-call binary.

        Usage: grep [-HhnlLoqvsrRiwFE] [-m N] [-A|B|C N] { PATTERN | -e PATTERN... | -f FILE... } [FILE]...
            -B N    Print N lines of leading context
            -C N    Same as '-A N -B N'
            -e PTRN Pattern to match
            -f FILE Read pattern from file
        """;

    private const string NoBash = "OCI runtime exec failed: exec failed: unable to start container process: "
        + "exec: \"bash\": executable file not found in $PATH: unknown";

    [TestCase(BusyBox, "grep: unrecognized option: z")]
    [TestCase("sed: invalid option -- 'E'\nUsage: sed [OPTION]...", "sed: invalid option -- 'E'")]
    [TestCase("grep: bad regex '(': Missing ')'", "grep: bad regex '(': Missing ')'")]
    [TestCase("[main] WARN A line of a log\nall is not a recognized option\nOption", "all is not a recognized option")]
    [TestCase("usage: kafka-storage [-h]\nerror: unrecognized arguments: '-x'", "error: unrecognized arguments: '-x'")]
    [TestCase("Error: Could not find or load main class kafka.Gone", "Error: Could not find or load main class kafka.Gone")]
    public async Task Check_ThatCannotRun_EndsWithTheFirstLineOfItsError(string errors, string line)
    {
        var failure = await Assert.ThrowsAsync<EnvironmentException>(() => RunAsync(new(1, "", errors)));

        Assert.That(failure!.Seen, Is.EqualTo($"It said \"{line}\""));
        Assert.That(failure.MayPass, Is.False, "a wait must not repeat it");
        Assert.That($"{failure.What} {failure.Remedy}", Does.Contain("image").And.Not.Contain("kafka-c-1"));
    }

    [Test]
    public async Task Check_InAnImageWithoutBash_EndsWithWhatDockerPrinted()
    {
        var failure = await Assert.ThrowsAsync<EnvironmentException>(() => RunAsync(new(126, NoBash, "")));

        Assert.That(failure!.Seen, Does.Contain(NoBash));
    }

    // Each of these passes when the node is back.
    [TestCase(1, "0", "")]
    [TestCase(2, "", "grep: /data/__cluster_metadata-0/quorum-state: No such file or directory")]
    [TestCase(1, "", "java.net.SocketException: Invalid argument")]
    [TestCase(126, "OCI runtime exec failed: exec failed: cannot exec in a stopped container: unknown", "")]
    public async Task Check_ThatFailsForAnotherCause_GivesItsOutput(int code, string output, string errors) =>
        Assert.That((await RunAsync(new(code, output, errors))).Failure, Is.EqualTo($"exit code {code}: {errors}"));

    [Test]
    public async Task Program_ThatIsMissing_IsNamedAlthoughTheCommandHidesItsErrors()
    {
        await using var cluster = new PaperCluster();
        var check = new Instruction.Shell("It holds.", NodeKind.Kafka) { Lines = ["no-such-ls 2>/dev/null | cat"], Prints = ["1"] };
        var command = new RunbookShell(cluster, throttle: 0).CommandOf(cluster.Named("kafka-c-1"), check);

        var (code, output) = await Bash.TryAsync("/", $"cd() {{ :; }}\n{command[^1]}");

        Assert.That((code, output.Trim()), Is.EqualTo((127, "no-such-ls: command not found")));
    }

    [Test]
    public async Task Restart_OfBrokers_TakesTheControllerLast_AndNeedsToKnowIt()
    {
        await using var cluster = new PaperCluster();
        var brokers = cluster.Nodes.Where(node => node.Node.IsBroker).ToList();
        var restart = new Instruction.Restart("Restart.", []) { Controller = new("Find.", NodeKind.Kafka) { Lines = ["find"] } };

        var order = RunbookOperator.OrderOf(restart, brokers, [$"{brokers[0].Node.Id}"]);

        Assert.That(order, Is.EqualTo(brokers.Skip(1).Append(brokers[0])).And.Not.EqualTo(brokers));
        Assert.That(() => RunbookOperator.OrderOf(restart, brokers, []), Throws.TypeOf<FaultException>());
    }

    private static async Task<ShellOutput> RunAsync(PaperNode.CommandEnd end)
    {
        await using var cluster = new PaperCluster();
        var broker = (PaperNode)cluster.Named("kafka-c-1");
        broker.CommandEnds.Enqueue(end);
        var check = new Instruction.Shell("It holds.", NodeKind.Kafka) { Lines = ["true"], Prints = ["1"] };
        return await new RunbookShell(cluster, throttle: 0).RunAsync(broker, check, CancellationToken.None);
    }
}

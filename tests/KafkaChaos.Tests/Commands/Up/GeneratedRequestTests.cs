using System.Net;
using System.Text;
using System.Text.Json;
using KafkaChaos.Model;
using KafkaChaos.Runs;
using KafkaChaos.Scenarios;
using KafkaChaos.Tool;
using NUnit.Framework;

namespace KafkaChaos.Tests.Commands;

[SecondTier]
public sealed class GeneratedRequestTests
{
    private const int Sessions = 30;
    private const int RequestsInSession = 100;

    private static readonly string[] Names = ["dark", "dark-2", "step-2", "null", "leader-of-order-down"];

    private static readonly object?[] Oddities =
    [
        null, true, 0, -1, 1e30, 0.5, "", " ", "~", "*a", "a: {", "\"\\", "\0", "\u001b[31m", "\u0085\u2028 \ufeff\uffff", "😀",
        "0ms", "0.0001ms", "99999999999h", "0.00001%", new string('x', 5_000), Array.Empty<string>(), new { }, new[] { "a", null },
    ];

    private static readonly (string Key, object[] Values)[] Targets =
    [
        ("zone", ["a", "b", new[] { "a", "c" }]), ("site", ["b"]), ("node", ["kafka-a-1", "combined-a-1"]),
        ("role", ["controller", "quorum-leader", "voters"]), ("leader-of", ["orders/0"]), ("random", ["node", "zone"]),
        ("group-coordinator", ["shop"]), ("transaction-coordinator", ["till"]), ("same-as", Names),
        ("zone-of", [new { role = "controller" }, new { random = "node" }]), ("followers-of", ["orders/0"]),
    ];

    private static readonly (string Key, object[] Values)[] Options =
    [
        ("only", ["kafka", "zookeeper"]), ("grace", ["5s"]), ("from", ["clients", "brokers"]), ("direction", ["in", "out"]),
        ("toward", [new { zone = "c" }]), ("delay", ["20ms", "0.5ms"]), ("loss", ["1%"]), ("rate", ["1Mbit/s"]), ("iops", [5]),
        ("blocks", ["syncs"]), ("rolling", ["no"]), ("wait", ["nothing"]),
    ];

    [TestCase("three-zones", 1)]
    [TestCase("three-zones-kraft", 2)]
    public async Task Requests_OfAnyShape_AreTakenOrRefusedAndLeaveAValidScenario(string topology, int seed)
    {
        var (random, taken) = (new Random(seed), 0);
        for (var session = 0; session < Sessions; session++)
        {
            await using var cluster = new FakeLiveCluster(topology);
            var routes = new ControlRoutes(cluster);
            for (var request = 0; request < RequestsInSession; request++)
            {
                var (path, body) = Next(random);
                var reply = await routes.AnswerAsync("POST", path, Encoding.UTF8.GetBytes(body), wantsPage: false);

                var context = $"{path} {body}\n{Encoding.UTF8.GetString(reply.Body)}{cluster.Saved}";
                Assert.That(reply.Status, Is.AnyOf(HttpStatusCode.OK, path == "reset" ? null : HttpStatusCode.BadRequest), context);
                if (reply.Status == HttpStatusCode.OK && cluster.Saved is { } saved)
                {
                    var problems = ScenarioReader.ReadText(saved, "scenario.yaml").Problems;
                    Assert.That(problems.Where(problem => problem.Severity == Severity.Error), Is.Empty, context);
                    taken += path == "steps" ? 1 : 0;
                }
            }
        }

        Assert.That(taken, Is.GreaterThan(Sessions * RequestsInSession / 10));
    }

    private static (string Path, string Body) Next(Random random)
    {
        var fields = random.GetItems(Targets, 1).Concat(random.GetItems(Options, random.Next(2)));
        var step = JsonSerializer.Serialize(new Dictionary<string, object?>
        {
            ["as"] = random.Next(2) == 0 ? null : Pick(Names),
            [FaultKind.Of(StepJson.Faults[random.Next(StepJson.Faults.Count)]).Key] =
                fields.ToDictionary(field => field.Key, field => Pick(field.Values)),
        });
        return random.Next(20) switch
        {
            0 => ("reset", "{}"),
            1 => ("wait", JsonSerializer.Serialize(new { when = Pick("quorum-whole"), within = Pick("1s") })),
            2 => ("steps", step.Remove(random.Next(step.Length), 1)),
            _ => ("steps", step),
        };

        object? Pick(params object[] usual) => random.GetItems(random.Next(6) == 0 ? Oddities : usual, 1)[0];
    }
}

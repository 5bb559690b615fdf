using KafkaChaos.Importing;
using KafkaChaos.Model;
using KafkaChaos.Scenarios;
using KafkaChaos.Tool;

namespace KafkaChaos.Tests.Commands;

/// <summary>The files of three healthy ZooKeeper servers, to which a test adds a cause.</summary>
/// <param name="Lines">Those of <c>zoo.cfg</c> from its line 9 on.</param>
internal sealed record TeamEnsemble(params string[] Lines)
{
    public const string Password = "made-up-secret";

    public const string QuorumLogin =
        "quorum.auth.enableSasl=true\nquorum.auth.learnerRequireSasl=true\nquorum.auth.serverRequireSasl=true";

    public const string Jaas = $$"""
        QuorumServer {
          // com.sun.security.auth.module.Krb5LoginModule required;
          org.apache.zookeeper.server.auth.DigestLoginModule required user_peer="{{Password}}";
        };
        QuorumLearner { org.apache.zookeeper.server.auth.DigestLoginModule required
          username="peer" password="{{Password}}"; };
        Server { org.apache.zookeeper.server.auth.DigestLoginModule required user_kafka="{{Password}}"; };
        """;

    private const string Usual = "tickTime=2000\ninitLimit=10\nsyncLimit=5\ndataDir=/data\nclientPort=2181\n"
        + "server.1=127.0.0.11:2888:3888\nserver.2=127.0.0.12:2888:3888\nserver.3=127.0.0.13:2888:3888";

    public string? Version { get; init; } = "3.8.6";

    public bool HasConfiguration { get; init; } = true;

    public IReadOnlyList<(string Name, string Text)> Files { get; init; } = [];

    /// <summary>What the team changes in the imported topology.</summary>
    public Func<string, string> Edit { get; init; } = text => text;

    public string Configuration => string.Join('\n', [Usual, .. Lines, ""]);

    public string Imported()
    {
        var folder = Directory.CreateTempSubdirectory("ensemble-").FullName;
        try
        {
            foreach (var (name, text) in HasConfiguration ? Files.Append(("zoo.cfg", Configuration)) : Files)
            {
                File.WriteAllText(Path.Combine(folder, name), text);
            }

            var answers = new ImportAnswers { SameSite = ["none"], Zones = ["a", "b", "c"], Machines = ["separate"] };
            return Edit(Import.Read([folder], answers with { ZooKeeperVersion = Version }, _ => null).Text);
        }
        finally
        {
            Directory.Delete(folder, recursive: true);
        }
    }

    public Topology Topology() => ScenarioReader.ReadTopologyText(Imported(), "team.yaml").Topology!;

    /// <summary>A scenario that takes the servers to 3.9.4 and back.</summary>
    public ReadResult Rehearsal() => ScenarioReader.ReadText(
        $$"""
        question: Does the ensemble get through its upgrade?
        rehearses: upgrade
        topology:
          {{Imported().ReplaceLineEndings("\n  ")}}
        steps:
          - { after: 1s, upgrade: { zone: [a, b, c], only: zookeeper, to: 3.9.4 } }
          - { after: 1s, downgrade: { zone: [a, b, c], only: zookeeper, to: {{Version}} } }
        """,
        "ensemble.yaml");

    public List<UpgradeObstacle> Obstacles(string to = "3.9.4") => [.. ZooKeeperUpgradeChecks.Of(Topology(), to)];

    /// <summary>The urgency and the place of all that keeps the plan from "Ready".</summary>
    public string InTheWay(string to = "3.9.4") => string.Join("; ", Obstacles(to)
        .Where(obstacle => obstacle.Urgency <= UpgradeUrgency.Unknown)
        .Select(obstacle => $"{obstacle.Urgency} {obstacle.Place}".Trim()));
}

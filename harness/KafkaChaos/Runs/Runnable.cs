using KafkaChaos.Clusters;
using KafkaChaos.Model;
using KafkaChaos.Scenarios;
using KafkaChaos.Workloads;

namespace KafkaChaos.Runs;

/// <summary>Refuses a scenario that can be read but not run, before anything starts.</summary>
internal static class Runnable
{
    /// <summary>Of a scenario that breaks a running cluster: somebody has to agree to each run.</summary>
    public const string OnlyAlone = "It breaks a running cluster, so it is only run by itself, without options for several runs.";

    /// <summary>Why a scenario is skipped; null if it can run. Some only judge recordings, or only serve to plan.</summary>
    public static string? WhyNot(Scenario scenario) =>
        NotYet.Of(scenario) is [var first, ..] ? Planning.Names.Sentence(first.Message) : null;

    /// <summary>Checks a scenario that has all its steps.</summary>
    /// <exception cref="ScenarioException">It can't be run.</exception>
    public static Scenario RequireWithSteps(ReadResult read) => Require(read, NotYet.Of);

    /// <summary>Checks a run whose steps may come later. A cluster that runs already needs nothing that we could lack.</summary>
    /// <exception cref="ScenarioException">It can't be run.</exception>
    public static void Require(RunPlan plan) => Require(plan.Read, plan.IsWatched ? _ => [] : NotYet.OfTopology);

    /// <param name="read">A scenario.</param>
    /// <param name="original">A file that had the values when the scenario was stored; null if none is known.</param>
    /// <exception cref="EnvironmentException">The scenario takes a value from a variable that is not set.</exception>
    public static void RequireVariables(ReadResult read, string? original = null)
    {
        if (read.MissingVariables is [_, ..] missing)
        {
            throw new EnvironmentException(
                "The scenario takes values from environment variables. A run's folder keeps only their names.",
                read.Required.Name,
                $"the environment has no variable {string.Join(", ", missing)}",
                "a value for each ${NAME}",
                "set each to the text that it stands for in the scenario"
                + (original is null ? ", and start again" : $", or restore {original}, which is gone or has changed"));
        }
    }

    /// <summary>The clients whose settings librdkafka refuses. Only that library knows which it takes.</summary>
    public static IEnumerable<Problem> RefusedSettings(Scenario scenario) => scenario.Load is not { } load
        ? []
        : ClientSettings.Refused(load).Select(refused => ProblemOf(
            scenario, $"load ({refused.Client})", $"the client does not take its settings: {refused.Objection}"));

    private static Scenario Require(ReadResult read, Func<Scenario, IReadOnlyList<Problem>> findUnsupported)
    {
        var scenario = read.Required;
        if (read.Running is not null)
        {
            // The topology of such a scenario is only a stand-in until its cluster has been asked.
            throw new ScenarioException([ProblemOf(scenario, RootReader.ClusterKey, Runnable.OnlyAlone)]);
        }

        List<Problem> problems = [.. findUnsupported(scenario), .. RefusedSettings(scenario), .. CollidingTopics(scenario)];
        if (problems.Count > 0)
        {
            throw new ScenarioException(problems);
        }

        RequireVariables(read);
        return scenario;
    }

    // KRaft lets such topics pass if they are created together, as those of a run are.
    private static IEnumerable<Problem> CollidingTopics(Scenario scenario) =>
        from topic in scenario.Topology.IsKRaft ? [] : scenario.Topology.Topics
        group topic.Name by topic.Name.Replace('.', '_') into alike
        where alike.Count() > 1
        select ProblemOf(scenario, "topology.topics", $"Kafka takes {Planning.Names.And(alike)} for one name; rename one");

    private static Problem ProblemOf(Scenario scenario, string key, string message) =>
        new(scenario.Name, 0, 0, key, message, null, []);
}

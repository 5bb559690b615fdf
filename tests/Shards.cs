using System.Globalization;
using NUnit.Framework;
using NUnit.Framework.Interfaces;
using NUnit.Framework.Internal;
using static KafkaChaos.Tests.TestTree;

[assembly: KafkaChaos.Tests.Shards]

namespace KafkaChaos.Tests;

/// <summary>Keeps only the tests of the shard that <c>./kafkachaos test --shard</c> names.</summary>
/// <remarks>
/// Each test project sorts its own tests by name, and cuts that list into shards. The tests of other shards are removed
/// before the runner sees them, so they don't count as skipped, and a filter chooses among the rest.
/// </remarks>
[AttributeUsage(AttributeTargets.Assembly)]
internal sealed class ShardsAttribute : NUnitAttribute, IApplyToTest
{
    public const string Variable = "KAFKACHAOS_TESTS_SHARD";

    // The tests of a quick class often share what they compute, and each shard would compute it again.
    private const decimal SecondsOfAQuickClass = 60;

    public void ApplyToTest(Test test)
    {
        if (Environment.GetEnvironmentVariable(Variable)?.Split('/') is [var number, var count])
        {
            using var file = new StreamReader(typeof(ShardsAttribute).Assembly.GetManifestResourceStream("durations.txt")!);
            Keep(test, (int)Parse(number), (int)Parse(count), file.ReadToEnd());
        }
    }

    /// <param name="project">The root of all its tests.</param>
    /// <param name="number">Of the shard, from 1.</param>
    /// <param name="count">Of all shards.</param>
    /// <param name="durations">In the format of <c>durations.txt</c>.</param>
    public static void Keep(ITest project, int number, int count, string durations)
    {
        var known = Read(durations);
        var seconds = CasesOf(project).ToDictionary(test => test, test => SecondsOf(test, project, known));
        var parts =
            from fixture in seconds.Keys.GroupBy(test => Lineage(test).OfType<TestFixture>().First())
            let staysTogether = fixture.Key.OneTimeSetUpMethods.Length > 0
                || fixture.Sum(test => seconds[test]) < SecondsOfAQuickClass
            from test in fixture
            group test by staysTogether ? fixture.Key.FullName : test.FullName;

        // In the order of names, a new test or a corrected duration moves only the tests at the ends of the shards.
        var secondsOfAShard = seconds.Values.Sum() / count;
        var start = 0m;
        foreach (var part in parts.OrderBy(part => part.Key, StringComparer.Ordinal))
        {
            var length = part.Sum(test => seconds[test]);
            var middle = start + (length / 2);
            var shard = Math.Min(count, (int)(middle / secondsOfAShard) + 1);
            if (shard != number)
            {
                part.ToList().ForEach(Remove);
            }

            start += length;
        }
    }

    private static decimal SecondsOf(ITest test, ITest project, Dictionary<string, decimal> known)
    {
        // The second tier ignores the tests that only --all runs.
        if (Lineage(test).Any(step => step.RunState == RunState.Ignored))
        {
            return 0;
        }

        string?[] names = [test.Name, test.MethodName, test.TypeInfo?.Name, Path.GetFileNameWithoutExtension(project.Name)];
        var seconds = names.OfType<string>().FirstOrDefault(known.ContainsKey) is { } name ? known[name] : 1;

        // Other tests run two at a time.
        var runsAlone = Lineage(test).Any(step => step.Properties[PropertyNames.ParallelScope].Contains(ParallelScope.None));
        return runsAlone ? seconds * 2 : seconds;
    }

    // A suite goes with its last test, so that its set-up doesn't run.
    private static void Remove(ITest test)
    {
        if (test.Parent is { } suite && suite.Tests.Remove(test) && suite.Tests.Count == 0)
        {
            Remove(suite);
        }
    }

    private static Dictionary<string, decimal> Read(string durations)
    {
        var known = new Dictionary<string, decimal>();
        foreach (var line in durations.Split('\n', StringSplitOptions.TrimEntries).Where(line => !line.StartsWith('#')))
        {
            if (line.Split(' ', 2) is [var seconds, var name])
            {
                known[name] = Parse(seconds);
            }
        }

        return known;
    }

    private static decimal Parse(string number) => decimal.Parse(number, CultureInfo.InvariantCulture);
}

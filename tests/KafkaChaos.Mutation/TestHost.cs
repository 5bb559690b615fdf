using System.Diagnostics;
using System.IO.Pipes;
using System.Reflection;
using System.Text.Json;
using NUnit;
using NUnit.Framework.Api;
using NUnit.Framework.Interfaces;
using NUnit.Framework.Internal;
using static KafkaChaos.Tests.TestTree;

namespace KafkaChaos.Mutation;

/// <summary>A process that keeps the first tier's tests loaded, and runs one at a time with the mutants it is told.</summary>
internal sealed class TestHost
{
    public const string Argument = "--serve-tests";
    public const string Tests = "KafkaChaos.Tests";

    private static readonly Dictionary<string, object> Settings = new()
    {
        [FrameworkPackageSettings.WorkDirectory] = AppContext.BaseDirectory,
        [FrameworkPackageSettings.NumberOfTestWorkers] = 0,
        [FrameworkPackageSettings.SynchronousEvents] = true,
        [FrameworkPackageSettings.RandomSeed] = 1,
    };

    private readonly Assembly _assembly = Assembly.Load(Tests);
    private readonly Action _forgetStoredRuns = FindForgetOfStoredRuns();
    private readonly List<ITest> _tests;

    private TestHost() => _tests = [.. CasesOf(Load(new DefaultTestAssemblyBuilder()).LoadedTest!).Where(IsInFirstTier)];

    /// <summary>Sends the names of the tests, and then answers each line with one, until the pipe closes.</summary>
    public static void Serve(string pipeName)
    {
        using var pipe = new NamedPipeClientStream(pipeName);
        pipe.Connect();
        using var requests = new StreamReader(pipe);
        using var answers = new StreamWriter(pipe) { AutoFlush = true };
        var host = new TestHost();
        answers.WriteLine(JsonSerializer.Serialize(host._tests.Select(test => test.FullName)));
        while (requests.ReadLine() is { } request)
        {
            answers.WriteLine(JsonSerializer.Serialize(host.Run(JsonSerializer.Deserialize<TestRequest>(request)!)));
        }
    }

    private TestOutcome Run(TestRequest request)
    {
        _forgetStoredRuns();
        Array.Clear(MutantSwitch.HasFired);
        Array.Clear(MutantSwitch.IsOn);
        Array.ForEach(request.Mutants, mutant => MutantSwitch.IsOn[mutant] = true);
        MutantSwitch.IsOverdue[0] = false;
        using var deadline = new CancellationTokenSource(request.Timeout);
        deadline.Token.Register(() => Volatile.Write(ref MutantSwitch.IsOverdue[0], true));

        var started = Stopwatch.GetTimestamp();
        var result = RunAlone(_tests[request.Test]);
        var duration = Stopwatch.GetElapsedTime(started);

        var fired = FiredMutants().Where(mutant => request.Mutants.Length == 0 || MutantSwitch.IsOn[mutant]);
        return new TestOutcome(FailureOf(result), duration, [.. fired]);
    }

    // NUnit goes through all loaded tests before each run, which takes longer than most tests do.
    // So it gets only the test's fixture.
    private ITestResult RunAlone(ITest test)
    {
        var root = new TestAssembly(_assembly, Tests);
        root.Add(Lineage(test).OfType<TestFixture>().First());
        return Load(new LoadedTests(root)).Run(TestListener.NULL, new OneTest([.. Lineage(test)]));
    }

    private NUnitTestAssemblyRunner Load(ITestAssemblyBuilder builder)
    {
        var runner = new NUnitTestAssemblyRunner(builder);
        runner.Load(_assembly, Settings);
        return runner;
    }

    private static IEnumerable<int> FiredMutants()
    {
        for (var mutant = -1; (mutant = Array.IndexOf(MutantSwitch.HasFired, true, mutant + 1)) >= 0;)
        {
            yield return mutant;
        }
    }

    private static string? FailureOf(ITestResult result) => result.ResultState.Status == TestStatus.Failed
        ? result.Children.Select(FailureOf).FirstOrDefault(failure => failure is not null) ?? result.Message
        : null;

    // Tests share the judgement of a stored run. One that was made without a mutant would hide it.
    private static Action FindForgetOfStoredRuns()
    {
        var type = Assembly.Load(Tests).GetType($"{Tests}.Outages.StoredOutages", throwOnError: true)!;
        return type.GetMethod("Forget")!.CreateDelegate<Action>();
    }

    private static bool IsInFirstTier(ITest test) =>
        !Lineage(test).Any(part => part.Properties[PropertyNames.Category].Contains("SecondTier"));

    private sealed class LoadedTests(ITest root) : ITestAssemblyBuilder
    {
        public ITest Build(Assembly assembly, IDictionary<string, object> options) => root;

        public ITest Build(string assemblyNameOrPath, IDictionary<string, object> options) => root;
    }

    private sealed class OneTest(HashSet<ITest> withParents) : TestFilter
    {
        public override bool Match(ITest test) => withParents.Contains(test);

        public override bool Pass(ITest test, bool negated) => Match(test);

        public override bool IsExplicitMatch(ITest test) => false;

        public override TNode AddToXml(TNode parentNode, bool recursive) => parentNode.AddElement("filter");
    }
}

using NUnit.Framework;
using NUnit.Framework.Interfaces;
using NUnit.Framework.Internal;
using NUnit.Framework.Internal.Commands;

namespace KafkaChaos.Tests.Architecture;

/// <summary>A random test that fails can be repeated.</summary>
internal sealed class SeedTests
{
    [Test]
    public void Seeded_TestThrows_KeepsItsMessageAndNamesItsSeed()
    {
        var result = Run(() => throw new InvalidDataException("no cluster"));

        Assert.That(result.ResultState.Status, Is.EqualTo(TestStatus.Failed));
        Assert.That(result.Message, Does.Contain("no cluster").And.Contain("KAFKACHAOS_TESTS_SEED=77 "));
    }

    [Test]
    public void Seeded_TestPasses_StaysPassed() => Assert.That(Run(() => { }).ResultState, Is.EqualTo(ResultState.Success));

    private static TestResult Run(Action body)
    {
        var method = new MethodWrapper(typeof(SeedTests), typeof(SeedTests).GetMethod(nameof(Seeded_TestPasses_StaysPassed))!);
        var test = new NUnit.Framework.Internal.Builders.NUnitTestCaseBuilder().BuildTestMethod(method, null, new([77]));
        var context = new TestExecutionContext { CurrentTest = test, CurrentResult = test.MakeTestResult() };
        return new SeededAttribute(1).Wrap(new FakeTest(test, body)).Execute(context);
    }

    private sealed class FakeTest(Test test, Action body) : TestCommand(test)
    {
        public override TestResult Execute(TestExecutionContext context)
        {
            body();
            context.CurrentResult.SetResult(ResultState.Success);
            return context.CurrentResult;
        }
    }
}

using System.Reflection;
using NUnit.Framework.Interfaces;
using NUnit.Framework.Internal;

namespace KafkaChaos;

/// <summary>Keeps one test's result from the runner for a while, so that a verdict which comes later can still fail it.</summary>
/// <remarks>
/// Runners count only tests, and not a fixture's teardown. And with filters, skips and repeats, a test can't know that
/// it is the last one. Later results wait behind the held one, so the runner gets all in their order.
/// </remarks>
internal sealed class HeldResults(ITestListener runner, ITest fixture) : ITestListener
{
    private static readonly PropertyInfo? Listener =
        typeof(TestExecutionContext).GetProperty("Listener", BindingFlags.Instance | BindingFlags.NonPublic | BindingFlags.Public);

    private readonly Lock _lock = new();
    private readonly Queue<Action> _waiting = [];
    private readonly Dictionary<ITest, Action> _amendments = [];
    private ITest? _held;
    private bool _hasFailedATest;

    /// <summary>Stands between the tests of the current fixture and the runner.</summary>
    /// <returns>Null if this release of NUnit offers no way to do that.</returns>
    public static HeldResults? Install()
    {
        var context = TestExecutionContext.CurrentContext;
        if (Listener is not { CanWrite: true } || Listener.GetValue(context) is not ITestListener runner)
        {
            return null;
        }

        var results = new HeldResults(runner, context.CurrentTest);
        Listener.SetValue(context, results);
        return results;
    }

    /// <summary>Passes on what was held, and holds this test's result from now on.</summary>
    /// <param name="test">One that hasn't finished; null for none.</param>
    public void Hold(ITest? test)
    {
        lock (_lock)
        {
            _held = test;
            while (_waiting.TryDequeue(out var tell))
            {
                tell();
            }
        }
    }

    /// <summary>Has some code run as if it were the held test's last teardown.</summary>
    /// <returns>False if no test is held.</returns>
    public bool TryAmend(Action teardown)
    {
        lock (_lock)
        {
            if (_held is not null)
            {
                _amendments[_held] = teardown;
            }

            return _held is not null;
        }
    }

    void ITestListener.TestStarted(ITest test) => Tell(() => runner.TestStarted(test), heldWith: null);

    void ITestListener.TestFinished(ITestResult result)
    {
        if (result.Test == fixture)
        {
            Hold(null);
            CorrectFixture((TestResult)result);
        }

        Tell(() => runner.TestFinished(Amend((TestResult)result)), result.Test);
    }

    void ITestListener.TestOutput(TestOutput output) => runner.TestOutput(output);

    void ITestListener.SendMessage(TestMessage message) => runner.SendMessage(message);

    private void Tell(Action tell, ITest? heldWith)
    {
        lock (_lock)
        {
            if (_waiting.Count > 0 || (heldWith is not null && heldWith == _held))
            {
                _waiting.Enqueue(tell);
                return;
            }

            tell();
        }
    }

    // NUnit has summed the tests up before they were amended, and its own XML would call the whole run passed.
    private void CorrectFixture(TestResult result)
    {
        if (_hasFailedATest && result.ResultState.Status != TestStatus.Failed)
        {
            result.SetResult(ResultState.ChildFailure);
        }
    }

    private TestResult Amend(TestResult result)
    {
        if (!_amendments.Remove(result.Test, out var teardown))
        {
            return result;
        }

        using var ofTest = new TestExecutionContext.IsolatedContext();
        TestExecutionContext.CurrentContext.CurrentResult = result;
        try
        {
            teardown();
        }
        catch (Exception failure)
        {
            var message = $"{result.Message}\n\n{failure.Message}".TrimStart();
            result.RecordAssertion(AssertionStatus.Failed, failure.Message);
            result.SetResult(ResultState.Failure, message, result.StackTrace);
            _hasFailedATest = true;
        }

        return result;
    }
}

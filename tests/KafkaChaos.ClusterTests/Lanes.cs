using System.Diagnostics;
using KafkaChaos.Clusters;
using NUnit.Framework;
using NUnit.Framework.Internal;

[assembly: Parallelizable(ParallelScope.All)]
[assembly: FixtureLifeCycle(LifeCycle.InstancePerTestCase)]
[assembly: LevelOfParallelism(KafkaChaos.ClusterTests.Lanes.Most)]

namespace KafkaChaos.ClusterTests;

/// <summary>How many tests run at a time: two, or as many as <c>KAFKACHAOS_TESTS_AT_ONCE</c> says, and one where a test asks to be alone.</summary>
/// <remarks>Runs mostly wait, for elections, sessions and loads, but those that start clusters together take all of two cores.</remarks>
internal static class Lanes
{
    public const int Most = 8;

    private const string Variable = "KAFKACHAOS_TESTS_AT_ONCE";

    private static readonly int Count = Environment.GetEnvironmentVariable(Variable) switch
    {
        null or "" => 2,
        var text when int.TryParse(text, out var count) && count is >= 1 and <= Most => count,
        var text => throw new InvalidOperationException($"{Variable} is \"{text}\": give 1 to {Most}"),
    };

    // More than all tests together take.
    private static readonly TimeSpan Patience = TimeSpan.FromDays(1);

    // Who waits for a lane is waited for by all others.
    private static readonly SemaphoreSlim Turn = new(1);

    private static int _running;

    public static async Task EnterAsync()
    {
        var began = Stopwatch.GetTimestamp();
        await Turn.WaitAsync();
        await Wait.UntilAsync("a lane", Patience, _ => Task.FromResult(new Look(_running < Count, $"{_running} tests run")), CancellationToken.None);
        Take(began);
        Turn.Release();
    }

    public static void Leave() => Interlocked.Decrement(ref _running);

    /// <summary>Waits until no other test runs or waits for a lane, and lets none begin meanwhile. To be called in a lane, which is kept afterwards.</summary>
    /// <remarks>So what is to be alone comes last, and a test of half an hour holds up nobody.</remarks>
    public static async Task<T> AloneAsync<T>(Func<Task<T>> act)
    {
        var began = Stopwatch.GetTimestamp();
        Leave();
        await Wait.UntilAsync("all other tests to end", Patience, async _ =>
        {
            if (!await Turn.WaitAsync(TimeSpan.Zero, CancellationToken.None))
            {
                return new Look(false, "another test waits for a lane");
            }

            if (_running > 0)
            {
                Turn.Release();
            }

            return new Look(_running == 0, $"{_running} tests run");
        }, CancellationToken.None);
        Take(began);
        try
        {
            return await act();
        }
        finally
        {
            Turn.Release();
        }
    }

    private static void Take(long startOfWait)
    {
        Interlocked.Increment(ref _running);

        // Shards are made even by the tests' durations, so these leave out each wait for a lane.
        TestExecutionContext.CurrentContext.StartTicks += Stopwatch.GetTimestamp() - startOfWait;
    }
}

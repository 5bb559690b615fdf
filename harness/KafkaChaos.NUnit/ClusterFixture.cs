using System.Collections.Concurrent;
using System.Diagnostics.CodeAnalysis;
using KafkaChaos.Checking;
using KafkaChaos.Clusters;
using NUnit.Framework;
using NUnit.Framework.Interfaces;

namespace KafkaChaos;

/// <summary>A base class for tests that share one cluster. It resets and judges the cluster after each of them.</summary>
/// <remarks>
/// A test fails if the cluster's verdict does, unless it has the <see cref="ExpectsDamageAttribute"/>. After that, lost
/// records or an upgrade, the next test gets a new cluster. Fixtures can run in parallel, but the tests of one take turns.
/// </remarks>
/// <param name="layout">Such as <c>TestLayout.Named("three-zones")</c>.</param>
[SuppressMessage("Design", "CA1001", Justification = "The semaphore holds only memory, and the teardown ends the cluster.")]
public abstract class ClusterFixture(TestLayout layout)
{
    private readonly SemaphoreSlim _turn = new(1);
    private readonly ConcurrentQueue<Judgement> _results = [];
    private TestCluster? _cluster;
    private bool _isUsed;
    private bool _areAllGreen = true;

    /// <summary>The cluster. It is healthy when a test begins, and may be another one than in the test before.</summary>
    protected TestCluster Cluster =>
        _cluster ?? throw new InvalidOperationException("The cluster exists only in tests and their setups.");

    /// <summary>How the cluster is started.</summary>
    /// <remarks>By default, it shows its progress, and its runs are in NUnit's work directory.</remarks>
    protected virtual TestClusterOptions Options => new()
    {
        Runs = Path.Combine(TestContext.CurrentContext.WorkDirectory, "runs"),
        Progress = TestContext.Progress,
    };

    private static bool ExpectsDamage =>
        TestContext.CurrentContext.Test.Method!.IsDefined<ExpectsDamageAttribute>(inherit: true);

    // Only the launcher sets this, for KafkaChaos's own suite. A team's test that can't run must be red. So must ours,
    // if the engine goes away between two tests.
    private bool MaySkip => !_isUsed && Environment.GetEnvironmentVariable("KAFKACHAOS_SELF_TEST_MAY_SKIP") == "true";

    /// <summary>NUnit calls this before your own one-time setup.</summary>
    [OneTimeSetUp]
    protected async Task StartClusterAsync()
    {
        try
        {
            _cluster ??= await TestCluster.StartAsync(layout, Options);
        }
        catch (EnvironmentException missing) when (MaySkip && missing.Unavailable is { } unavailable)
        {
            Options.Progress?.WriteLine(missing.Message);
            throw new IgnoreException($"{missing.What} To get one, {unavailable.HowToGet}.");
        }

        _cluster.OnReset = _results.Enqueue;
    }

    /// <summary>NUnit calls this before your own setup.</summary>
    [SetUp]
    protected async Task TakeClusterAsync()
    {
        await _turn.WaitAsync();
        if (ExpectsDamage && _isUsed)
        {
            await RemoveClusterAsync();
        }

        await StartClusterAsync();
        _isUsed = true;
    }

    /// <summary>NUnit calls this after your own teardown.</summary>
    [TearDown]
    protected async Task ReturnClusterAsync()
    {
        try
        {
            await (_cluster is null ? Task.CompletedTask : JudgeTestAsync(_cluster));
        }
        finally
        {
            _results.Clear();
            _turn.Release();
        }
    }

    /// <summary>NUnit calls this after your own one-time teardown.</summary>
    [OneTimeTearDown]
    protected async Task RemoveClusterAsync()
    {
        if (_cluster is null)
        {
            return;
        }

        var run = await EndClusterAsync();
        TestReports.Attach(run);
        var result = TestReports.Describe(run, _areAllGreen);
        if (run.Verdict == Verdict.Failed)
        {
            Assert.Fail($"The cluster failed its final verdict, on all tests so far.\n\n{result}");
        }

        Options.Progress?.WriteLine(result);
    }

    /// <returns>Why the cluster didn't recover; null if it did.</returns>
    private static async Task<string?> TryResetAsync(TestCluster cluster)
    {
        try
        {
            await (cluster is { HasStepsSinceReset: true, HasEnded: false } ? cluster.ResetAsync() : Task.CompletedTask);
            return null;
        }
        catch (EnvironmentException unrecovered)
        {
            return unrecovered.Message;
        }
    }

    private async Task JudgeTestAsync(TestCluster cluster)
    {
        TestContext.Out.WriteLine($"Run folder: {cluster.Folder}");
        var failure = cluster.IsChangedForGood ? null : await TryResetAsync(cluster);

        // No later test could trust such a cluster, so it gets its final verdict now.
        var isDamaged = failure is not null || _results.Any(run => run is { Verdict: Verdict.Failed } or { Impact.LostRecords: > 0 });
        if (isDamaged || ExpectsDamage || cluster.IsChangedForGood || cluster.HasEnded)
        {
            _results.Enqueue(await EndClusterAsync());
        }

        foreach (var run in _results)
        {
            TestReports.Attach(run);
        }

        var worst = _results.MaxBy(run => (run.Verdict, run.ExpectedDamage is not null));
        var hasClusterFailed = !ExpectsDamage && (failure is not null || worst?.Verdict == Verdict.Failed);
        var isGreen = !hasClusterFailed && TestContext.CurrentContext.Result.Outcome.Status == TestStatus.Passed;
        _areAllGreen &= isGreen;
        if (hasClusterFailed)
        {
            var what = failure ?? "The cluster failed its verdict. If this test means to cause that, mark it [ExpectsDamage].";

            // In a teardown, Assert.Fail would print the message twice.
            throw new AssertionException($"{what}\n\n{TestReports.Describe(worst!, isGreen)}");
        }

        // A constraint that failed has the result in its message already.
        if (worst is not null && TestContext.CurrentContext.Result.Message?.Contains(worst.Report!) != true)
        {
            TestContext.Out.WriteLine(TestReports.Describe(worst, isGreen));
        }
    }

    private async Task<Judgement> EndClusterAsync()
    {
        await using var cluster = Cluster;
        _cluster = null;
        return await cluster.JudgeAsync();
    }
}

using System.Diagnostics;
using System.Runtime.InteropServices;
using KafkaChaos.Checking;
using KafkaChaos.Clusters;
using KafkaChaos.Model;
using KafkaChaos.Nemeses;
using KafkaChaos.Reports;
using KafkaChaos.Runs;
using KafkaChaos.Scenarios;

namespace KafkaChaos;

/// <summary>A real Kafka cluster that a test holds while it lives: the test uses it, breaks it, and has it judged.</summary>
/// <remarks>
/// Dispose it, best with <c>await using</c>: then nothing of it stays on the machine, however the test ends.
/// A call that is cancelled ends the run, because nobody can judge a fault that was broken off.
/// </remarks>
public sealed class TestCluster : IAsyncDisposable
{
    private static readonly TimeSpan LongestPause = TimeSpan.FromHours(1);

    // As long as the removal of a run may take; a process that is told to end has no more.
    private static readonly TimeSpan ExitPatience = TimeSpan.FromMinutes(2);

    private readonly ScenarioDraft _draft;
    private readonly HashSet<Fault> _faults;
    private readonly OrderedSteps _steps = new();
    private readonly List<Step> _written = [];

    // Neither is disposed: calls that go on meanwhile still use them, and both hold memory only.
    private readonly SemaphoreSlim _turn = new(1);
    private readonly CancellationTokenSource _stop = new();
    private readonly Task<RunResult> _run;
    private readonly IReadOnlyList<PosixSignalRegistration> _signals;
    private RunStage? _stage;
    private long _since;
    private bool _judged;
    private bool _disposed;

    private TestCluster(ScenarioDraft draft, IReadOnlyList<Fault> faults, TestClusterOptions options)
    {
        _draft = draft;
        _faults = [.. faults, .. faults.Select(fault => FaultKind.Of(fault).Undo).OfType<Fault>()];
        var read = draft.With([]);
        var zones = new Target.Zones([.. read.Scenario!.Topology.Zones.Select(zone => zone.Name)]);
        List<Step> possible =
        [
            .. OrderedSteps.Examples(faults, zones),
            .. options.Releases.Select(release => new Step(null, TimeSpan.Zero, Fault.Upgrade, zones) { Options = new FaultOptions.Replacement(Rolling.No, WaitForInSync: false, release) }),
        ];
        var plan = _steps.Plan(read, possible);
        _run = Task.Run(() => RunAsync(plan, options));
        AppDomain.CurrentDomain.ProcessExit += OnExit;

        // They end a process without such an event.
        _signals = [.. new[] { PosixSignal.SIGINT, PosixSignal.SIGTERM }.Select(signal => PosixSignalRegistration.Create(signal, _ => OnExit(null, EventArgs.Empty)))];
    }

    /// <summary>Where clients of this machine reach the brokers: a client's <c>bootstrap.servers</c>. Empty where the topology has no broker.</summary>
    public string Bootstrap => Stage.Access.Bootstrap;

    /// <summary>What clients also need if the topology has <c>security</c>: encryption and login, by the names of librdkafka. Otherwise empty.</summary>
    public IReadOnlyDictionary<string, string> Security => Stage.Access.Security;

    /// <summary>The run's folder, with its history, the nodes' logs and, once it is judged, the verdict.</summary>
    public string Folder => Stage.Folder.Path;

    private RunStage Stage => _stage ?? throw new InvalidOperationException("The cluster has not started.");

    /// <summary>Starts a cluster and waits until it serves. The topics of its topology then exist.</summary>
    /// <param name="path">A topology's own file or a scenario, from the current folder or beside the program. Of a scenario, <c>load</c> and <c>steps</c> are left out: the test has its own.</param>
    /// <param name="faults">Every fault that the test may inject. What undoes them needs no mention.</param>
    /// <param name="token">Ends the start, and removes what there is of the cluster.</param>
    /// <exception cref="ScenarioException">The file is wrong: the exception lists every problem.</exception>
    /// <exception cref="EnvironmentException">This machine lacks something, or a node doesn't serve.</exception>
    public static Task<TestCluster> StartAsync(string path, IReadOnlyList<Fault> faults, CancellationToken token = default) => StartAsync(path, faults, new TestClusterOptions(), token);

    /// <inheritdoc cref="StartAsync(string, IReadOnlyList{Fault}, CancellationToken)"/>
    /// <param name="path">A topology's own file or a scenario, from the current folder or beside the program. Of a scenario, <c>load</c> and <c>steps</c> are left out: the test has its own.</param>
    /// <param name="faults">Every fault that the test may inject. What undoes them needs no mention.</param>
    /// <param name="options">What shall not be as usual.</param>
    /// <param name="token">Ends the start, and removes what there is of the cluster.</param>
    public static async Task<TestCluster> StartAsync(string path, IReadOnlyList<Fault> faults, TestClusterOptions options, CancellationToken token = default)
    {
        token.ThrowIfCancellationRequested();
        if (ScenarioDraft.Open(TestScenario.BesideProgram(path), options.Producer, out var problems) is not { } draft)
        {
            throw new ScenarioException(problems);
        }

        var cluster = new TestCluster(draft, faults, options);
        try
        {
            cluster._stage = await cluster.GoingAsync(cluster._steps.Stage, "The cluster didn't come to serve.", token);
            cluster._since = Stopwatch.GetTimestamp();
            return cluster;
        }
        catch
        {
            await cluster.DisposeAsync();
            throw;
        }
    }

    /// <summary>Injects a fault, or undoes one, and returns when it was seen to take effect. After an undo, the nodes serve again by then.</summary>
    /// <param name="fault">One of those that were named at the start, or what undoes it, such as <see cref="Fault.PowerOn"/>.</param>
    /// <param name="target">Where, such as <c>Target.Zone("a")</c>.</param>
    /// <param name="token">Ends the wait, and with it the run.</param>
    /// <exception cref="ScenarioException">The cluster can't have that fault now, for instance because the node is down already. Nothing was done, and the run goes on.</exception>
    /// <exception cref="EnvironmentException">The fault wasn't seen to take effect, or a node doesn't serve again. The run is over.</exception>
    public Task InjectAsync(Fault fault, Target target, CancellationToken token = default) => InjectAsync(fault, target, null, token);

    /// <inheritdoc cref="InjectAsync(Fault, Target, CancellationToken)"/>
    /// <param name="fault">One of those that were named at the start, or what undoes it, such as <see cref="Fault.PowerOn"/>.</param>
    /// <param name="target">Where, such as <c>Target.Zone("a")</c>.</param>
    /// <param name="options">How, such as the delay of <see cref="Fault.Slow"/>; null for the usual way.</param>
    /// <param name="token">Ends the wait, and with it the run.</param>
    public async Task InjectAsync(Fault fault, Target target, FaultOptions? options, CancellationToken token = default)
    {
        ArgumentNullException.ThrowIfNull(target);
        await _turn.WaitAsync(token);
        try
        {
            ObjectDisposedException.ThrowIf(_disposed, this);
            if (_judged)
            {
                throw new InvalidOperationException("JudgeAsync has ended this run. Inject faults before it, or start another cluster.");
            }

            Require(fault);
            var after = Stopwatch.GetElapsedTime(_since);
            var step = new Step(null, TimeSpan.FromMilliseconds(Math.Floor((after < LongestPause ? after : LongestPause).TotalMilliseconds)), fault, target) { Options = options };
            var read = _draft.With([.. _written, step]);
            if (read.Scenario is null)
            {
                throw new ScenarioException([.. read.Problems.Where(problem => problem.Severity == Severity.Error)]);
            }

            if (fault == Fault.NewAddress && NotYet.Of(read.Scenario) is [_, ..] limits)
            {
                throw new ScenarioException(limits);
            }

            Stage.Folder.Rewrite(read);
            _written.Add(step);
            await GoingAsync(TakeAsync(read.Scenario.Steps[^1]), $"The fault {FaultKind.Of(fault).Key} didn't take effect.", token);
            _since = Stopwatch.GetTimestamp();
        }
        finally
        {
            _turn.Release();
        }
    }

    /// <summary>Ends the run and judges it: undoes the faults that are left, waits for the cluster to recover, reads every record that KafkaChaos wrote, and removes the cluster.</summary>
    /// <param name="token">Breaks it off. The cluster is removed all the same.</param>
    /// <returns>The verdict with its findings, and what was not checked. Called again, it gives the same.</returns>
    public async Task<Judgement> JudgeAsync(CancellationToken token = default)
    {
        ObjectDisposedException.ThrowIf(_disposed && !_judged, this);
        _judged = true;
        _steps.End();
        await using var stopping = token.Register(_stop.Cancel);
        var result = await _run;
        return result.Cancelled && token.IsCancellationRequested ? throw new OperationCanceledException(token) : result.Judgement;
    }

    /// <summary>Removes everything of the cluster. Without <see cref="JudgeAsync"/> before it, the run counts as broken off.</summary>
    public async ValueTask DisposeAsync()
    {
        if (_disposed)
        {
            return;
        }

        _disposed = true;
        _steps.Abandon();
        if (!_steps.Stage.IsCompleted || _turn.CurrentCount == 0)
        {
            await _stop.CancelAsync();
        }

        // Whoever waited for the run was told what became of it.
        await ((Task)_run).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        AppDomain.CurrentDomain.ProcessExit -= OnExit;
        foreach (var signal in _signals)
        {
            signal.Dispose();
        }
    }

    private async Task<RunResult> RunAsync(RunPlan plan, TestClusterOptions options)
    {
        using var view = new PlainProgress(options.Progress ?? TextWriter.Null);
        return await Run.ExecuteAsync(plan, RunOptions.InProcess(options.Runs, options.Keep), view, _stop.Token);
    }

    private Task<Step> TakeAsync(Step step) => _steps.OrderAsync(async (stage, token) =>
    {
        await _steps.TakeNextAsync(step, stage, token);
        return step;
    });

    /// <summary>Waits for a part of the run; where the run ends before it, says why.</summary>
    private async Task<T> GoingAsync<T>(Task<T> part, string failure, CancellationToken token)
    {
        await using var stopping = token.Register(_stop.Cancel);
        try
        {
            if (await Task.WhenAny(part, _run) == part)
            {
                return await part;
            }
        }
        catch (Exception failed) when (failed is not (EnvironmentException or OperationCanceledException))
        {
            throw Over(failed.Message, failed);
        }

        // Throws what broke it, where that is not for the verdict to say.
        var judgement = (await _run).Judgement;
        token.ThrowIfCancellationRequested();
        var completed = judgement.Findings.FirstOrDefault(finding => finding.Property == "completed");
        throw Over(completed is null ? "the run ended" : FactText.Sentences(completed.Statement, completed.Cause), null);

        EnvironmentException Over(string seen, Exception? cause) => new(
            failure, _stage?.Folder.Path ?? "the run", seen, "a cluster that goes on", "see the nodes' logs in the run's folder. The run is over: start another cluster", cause);
    }

    private void Require(Fault fault)
    {
        if (!_faults.Contains(fault))
        {
            var named = _faults.Count == 0 ? "none" : string.Join(", ", _faults);
            throw new InvalidOperationException($"{fault} wasn't named at the start, so the cluster isn't made for it. Named were, with their undos: {named}. Add it to the faults of StartAsync.");
        }
    }

    // For a test that forgot to dispose, and a program that is told to end: it waits until nothing of the cluster is left.
    private void OnExit(object? sender, EventArgs exit)
    {
        _stop.Cancel();
        Task.WaitAny([_run], ExitPatience);
    }
}

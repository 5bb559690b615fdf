using KafkaChaos.Checking;
using KafkaChaos.Clusters;

namespace KafkaChaos.Tool.Explain;

/// <summary>Proves the cause and the fix of a run's damage: repeats it, leaves out each fault, and tries fixes.</summary>
internal sealed class Explainer
{
    public const int UsualRuns = 6;

    private readonly ExplainedRun _first;
    private readonly Controls _controls;
    private readonly ControlRunner _runner;
    private readonly List<(FaultEffect Fault, Control Control)> _omissions;
    private readonly List<(Change Fix, IReadOnlyList<Control> Controls)> _fixes;
    private readonly Change? _advised;
    private readonly List<RunDamage> _damaged;
    private ExplainResult _result;

    /// <param name="first">What is explained.</param>
    /// <param name="mostRuns">How many runs it may take.</param>
    /// <param name="run">Does one run, as for a <see cref="Batch"/>.</param>
    /// <exception cref="ScenarioException">The run's scenario can no longer be run.</exception>
    public Explainer(ExplainedRun first, int mostRuns, Func<BatchItem, int, CancellationToken, Task<RunResult>> run)
    {
        var candidates = new FixCandidates(first.Trial, first.Judgement, first.Judgement.Summary?.Trail).All()
            .Prepend(first.Advice).OfType<Change>();
        (_first, _controls, _damaged) = (first, new(first), [first.Damage]);
        TeamFolder.Check(FixedFileWith(""));
        _ = _controls.Repeat.Read.Required;
        var omissions = _controls.WithoutEachFault().ToList();

        // If there may be no room for all faults, those go first that the result blames.
        _omissions = omissions.Count > 2 ? [.. omissions.OrderByDescending(omission => omission.Fault.IsInWhy)] : omissions;
        var fixes = candidates.DistinctBy(fix => fix.Label).Select(fix => (Fix: fix, Controls: _controls.With(fix)));
        _fixes = [.. fixes.Where(CanBeTried)];
        _advised = _fixes.Find(fix => fix.Fix == first.Advice).Fix;
        var all = 1 + _omissions.Count(omission => HasSteps(omission.Control)) + _fixes.Sum(fix => fix.Controls.Count);
        Runs = Math.Min(mostRuns, all);
        _runner = new(first, _controls.Aim, mostRuns, run);
        var row = new ControlRun(ControlKind.First, "the first run", first.Damage) { Folder = first.Folder };
        _result = new(first.Scenario.Name, [row])
        {
            Faults = [.. _omissions.Select(omission => omission.Fault).OrderBy(fault => fault.Step)],
            UntriedAdvice = _advised is null ? first.Advice?.Advice : null,
            HasService = first.Scenario.Service is not null,
        };
    }

    /// <summary>How many runs it takes at most, if all of them are conclusive.</summary>
    public int Runs { get; }

    /// <summary>The first run's scenario as it runs again, with its secrets.</summary>
    public ReadResult Repeated => _controls.Repeat.Read;

    /// <summary>Told a line before and after each run.</summary>
    public Action<string> Say { get; init; } = _ => { };

    /// <summary>Why the machine could not go on; null if it could.</summary>
    public EnvironmentException? Obstacle => _runner.Obstacle;

    private string Folder => FolderOf(_first);

    private string FixedFile => Path.Combine(Folder, "fixed.yaml");

    private IReadOnlyList<Symptom> Symptoms => _result.Repeated!;

    /// <summary>Where its files and its runs are kept. They aren't among the user's runs, so none becomes the latest.</summary>
    public static string FolderOf(ExplainedRun run) => Path.Combine(run.Folder, "explain");

    /// <summary>Ends where the user cancels, too: with what is known.</summary>
    public async Task<ExplainResult> RunAsync(CancellationToken token)
    {
        Directory.CreateDirectory(Folder);
        TeamFolder.Delete(FixedFileWith(""));
        var untried = new List<Control>();
        if (await TryAsync(_controls.Repeat, reserve: 0, token) is { } again)
        {
            _damaged.Add(again);
            Update(_result with { Repeated = [.. _first.Damage.Symptoms().Where(symptom => again.Repeats(symptom, _first.Damage))] });
        }

        if (_result.Repeated is [_, ..])
        {
            // That the only fault causes the damage is so likely that the fixes go first.
            untried.AddRange(_omissions.Count > 1 ? await LeaveOutAsync(token) : []);
            untried.AddRange(await TryFixesAsync(token));
            untried.AddRange(_omissions.Count == 1 ? await LeaveOutAsync(token) : []);
        }

        Update(_result with
        {
            IsCancelled = token.IsCancellationRequested,
            NotTried = [.. untried.Select(control => control.Change).Distinct()],
            RunsForAll = _runner.Done + untried.Count,
        });
        return _result;
    }

    // Without its only fault, a scenario may have nothing left to run.
    private static bool HasSteps(Control control) => control.Read.Scenario is not { Steps.Count: 0, BreaksOnlyService: false };

    // A change that the scenario has already leaves its text as it is.
    private bool CanBeTried((Change Fix, IReadOnlyList<Control> Controls) candidate) =>
        candidate.Controls.All(control => control.Read.Scenario is not null)
        && _controls.Fixed(candidate.Fix) is { Read.Scenario: not null } changed
        && !changed.Difference.SequenceEqual(_controls.Fixed(Change.None).Difference);

    /// <returns>The runs for which there was no room.</returns>
    private async Task<List<Control>> LeaveOutAsync(CancellationToken token)
    {
        // The best fix keeps its runs, unless that leaves too few for two faults.
        var forFix = _result.Fixes.Count == 0 && _omissions.Count > 1 ? _fixes.FirstOrDefault().Controls?.Count ?? 0 : 0;
        var reserve = Math.Clamp(_runner.Left - 2, 0, forFix);
        var untried = new List<Control>();
        foreach (var (place, (fault, control)) in _omissions.Index().Where(entry => HasSteps(entry.Item.Control)))
        {
            if (!_runner.HasRoom(reserve + 1, token))
            {
                untried.Add(control);
            }
            else if (await TryAsync(control, reserve + _omissions.Count - place - 1, token) is { } damage)
            {
                var shown = fault with { Without = Changes([damage]) };
                Update(_result with { Faults = [.. _result.Faults.Select(known => ReferenceEquals(known, fault) ? shown : known)] });
            }
        }

        return untried;
    }

    /// <inheritdoc cref="LeaveOutAsync"/>
    private async Task<List<Control>> TryFixesAsync(CancellationToken token)
    {
        var untried = new List<Control>();
        foreach (var (fix, controls) in _fixes)
        {
            // Even some of its sites can show that the advice is wrong.
            if (!_runner.HasRoom(fix == _advised ? 1 : controls.Count, token))
            {
                untried.AddRange(controls);
                continue;
            }

            var effect = await TryFixAsync(fix, controls, token);
            var open = controls.Where(control => effect.Helps && effect.OpenPlaces.Contains(control.Place));
            untried.AddRange(open.Select(control => control with { Change = $"{control.Change}, in its other places" }));
            var best = IsBest(effect) ? WriteFixed(fix, effect) : _result.Fixed;
            Update(_result with { Fixes = [.. _result.Fixes, effect], Fixed = best });
            if (effect is { Works: true, RisksLoss: false })
            {
                return [];
            }
        }

        return untried;
    }

    private async Task<FixEffect> TryFixAsync(Change fix, IReadOnlyList<Control> controls, CancellationToken token)
    {
        var costs = new FixCosts(_first.Scenario, fix);
        var added = _controls.BrokersForReassignment(fix);
        string[] ofSteps = added == 0 ? [] : [$"The reassignment then needs {Plurals.Count(added, "more broker")}."];
        var effect = new FixEffect(fix.Label, fix.Remedy, fix == _advised)
        {
            Costs = [.. costs.Sentences(), .. ofSteps],
            RisksLoss = costs.RisksLoss,
        };
        var runs = new List<RunDamage>();
        foreach (var control in controls)
        {
            if (await TryAsync(control, controls.Count - runs.Count - 1, token) is not { } damage)
            {
                break;
            }

            runs.Add(damage);
            var symptoms = runs.SelectMany(run => run.Symptoms()).Where(symptom => symptom.Kind != SymptomKind.Check);
            effect = effect with
            {
                With = Changes(runs),
                NewSymptoms = [.. symptoms.Except(_damaged.SelectMany(run => run.Symptoms()))],
                Stalls = runs.SelectMany(run => run.Stalls).GroupBy(stall => stall.Key, stall => stall.Value.Length)
                    .ToDictionary(lengths => lengths.Key, lengths => lengths.Max()),
                FailedChecks = [.. runs.SelectMany(run => run.FailedChecks).Distinct()],
                Stopped = effect.Stopped.With(damage.Stopped),
                Places = [.. controls.Take(runs.Count).Select(tried => tried.Place).OfType<string>()],
                OpenPlaces = [.. controls.Skip(runs.Count).Select(open => open.Place!)],
            };
            if (!effect.Helps)
            {
                break;
            }
        }

        return effect;
    }

    private bool IsBest(FixEffect effect)
    {
        return effect.Helps && (_result.Fixed?.Fix is not { } best || Worth(effect).CompareTo(Worth(best)) > 0);

        (bool, bool, bool, bool) Worth(FixEffect fix) =>
            (fix.Works, fix.With![Symptoms[0]] == SymptomChange.Gone, !fix.RisksLoss, fix.NewSymptoms.Count == 0);
    }

    private FixedScenario WriteFixed(Change fix, FixEffect effect)
    {
        var (read, difference) = _controls.Fixed(fix, effect.Stopped);
        var stored = new StoredScenario(read.Secrets);
        TeamFolder.Write(FixedFileWith(stored.Of(read.Text)));
        stored.TellVariables(line => Say($"{Path.GetFileName(FixedFile)}: {line}"));
        return new(effect, FixedFile, difference);
    }

    // People go on from this scenario, and edit it where it is.
    private TeamFile FixedFileWith(string text) =>
        TeamFile.Renewable(FixedFile, text, "explain") with { Remedy = "Move it away, and try again." };

    private Dictionary<Symptom, SymptomChange> Changes(List<RunDamage> runs) =>
        Symptoms.ToDictionary(symptom => symptom, symptom => runs.Max(run => run.Compare(symptom, _damaged)));

    /// <summary>Runs a control, and once more if it proved nothing and there are runs to spare.</summary>
    /// <returns>Null if nothing was proved.</returns>
    private async Task<RunDamage?> TryAsync(Control control, int reserve, CancellationToken token)
    {
        for (var tries = 0; tries < 2 && _runner.HasRoom(tries == 0 ? 1 : reserve + 1, token); tries++)
        {
            Say($"\nRun {_runner.Done + 1} of at most {Math.Max(Runs, _runner.Done + 1)}: {control.Label}");
            if (await _runner.RunAsync(control, token) is not { } row)
            {
                return null;
            }

            Update(_result with { Runs = [.. _result.Runs, row] });
            Say(ExplainText.Progress(_result, row));
            if (row.Doubt is null || row.Damage is null)
            {
                return row.Damage;
            }
        }

        return null;
    }

    private void Update(ExplainResult result)
    {
        _result = result;
        ExplainReport.Keep(result, Folder);
    }
}

using KafkaChaos.Checking;
using KafkaChaos.Histories;
using KafkaChaos.Model;

namespace KafkaChaos.Reports;

/// <summary>A run as lines of text: its phases and steps, whatever went wrong, and its status after a long silence.</summary>
/// <param name="scenario">What is run.</param>
/// <param name="isVerbose">Whether every notable change gets a line, and the status comes every five seconds.</param>
internal sealed class PlainLines(Scenario scenario, bool isVerbose)
{
    private static readonly TimeSpan StatusInterval = TimeSpan.FromSeconds(5);

    // The longer a run takes, the rarer its signs of life. But CI systems end a job after ten silent minutes.
    private static readonly TimeSpan ShortestSilence = TimeSpan.FromSeconds(30);
    private static readonly TimeSpan LongestSilence = TimeSpan.FromMinutes(5);

    private readonly NotableChange _story = new(scenario);
    private TimeSpan _toldAt;
    private TimeSpan _statusAt;
    private long _statusTotal;
    private double _rate;
    private bool _isStalled;
    private StillWaiting? _wait;

    public IEnumerable<string> Add(HistoryEvent recorded)
    {
        _wait = recorded as StillWaiting ?? _wait;
        return _story.Add(recorded)
            .Where(told => isVerbose || told.Brief is not null)
            .Select(told => Line(told.At, isVerbose ? told.Text : told.Brief!));
    }

    public void Add(Acknowledgement one) => _story.Add(one);

    /// <param name="now">On the run's clock.</param>
    /// <returns>A status where one is due; its rate is the mean of the last five seconds.</returns>
    public IEnumerable<string> Tick(TimeSpan now)
    {
        // An undo follows within a second or two, and the writes must not seem to have needed it.
        if (_isStalled && !isVerbose && StatusLine.Meter(_story).Total > _statusTotal)
        {
            _isStalled = false;
            yield return Line(now, "writes resumed");
        }

        if (_story.Phase is null or Phase.CleaningUp || now.Ticks / StatusInterval.Ticks == _statusAt.Ticks / StatusInterval.Ticks)
        {
            yield break;
        }

        var (total, elapsed, wasStalled) = (StatusLine.Meter(_story).Total, now - _statusAt, _isStalled);
        var rate = (total - _statusTotal) / elapsed.TotalSeconds;

        // A load of less than a record a second has such gaps by itself.
        _isStalled = rate == 0 && (wasStalled || (_rate >= 1 && _story.Phase == Phase.Load));
        (_statusAt, _statusTotal, _rate) = (now, total, rate);
        var silence = Math.Clamp(now.Ticks / 4, ShortestSilence.Ticks, LongestSilence.Ticks);
        if (!isVerbose && _isStalled && !wasStalled)
        {
            yield return Line(now, $"no write succeeded for {Durations.WholeSeconds(elapsed)}");
        }
        else if (isVerbose || (now - _toldAt).Ticks >= silence)
        {
            yield return Line(now, "  " + StatusLine.Of(_story, rate, hasPartitions: isVerbose) + Waiting(now));
        }
    }

    // Only these waits have no fixed length, so they can make a run seem stuck.
    private string Waiting(TimeSpan now)
    {
        var (steps, next) = (_story.Steps.Steps, _story.Steps.Taken);
        return _story.Phase switch
        {
            Phase.Load when next > 0 && next <= steps.Count && !_story.Steps.IsDone(next - 1) =>
                $"; waiting for step {next} to end: {StepWords.Of(steps[next - 1])}",
            Phase.Load when _wait is { } wait && now - wait.At < 2 * StatusInterval =>
                SafeText.Line($"; waiting up to {Durations.WholeSeconds(wait.Timeout)} for {wait.Condition}"),
            Phase.Load when steps.ElementAtOrDefault(next)?.When is { } awaited =>
                $"; step {next + 1} waits up to {Durations.WholeSeconds(awaited.Within)} for: {StepWords.Of(awaited.Condition)}",
            Phase.Recovering when _story.Scenario.Load?.Programs.Any() == true =>
                "; waiting for the cluster to recover, and for every client to catch up",
            Phase.Recovering => "; waiting for the cluster to recover",
            _ => "",
        };
    }

    private string Line(TimeSpan at, string text)
    {
        _toldAt = at;
        return $"{Durations.Moment(at),12}  {text}";
    }
}

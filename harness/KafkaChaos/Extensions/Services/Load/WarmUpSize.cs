using KafkaChaos.Model;

namespace KafkaChaos.Extensions.Services;

/// <summary>Sizes a warm-up by the speed of the outputs, so that it doesn't bury a slow service.</summary>
/// <param name="fullRow">How many inputs in a row a fast service must pass on.</param>
internal sealed class WarmUpSize(int fullRow)
{
    public const int ShortestRow = 8;

    private const int InputsPerPartition = 8;
    private const int MinFullRow = 24;
    private const int MaxFullRow = 200;
    private const int BacklogSeconds = 4;

    private static readonly TimeSpan RowTime = TimeSpan.FromSeconds(8);

    private readonly Dictionary<int, int> _outputsBySecond = [];
    private TimeSpan? _firstOutput;
    private int _outputs;
    private int? _outputsInRowTime;

    public int FullRow => fullRow;

    /// <summary>How many inputs in a row show that it works.</summary>
    public int Row => Math.Clamp(_outputsInRowTime ?? fullRow, ShortestRow, fullRow);

    /// <summary>How far the inputs may be ahead. Its best second counts, because many services write in bursts.</summary>
    public int MaxBacklog => Math.Clamp(BacklogSeconds * _outputsBySecond.Values.DefaultIfEmpty().Max(), ShortestRow, 2 * fullRow);

    public static WarmUpSize Of(Scenario scenario)
    {
        var topics = scenario.Topology.Topics.Where(topic => scenario.Service!.Topics.Contains(topic.Name));
        var partitions = topics.Select(topic => topic.Partitions).DefaultIfEmpty().Max();
        return new(Math.Clamp(InputsPerPartition * partitions, MinFullRow, MaxFullRow));
    }

    /// <summary>Notes how many inputs have arrived by now.</summary>
    public void Add(TimeSpan at, int outputs)
    {
        var second = (int)at.TotalSeconds;
        _outputsBySecond[second] = _outputsBySecond.GetValueOrDefault(second) + outputs - _outputs;
        _outputs = outputs;
        _firstOutput ??= outputs > 0 ? at : null;
        _outputsInRowTime ??= at - _firstOutput >= RowTime ? outputs : null;
    }
}

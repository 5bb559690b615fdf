namespace KafkaChaos.Extensions.Services;

/// <summary>Measures how many inputs a service passes on while it is offered more than it has to manage.</summary>
/// <remarks>It measures only from one output to another, because many services write in bursts.</remarks>
/// <param name="needed">Inputs a second that end the measurement at once.</param>
/// <param name="began">Right after an output.</param>
/// <param name="outputs">How many there were by then.</param>
internal sealed class ThroughputMeter(double needed, TimeSpan began, int outputs)
{
    private static readonly TimeSpan ShortestWindow = TimeSpan.FromSeconds(2);

    // By then, a pipeline has filled, and a runtime has compiled its hot code.
    private static readonly TimeSpan Settling = TimeSpan.FromSeconds(4);
    private static readonly TimeSpan FullWindow = TimeSpan.FromSeconds(8);

    // A burst that has just begun to arrive would look too small.
    private static readonly TimeSpan RestOfBurst = TimeSpan.FromSeconds(1);

    private readonly Sample _first = new(began, outputs);
    private Sample _last = new(began, outputs);
    private Sample? _settled;
    private TimeSpan? _endsAt;

    /// <summary>Inputs a second.</summary>
    public double Throughput => Math.Max(Since(_first), _settled is { } settled ? Since(settled) : 0);

    public bool IsEnough => Throughput >= needed;

    /// <returns>Whether the measurement is over.</returns>
    public bool Add(TimeSpan at, int count)
    {
        if (count > _last.Count)
        {
            _last = new(at, count);
            _settled ??= at - _first.At >= Settling ? _last : null;
            _endsAt ??= at - _settled?.At >= FullWindow ? at + RestOfBurst : null;
        }

        return IsEnough || at >= _endsAt;
    }

    private double Since(Sample start) =>
        _last.At - start.At < ShortestWindow ? 0 : (_last.Count - start.Count) / (_last.At - start.At).TotalSeconds;

    private readonly record struct Sample(TimeSpan At, int Count);
}

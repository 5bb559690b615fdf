using System.Globalization;

namespace KafkaChaos.Observing;

/// <summary>How the machine's cores have spent their time since it started, added up over all of them.</summary>
/// <param name="Cores">How many there are.</param>
/// <param name="Nice">On tasks of low priority.</param>
/// <param name="Idle">Without a task.</param>
/// <param name="IoWait">Without a task, while one waited for a disk.</param>
internal sealed record ProcessorTimes(int Cores, TimeSpan Nice, TimeSpan Idle, TimeSpan IoWait)
{
    /// <param name="text">Of <c>/proc/stat</c>: a line <c>cpu</c> with times in 1/100 s, then one for each core.</param>
    /// <returns>Null if the text doesn't say.</returns>
    public static ProcessorTimes? Parse(string text)
    {
        var lines = text.Split('\n');
        var cores = lines.Skip(1).Count(line => line.StartsWith("cpu", StringComparison.Ordinal));
        var times = lines[0].Split(' ', StringSplitOptions.RemoveEmptyEntries).Select(Time).ToList();
        return cores > 0 && times is [_, _, { } nice, _, { } idle, { } ioWait, ..] ? new(cores, nice, idle, ioWait) : null;
    }

    private static TimeSpan? Time(string ticks) =>
        long.TryParse(ticks, CultureInfo.InvariantCulture, out var number) ? TimeSpan.FromMilliseconds(10 * number) : null;
}

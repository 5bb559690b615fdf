using System.Collections.ObjectModel;

namespace KafkaChaos.Runs;

/// <summary>Owns the extensions of one run.</summary>
internal sealed class RunExtensions(IList<IRunExtension> all) : ReadOnlyCollection<IRunExtension>(all), IAsyncDisposable
{
    private readonly Stack<IRunExtension> _undisposed = new(all);

    /// <summary>Disposes of each once, in reverse order, even if another one throws.</summary>
    public async ValueTask DisposeAsync()
    {
        if (_undisposed.TryPop(out var last))
        {
            try
            {
                await last.DisposeAsync();
            }
            finally
            {
                await DisposeAsync();
            }
        }
    }
}

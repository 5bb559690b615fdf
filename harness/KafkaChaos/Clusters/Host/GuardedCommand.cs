using System.Diagnostics;
using System.Threading.Channels;
using KafkaChaos.Model;

namespace KafkaChaos.Clusters;

/// <summary>A command that runs on this machine, below its <see cref="CommandGuard"/>.</summary>
internal sealed class GuardedCommand : IDisposable
{
    private const int MaxUnreadLines = 2000;

    // A process that escaped may hold the output open forever.
    private static readonly TimeSpan LastLinesTimeout = TimeSpan.FromSeconds(2);

    private readonly Channel<HostLine> _lines = Channel.CreateBounded<HostLine>(MaxUnreadLines);
    private readonly GuardHandle _guard;
    private readonly Task _ended;

    /// <param name="guard">Program and arguments of the guard.</param>
    /// <param name="command">What it runs.</param>
    public GuardedCommand(IReadOnlyList<string> guard, HostCommand command)
    {
        // Its input stays open, because some services end with theirs.
        var start = new ProcessStartInfo(command.Words[0], command.Words.Skip(1))
        {
            WorkingDirectory = command.Folder,
            RedirectStandardInput = true,
            RedirectStandardOutput = true,
            RedirectStandardError = true,
        };
        foreach (var (name, value) in command.Variables)
        {
            start.Environment[name] = VariableReferences.Expand(value);
        }

        _guard = new(guard, start, GuardOrder.Kill);
        _ended = FollowAsync();
    }

    public ProcessFamily Family => _guard.Family;

    public async Task<HostOutput> ReadAsync()
    {
        if (!await _lines.Reader.WaitToReadAsync())
        {
            await _ended;
            return new([], _guard.Process.ExitCode);
        }

        var lines = new List<HostLine>();
        while (lines.Count < MaxUnreadLines && _lines.Reader.TryRead(out var line))
        {
            lines.Add(line);
        }

        return new(lines, null);
    }

    /// <summary>A kill or a stop has taken effect when <see cref="ReadAsync"/> gives the exit code.</summary>
    public void Apply(Fault fault)
    {
        switch (fault)
        {
            case Fault.Pause:
                Family.Freeze();
                break;
            case Fault.Resume:
                Family.Thaw();
                break;
            default:
                _guard.Send(fault == Fault.Stop ? GuardOrder.Stop : GuardOrder.Kill);
                break;
        }
    }

    public void Dispose() => _guard.Dispose();

    private async Task FollowAsync()
    {
        var copying = Task.WhenAll(
            CopyAsync(_guard.Process.StandardOutput.BaseStream, isError: false),
            CopyAsync(_guard.Process.StandardError.BaseStream, isError: true));
        await _guard.WaitForEndAsync();
        await copying.WaitAsync(LastLinesTimeout).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        _lines.Writer.Complete();
    }

    private async Task CopyAsync(Stream output, bool isError)
    {
        var (lines, buffer) = (new Queue<string>(), new byte[16 * 1024]);
        var splitter = new LineSplitter(lines);
        while (await output.ReadAsync(buffer) is > 0 and var length)
        {
            splitter.Add(buffer.AsSpan(0, length));
            await PassOnAsync();
        }

        splitter.End();
        await PassOnAsync();

        async Task PassOnAsync()
        {
            while (lines.TryDequeue(out var line))
            {
                await _lines.Writer.WriteAsync(new(line, isError));
            }
        }
    }
}

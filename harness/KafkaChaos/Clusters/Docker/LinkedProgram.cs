using KafkaChaos.Model;
using Microsoft.Win32.SafeHandles;

namespace KafkaChaos.Clusters;

/// <summary><c>linked ARGUMENTS</c>: this program within a linked container.</summary>
internal static class LinkedProgram
{
    /// <param name="runAsync">Does the work once the link stands, and returns the exit code.</param>
    public static async Task<int> InvokeAsync(Func<Task<int>> runAsync)
    {
        // The console's own streams would wait for the lock of Console.Out, whose holder waits for the link.
        var user = new LinkedMachine(Open(0, FileAccess.Read), Open(1, FileAccess.Write));
        LinkedMachine.Current = user;
        UserEnvironment.Remote = user.Variable;
        Console.SetOut(user.OpenOutput());
        SavedText.OpenInput = () => File.OpenRead(ToolContainer.InputCopy);
        var code = await runAsync();

        // Nobody may be left to fetch the results.
        var summary = File.Exists(ToolContainer.SummaryFile) ? await File.ReadAllTextAsync(ToolContainer.SummaryFile) : "";
        Task fetching = user.AskAsync<bool>(new LinkRequest.Finish(code, summary), CancellationToken.None);
        await fetching.ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        return code;
    }

    private static FileStream Open(int descriptor, FileAccess access) =>
        new(new SafeFileHandle(descriptor, ownsHandle: false), access, bufferSize: 0);
}

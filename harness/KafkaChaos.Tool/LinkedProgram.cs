using KafkaChaos.Clusters;

namespace KafkaChaos.Tool;

/// <summary><c>linked ARGUMENTS</c>: this program within a <see cref="LinkedToolContainer"/>.</summary>
internal static class LinkedProgram
{
    public static async Task<int> InvokeAsync(string[] arguments)
    {
        var user = new LinkedMachine(Console.OpenStandardInput(), Console.OpenStandardOutput());
        LinkedMachine.Current = user;
        Console.SetOut(user.OpenOutput());
        var code = await Guarded.InvokeAsync(new CommandTree(), arguments);

        // Nobody may be left to fetch the results.
        Task fetching = user.AskAsync<bool>(new LinkRequest.Finish(code), CancellationToken.None);
        await fetching.ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        return code;
    }
}

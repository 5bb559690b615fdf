using KafkaChaos.Clusters;

namespace KafkaChaos.Tool;

/// <summary>The user was asked, and didn't agree. The question has said so.</summary>
internal sealed class NotAgreedException : Exception;

/// <summary>Shows the commands that scenarios would run on this machine, and lets them run if the user agrees.</summary>
internal static class HostConsent
{
    /// <param name="scenarios">All that may run.</param>
    /// <param name="isGiven">Whether the user has typed those commands, or <c>--yes</c>.</param>
    /// <param name="token">Ends the question.</param>
    /// <exception cref="NotAgreedException">The answer was not yes.</exception>
    public static async Task RequireAsync(IEnumerable<Scenario?> scenarios, bool isGiven, CancellationToken token)
    {
        var all = scenarios.Select(scenario => scenario?.Service).OfType<TeamService>();
        var services = all.Where(service => service.UsesHost).ToList();

        // With a linked machine, the user's own program has asked, and runs nothing else.
        if (services.Count == 0 || LinkedMachine.Current is not null)
        {
            return;
        }

        var warning = Warning(services, isWhole: Agreement.AsksPerson(isGiven));
        if (!await Agreement.GivenAsync(warning, isGiven, Console.In, Console.Error, token))
        {
            throw new NotAgreedException();
        }

        HostProcesses.Current = new(Home.CommandGuard, [.. services.SelectMany(service => HostCommand.AllOf(service))]);
    }

    /// <param name="services">They have the commands.</param>
    /// <param name="isWhole">Whoever is asked must see all, because any word could be code. A log of CI must not.</param>
    internal static string Warning(IEnumerable<TeamService> services, bool isWhole)
    {
        var commands = services.SelectMany(service => HostCommand.AllOf(service, text => text.AsWritten()));
        var lines = commands.DistinctBy(command => Describe(command, isWhole: true)).Select(command => Describe(command, isWhole)).ToList();
        var subject = Plurals.Agree(lines.Count, "This command runs", "These commands run");
        return string.Join('\n', [$"{subject} on your machine as you, and can reach your files and your network:", .. lines]);
    }

    // Variables can make a harmless program run any code, so they are shown.
    private static string Describe(HostCommand command, bool isWhole)
    {
        var variables = command.Variables.Select(variable =>
            $"{variable.Key}={(isWhole ? ShellText.Quoted(variable.Value) : Harmless.Hidden)}");
        var whole = UserCommand.Text(command.Words);
        var words = isWhole ? whole : Harmless.Command(command.Words is ["sh", "-c", var script] ? script : whole);
        var line = string.Join(' ', [.. variables, words]);

        // In one line, whatever follows a comment would look like a part of it.
        return $"  {SafeText.Lines(line).ReplaceLineEndings("\n    ")}  (in {SafeText.Line(command.Folder)})";
    }
}

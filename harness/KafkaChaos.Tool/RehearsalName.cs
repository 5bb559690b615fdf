using KafkaChaos.Runs;

namespace KafkaChaos.Tool;

/// <summary>Tells <c>run move</c>, <c>run upgrade</c> and <c>run clients</c> from a user's scenarios of that name.</summary>
internal static class RehearsalName
{
    /// <summary>A folder without scenarios doesn't count. It may hold a team's code, or the files of a runbook.</summary>
    public static bool IsMeant(string[] given, string name) => given is [var only] && only == name
        && !File.Exists(name)
        && !(Directory.Exists(name) && BatchInput.Read([name]).Items.Count > 0);
}

using System.CommandLine;

namespace KafkaChaos.Tool;

/// <summary>Options that are whole numbers within bounds.</summary>
internal static class Counts
{
    /// <param name="name">With its dashes.</param>
    /// <param name="description">For the help.</param>
    /// <param name="absent">What it is where it is not given.</param>
    /// <param name="most">The highest that is taken; the lowest is 1.</param>
    public static Option<int> Option(string name, string description, int absent, int most = int.MaxValue)
    {
        var count = new Option<int>(name) { Description = description, DefaultValueFactory = _ => absent };

        // Of the option and not of its command, which is asked before defaults are known.
        count.Validators.Add(given =>
        {
            if (given.GetValueOrDefault<int>() is var value && (value < 1 || value > most))
            {
                given.AddError($"{name}: give {(most == int.MaxValue ? "at least 1" : $"1 to {most}")}");
            }
        });
        return count;
    }
}

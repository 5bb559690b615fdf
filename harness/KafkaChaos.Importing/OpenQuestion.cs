using System.Text.Json;

namespace KafkaChaos.Importing;

/// <summary>All that a command asks on a terminal. Each member is named after the option that answers it.</summary>
internal enum Askable
{
    ClusterName,
    Brokers,
    Zookeepers,
    Controllers,
    Zones,
    Version,
    ZookeeperVersion,
    Topics,
    SameSite,
    SiteName,
    Confirm,
    Service,
    Compose,
    Input,
    Output,
    Ci,
    ToolRepository,
    Client,
    NoTransactions,
    AcceptHarm,
    AcceptBugs,
}

/// <summary>A question whose answer is the value of an option.</summary>
/// <param name="Subject">Names the option.</param>
/// <param name="Text">One sentence or more.</param>
internal sealed record OpenQuestion(Askable Subject, string Text)
{
    /// <summary>The option, such as <c>--same-site</c>.</summary>
    public string Option => OptionOf(Subject);

    /// <summary>Tells what happens without an answer, which leaves the option out.</summary>
    public string? Assumed { get; init; }

    /// <summary>The value that an empty line gives the option.</summary>
    public string? Default { get; init; }

    /// <summary>The only values that the user may choose, by their numbers, too. An empty line takes the first.</summary>
    public IReadOnlyList<(string Value, string Label)> Choices { get; init; } = [];

    /// <summary>Whether it is asked although the option is given, because the answer adds to its values.</summary>
    public bool AddsToOption { get; init; }

    /// <summary>What follows the answer in the option's value. Questions that differ in it are asked one after the other.</summary>
    public string Suffix { get; init; } = "";

    public static string OptionOf(Askable subject) => subject switch
    {
        Askable.ClusterName => "--cluster",
        Askable.SiteName => OptionOf(Askable.SameSite),
        _ => $"--{JsonNamingPolicy.KebabCaseLower.ConvertName($"{subject}")}",
    };
}

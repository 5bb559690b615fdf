using System.CommandLine;

namespace KafkaChaos.Tool;

/// <summary>A command with what its help needs.</summary>
/// <param name="name">As it is typed.</param>
/// <param name="description">One short sentence.</param>
/// <param name="examples">Command lines without the program's name.</param>
internal class Verb(string name, string description, params string[] examples) : Command(name, description)
{
    private readonly Dictionary<Option, string> _groups = [];

    public IReadOnlyList<string> Examples => examples;

    /// <summary>The argument that takes another program's command line, with that program's options.</summary>
    public Argument? ForeignCommand { get; set; }

    /// <summary>Adds options that the short help only names, in one line after a title.</summary>
    public void AddGroup(string title, params IEnumerable<Option> options)
    {
        foreach (var option in options)
        {
            Add(option);
            _groups[option] = title;
        }
    }

    /// <returns>Null for an option that the short help explains.</returns>
    public virtual string? GroupOf(Option option) => _groups.GetValueOrDefault(option);

    public bool HasOption(string optionName) => Options.Any(option => option.Name == optionName);
}

using System.Text.Json.Serialization;

namespace KafkaChaos.Model;

/// <summary>One action of a runbook. <c>plan</c> prints it, and a rehearsal carries it out.</summary>
/// <param name="Text">What the operator reads.</param>
[JsonPolymorphic(TypeDiscriminatorPropertyName = "action")]
[JsonDerivedType(typeof(Note), "note")]
[JsonDerivedType(typeof(Shell), "shell")]
[JsonDerivedType(typeof(OnlyIf), "only-if")]
[JsonDerivedType(typeof(Copy), "copy")]
[JsonDerivedType(typeof(Edit), "edit")]
[JsonDerivedType(typeof(Backup), "backup")]
[JsonDerivedType(typeof(Restore), "restore")]
[JsonDerivedType(typeof(Start), "start")]
[JsonDerivedType(typeof(Stop), "stop")]
[JsonDerivedType(typeof(Restart), "restart")]
internal abstract record Instruction([property: JsonPropertyOrder(-1)] string Text)
{
    /// <summary>The nodes on which it is done; empty if any machine with the tools will do.</summary>
    public IReadOnlyList<string> Nodes { get; init; } = [];

    /// <summary>Commands, or lines of a configuration file. They may have a <see cref="Placeholder"/>.</summary>
    public IReadOnlyList<string> Lines { get; init; } = [];

    /// <summary>The instructions within this one.</summary>
    public IEnumerable<Instruction> Parts() => this switch
    {
        OnlyIf branch => branch.Then,
        Start start => start.Waits,
        Restart restart =>
            new[] { restart.Modes, restart.Controller }.Concat(restart.Waits).Append(restart.Election).OfType<Shell>(),
        _ => [],
    };

    public IEnumerable<Instruction> WithAllParts() => Parts().SelectMany(part => part.WithAllParts()).Prepend(this);

    /// <summary>Asks for nothing to be done.</summary>
    internal sealed record Note(string Text) : Instruction(Text);

    /// <summary>Commands for bash.</summary>
    /// <param name="Text">What they do, or what they prove.</param>
    /// <param name="Tools">Whose scripts they call.</param>
    internal sealed record Shell(string Text, NodeKind Tools) : Instruction(Text)
    {
        /// <summary>Of a check, which changes nothing: all lines of its output, in any order.</summary>
        public IReadOnlyList<string>? Prints { get; init; }

        /// <summary>Whether the check is repeated until it holds.</summary>
        public bool Repeats { get; init; }

        /// <summary>What to do if the check doesn't hold.</summary>
        public string? Otherwise { get; init; }

        /// <summary>Whether an error means nothing, because only a later check can tell.</summary>
        public bool MayFail { get; init; }

        /// <summary>Whether replicas are being copied after it. It may be run again, with another throttle.</summary>
        public bool BeginsCopying { get; init; }
    }

    /// <summary>Instructions that are due only if its commands print anything.</summary>
    internal sealed record OnlyIf(string Text, NodeKind Tools, IReadOnlyList<Instruction> Then) : Instruction(Text);

    /// <summary>Gives a new node the configuration file of a running one, with listeners of its own.</summary>
    internal sealed record Copy(string Text, string From) : Instruction(Text);

    /// <summary>Puts its lines into configuration files, in place of those with the same keys.</summary>
    /// <param name="Text">Names the nodes, and what is removed.</param>
    /// <param name="Removes">Keys. One that ends in <c>*</c> stands for all that begin so.</param>
    internal sealed record Edit(string Text, IReadOnlyList<string> Removes) : Instruction(Text)
    {
        /// <summary>The keys for which its lines have <see cref="ValueOf"/>; null if there are none.</summary>
        public IReadOnlyList<string>? Reads { get; init; }

        /// <summary>Stands for the value that the file has before the edit.</summary>
        public static string ValueOf(string key) => $"<{key}>";

        public static bool RefersTo(string line, string key) => line.Contains(ValueOf(key), StringComparison.Ordinal);

        public bool IsRemoved(string key) => Removes.Any(pattern =>
            pattern is [.. var prefix, '*'] ? key.StartsWith(prefix, StringComparison.Ordinal) : key == pattern);

        /// <summary>A file after this edit, whose placeholders are filled in already.</summary>
        public Dictionary<string, string> ApplyTo(IReadOnlyDictionary<string, string> file)
        {
            var edited = file.Where(line => !IsRemoved(line.Key)).ToDictionary();
            foreach (var (key, value) in JavaProperties.Parse(string.Join('\n', Lines)))
            {
                // What the file lacks can't be repeated under another key.
                if (Reads?.Any(read => value == ValueOf(read) && !file.ContainsKey(read)) != true)
                {
                    edited[key] = (Reads ?? []).Aggregate(value, (text, read) =>
                        text.Replace(ValueOf(read), file.GetValueOrDefault(read), StringComparison.Ordinal));
                }
            }

            return edited;
        }
    }

    /// <summary>Keeps a copy of each node's configuration file under a name.</summary>
    internal sealed record Backup(string Text, string Name) : Instruction(Text);

    /// <summary>Puts that copy back.</summary>
    internal sealed record Restore(string Text, string Name) : Instruction(Text);

    internal sealed record Start(string Text, IReadOnlyList<Shell> Waits) : Instruction(Text);

    /// <summary>Stops nodes, until an instruction starts them.</summary>
    internal sealed record Stop(string Text) : Instruction(Text);

    /// <summary>A rolling restart, with the same waits after each node.</summary>
    internal sealed record Restart(string Text, IReadOnlyList<Shell> Waits) : Instruction(Text)
    {
        /// <summary>Prints a line for each node, by which the leader goes last; null if the order doesn't matter.</summary>
        public Shell? Modes { get; init; }

        /// <summary>Prints the id of Kafka's active controller, which goes last; null if it is none of the nodes.</summary>
        public Shell? Controller { get; init; }

        /// <summary>After the last node, it lets the preferred replicas lead again.</summary>
        public Shell? Election { get; init; }

        /// <summary>The version with which each node comes back; null if it keeps its own.</summary>
        public string? Release { get; init; }
    }
}

/// <summary>The part of a runbook by which a step is taken.</summary>
/// <param name="Title">Such as <c>the rollback of stage 2</c>.</param>
/// <param name="Actions">In order.</param>
/// <param name="Files">The contents of the files that they name.</param>
internal sealed record RunbookPart(string Title, IReadOnlyList<Instruction> Actions, IReadOnlyDictionary<string, string> Files);

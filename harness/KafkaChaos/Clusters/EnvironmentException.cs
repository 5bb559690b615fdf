using KafkaChaos.Model;

namespace KafkaChaos.Clusters;

/// <summary>This machine, its engine or its images cannot do what a run needs. Ends a run with exit code 3.</summary>
/// <param name="what">What failed.</param>
/// <param name="where">On which thing: a socket, an image, a node.</param>
/// <param name="seen">What was observed.</param>
/// <param name="expected">What a run needs.</param>
/// <param name="remedy">What to do.</param>
/// <param name="cause">What was thrown; null where nothing was.</param>
public class EnvironmentException(string what, string where, string seen, string expected, string remedy, Exception? cause = null)
    : Exception(
        Harmless.WithoutLogins($"{what}\n  where:    {where}\n  seen:     {seen}") + $"\n  expected: {expected}\n  do:       {remedy}",
        cause)
{
    /// <summary>Whether it may be over when the same is tried again, as where an engine is busy: waits then go on.</summary>
    public bool MayPass { get; init; }

    /// <summary>Set if the cause is an engine or an image that can't be had.</summary>
    internal Unavailable? Unavailable { get; init; }

    /// <summary>Whether it took the verdict of a run that was under way.</summary>
    internal bool HadRunBegun { get; init; }

    /// <summary>The standard error of a command in a container; null unless such a command failed.</summary>
    internal string? CommandErrors { get; init; }

    /// <summary>All but the place, in one line, for a list of problems.</summary>
    internal string Summary => string.Join(' ', $"{What} Seen: {Seen}. Do: {Remedy}".Split('\n', StringSplitOptions.TrimEntries));

    /// <summary>What failed.</summary>
    public string What { get; } = what;

    /// <summary>On which thing: a socket, an image, a node.</summary>
    public string Where { get; } = Harmless.WithoutLogins(where);

    /// <summary>What was observed.</summary>
    public string Seen { get; } = Harmless.WithoutLogins(seen);

    /// <summary>What a run needs.</summary>
    public string Expected { get; } = expected;

    /// <summary>What to do.</summary>
    public string Remedy { get; } = remedy;

    /// <summary>The same without secrets, and without its cause, which would show them.</summary>
    internal EnvironmentException Without(KnownSecrets secrets) =>
        new(secrets.Hide(What), secrets.Hide(Where), secrets.Hide(Seen), secrets.Hide(Expected), secrets.Hide(Remedy))
        {
            MayPass = MayPass,
            Unavailable = Unavailable,
            HadRunBegun = HadRunBegun,
        };
}

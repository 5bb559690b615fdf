using System.Diagnostics.CodeAnalysis;

namespace KafkaChaos.Model;

/// <summary>A command, a variable, a header, a URL or a template. It may hold a secret, so it prints as a mark.</summary>
/// <param name="value">What programs get.</param>
/// <param name="written">The same before its variables were filled in; null if it has none.</param>
internal sealed class PrivateText(string value, string? written = null)
{
    [return: NotNullIfNotNull(nameof(text))]
    public static implicit operator PrivateText?(string? text) => text is null ? null : new(text);

    /// <summary>For the program that needs it, and never for a message or a file.</summary>
    public string Reveal() => value;

    /// <summary>With the names of its variables, for a person on a terminal and for <see cref="Harmless"/>.</summary>
    public string AsWritten() => written ?? value;

    public override string ToString() => Harmless.Hidden;
}

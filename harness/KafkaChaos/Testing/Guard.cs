using System.Runtime.CompilerServices;

namespace KafkaChaos;

/// <summary>Checks the arguments of public members that are a single expression.</summary>
internal static class Guard
{
    /// <exception cref="ArgumentNullException">It is null. The exception names the caller's parameter.</exception>
    public static T NotNull<T>(T? argument, [CallerArgumentExpression(nameof(argument))] string name = "")
        where T : class => argument ?? throw new ArgumentNullException(name);

    /// <exception cref="ArgumentNullException">It or an item is null. The exception names the caller's parameter.</exception>
    public static T[] NoneNull<T>(IEnumerable<T?>? argument, [CallerArgumentExpression(nameof(argument))] string name = "")
        where T : class => [.. NotNull(argument, name).Select(item => NotNull(item, name))];
}

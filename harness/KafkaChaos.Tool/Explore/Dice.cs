namespace KafkaChaos.Tool.Explore;

/// <summary>Chooses among a few.</summary>
internal static class Dice
{
    public static T One<T>(this Random random, params ReadOnlySpan<T> some) => some[random.Next(some.Length)];
}

namespace KafkaChaos.Clusters;

internal static class Sequentially
{
    /// <summary>Does something with each item, and begins with the next only when that has succeeded.</summary>
    public static async Task EachAsync<T>(this IEnumerable<T> items, Func<T, Task> action)
    {
        foreach (var item in items)
        {
            await action(item);
        }
    }
}

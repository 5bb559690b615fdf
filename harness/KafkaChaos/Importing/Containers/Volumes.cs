using KafkaChaos.Scenarios;

namespace KafkaChaos.Importing;

/// <summary>A volume at one path of a container.</summary>
/// <param name="Target">The path.</param>
/// <param name="Risk">The name of the fact by which it may lose data; null if it lasts.</param>
/// <param name="At">The line that mounts it.</param>
internal sealed record Mount(string Target, string? Risk, Position At)
{
    /// <summary>The volume or folder that others may mount, too; null if each container gets its own.</summary>
    public string? Source { get; init; }
}

/// <summary>What a reader knows of the storage of a container. <see cref="NodeStorage"/> judges it.</summary>
/// <param name="All">A later one replaces an earlier one at the same path.</param>
/// <param name="At">Where the container is described.</param>
internal sealed record Volumes(IReadOnlyList<Mount> All, Position At)
{
    /// <summary>Whether it may have mounts that the reader can't see.</summary>
    public bool MayHaveMore { get; init; }
}

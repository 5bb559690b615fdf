using KafkaChaos.Model;

namespace KafkaChaos.Clusters;

/// <summary>Where the distributions are that images are built from, as <c>offline/images/build</c> looks for them.</summary>
/// <param name="Folder">Holds a folder for each; null where none is known.</param>
internal sealed record Distributions(string? Folder)
{
    /// <summary>Names the folder.</summary>
    public const string Variable = "KAFKACHAOS_DIST";

    /// <param name="home">The project's folder; null where it is not at hand.</param>
    public static Distributions Of(string? home) => Of(home, Environment.GetEnvironmentVariable(Variable));

    /// <param name="home">The project's folder; null where it is not at hand.</param>
    /// <param name="named">The variable's value.</param>
    public static Distributions Of(string? home, string? named)
    {
        if (!string.IsNullOrEmpty(named))
        {
            return new(named);
        }

        // Few machines have this folder, so messages name the variable unless it is there.
        var beside = home is null ? null : Path.GetFullPath(Path.Combine(home, "..", "shared", "dist"));
        return new(Directory.Exists(beside) ? beside : null);
    }

    public string Searched => Folder ?? $"{Variable}, which is not set";

    /// <summary>The folder with the Java archives of a version; null where there is none.</summary>
    public string? Find(NodeKind kind, string version) =>
        Folder is not null && Path.Combine(Folder, FolderOf(kind, version)) is var path && Directory.Exists(path) ? path : null;

    public static string FolderOf(NodeKind kind, string version) => kind == NodeKind.Kafka ? $"kafka-{version}/libs" : $"zookeeper-{version}/lib";
}

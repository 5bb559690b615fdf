namespace KafkaChaos.Clusters;

/// <summary>A temporary copy of <c>offline/images</c>, for a program that has only the library.</summary>
internal sealed class EmbeddedImageScripts : IDisposable
{
    private const string Prefix = "images/";

    private readonly DirectoryInfo _folder = Directory.CreateTempSubdirectory("kafkachaos-images-");

    public EmbeddedImageScripts()
    {
        var library = typeof(EmbeddedImageScripts).Assembly;
        foreach (var name in library.GetManifestResourceNames().Where(name => name.StartsWith(Prefix, StringComparison.Ordinal)))
        {
            using var script = library.GetManifestResourceStream(name)!;
            using var copy = File.Create(Path.Combine(_folder.FullName, name[Prefix.Length..]));
            script.CopyTo(copy);
        }
    }

    /// <summary>The path of <c>build</c>.</summary>
    public string Build => Path.Combine(_folder.FullName, "build");

    public void Dispose() => _folder.Delete(recursive: true);
}

using KafkaChaos.Scenarios;

namespace KafkaChaos.Importing;

/// <summary>Lists what a Compose service mounts.</summary>
internal static class ServiceVolumes
{
    public static Volumes Of(ComposeService service)
    {
        var volumes =
            from layer in service.Layers
            from volume in layer.Node.At("volumes").Items()
            select MountOf(service, volume, layer.Folder);
        var inMemory =
            from tmpfs in service.Layers.SelectMany(layer => layer.Node.At("tmpfs").Items())
            select new Mount(service.Variables.Fill(tmpfs.Text() ?? "").Split(':')[0], Medium.Ephemeral, tmpfs.At);
        return new([.. volumes, .. inMemory], service.Layers[^1].Node.At)
        {
            MayHaveMore = service.At("volumes_from") is not null,
        };
    }

    private static Mount MountOf(ComposeService service, YamlNode volume, string folder)
    {
        var written = volume.Text() ?? $"{volume.TextAt("source")}:{volume.TextAt("target")}";
        var parts = service.Variables.Fill(written).Split(':');

        // The source may have a drive's letter, and a mode may follow the target.
        var last = Array.FindLastIndex(parts, part => part.StartsWith('/'));
        var targetIndex = last > 0 ? last : parts.Length - 1;
        var (source, target) = (string.Join(':', parts[..targetIndex]), parts[targetIndex]);
        if (volume.TextAt("type") == "tmpfs")
        {
            return new(target, Medium.Ephemeral, volume.At);
        }

        if (source.Length == 0)
        {
            return new(target, Medium.Anonymous, volume.At);
        }

        var place = source is ['.', ..] ? Path.GetFullPath(Path.Combine(folder, source)) : source;
        var subpath = volume.TextAt("volume", "subpath") is { } path ? $"/{service.Variables.Fill(path)}" : "";
        return new(target, Medium.Lasting, volume.At) { Source = place.TrimEnd('/') + subpath };
    }
}

using KafkaChaos.Scenarios;

namespace KafkaChaos.Importing;

/// <summary>Lists where the roles and playbooks of an inventory mount memory. A task is taken to be for all hosts.</summary>
internal static class MountTasks
{
    public static List<Mount> Near(string inventory) => RoleTemplate.RolesNear(inventory) is not { } roles ? [] :
    [
        .. from path in FolderWalk.Files(roles).Select(file => file.Path).Concat(Directory.GetFiles(Path.GetDirectoryName(roles)!))
           where Path.GetExtension(path) is ".yml" or ".yaml"
           let text = ImportContext.TextOf(path) ?? ""
           where text.Contains("tmpfs", StringComparison.Ordinal) || text.Contains("ramfs", StringComparison.Ordinal)
           from task in YamlDocument.ParseForeign(text, path, new Problems()).SelectMany(root => root.WithAllBelow())
           let module = task.At("ansible.posix.mount") ?? task.At("mount")
           where Argument(module, "fstype") is "tmpfs" or "ramfs" && Argument(module, "state") is not ("absent" or "unmounted")
           let target = Argument(module, "path") ?? Argument(module, "name") ?? Expressions.Unknown
           select new Mount(target, task.At("when") is null ? Medium.Ephemeral : Medium.Unknown, module!.At),
    ];

    // Arguments may also be words such as path=/data.
    private static string? Argument(YamlNode? module, string name) => module.TextAt(name) ?? module.Text()?.Split(' ')
        .FirstOrDefault(word => word.StartsWith($"{name}=", StringComparison.Ordinal))?[(name.Length + 1)..].Trim('"', '\'');
}

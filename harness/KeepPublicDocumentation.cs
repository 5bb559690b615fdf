#nullable enable
using System;
using System.IO;
using System.Linq;
using System.Reflection;
using System.Text.RegularExpressions;
using System.Xml.Linq;
using Microsoft.Build.Framework;
using Microsoft.Build.Utilities;

/// <summary>Copies a library's XML documentation without what other programs can't see.</summary>
/// <remarks>MSBuild compiles this for .NET Standard 2.0 when it packs.</remarks>
public sealed class KeepPublicDocumentation : Task
{
    private const BindingFlags Declared = BindingFlags.Public | BindingFlags.NonPublic
        | BindingFlags.Instance | BindingFlags.Static | BindingFlags.DeclaredOnly;

    private static readonly Regex Id = new(@"^(?<kind>\w):(?<path>[^(~]+?)(``\d+)?(\((?<parameters>.*)\))?(~.*)?$");

    [Required]
    public string Library { get; set; } = "";

    /// <summary>The assemblies that its public types may need.</summary>
    public string[] Dependencies { get; set; } = [];

    [Required]
    public string Destination { get; set; } = "";

    public override bool Execute()
    {
        AppDomain.CurrentDomain.AssemblyResolve += Resolve;
        try
        {
            // It is loaded from bytes, because MSBuild outlives the build and would lock the file.
            var types = Assembly.Load(File.ReadAllBytes(Library)).GetExportedTypes()
                .ToLookup(type => type.FullName.Replace('+', '.'));
            var document = XDocument.Load(Path.ChangeExtension(Library, "xml"));
            document.Descendants("member").Where(member => !IsVisible(member.Attribute("name").Value, types)).Remove();
            Directory.CreateDirectory(Path.GetDirectoryName(Destination));
            document.Save(Destination);
            return true;
        }
        finally
        {
            AppDomain.CurrentDomain.AssemblyResolve -= Resolve;
        }
    }

    private static bool IsVisible(string id, ILookup<string, Type> types)
    {
        var parts = Id.Match(id).Groups;
        var path = parts["path"].Value;
        if (parts["kind"].Value == "T")
        {
            return types.Contains(path);
        }

        var dot = path.LastIndexOf('.');
        var name = path.Substring(dot + 1).Replace('#', '.');
        var parameters = CountParameters(parts["parameters"].Value);
        return types[path.Substring(0, dot)]
            .SelectMany(type => type.GetMember(name, Declared))
            .Any(member => IsVisible(member, parameters));
    }

    private static bool IsVisible(MemberInfo member, int parameters) => member switch
    {
        MethodBase method => IsVisible(method) && method.GetParameters().Length == parameters,
        PropertyInfo property => property.GetAccessors(nonPublic: true).Any(IsVisible),
        EventInfo raised => IsVisible(raised.AddMethod),
        FieldInfo field => field.IsPublic || field.IsFamily || field.IsFamilyOrAssembly,
        _ => false,
    };

    private static bool IsVisible(MethodBase method) => method.IsPublic || method.IsFamily || method.IsFamilyOrAssembly;

    // The commas between type arguments, which stand in braces, separate no parameters.
    private static int CountParameters(string list)
    {
        var (count, depth) = (list.Length == 0 ? 0 : 1, 0);
        foreach (var character in list)
        {
            depth += character == '{' ? 1 : character == '}' ? -1 : 0;
            count += character == ',' && depth == 0 ? 1 : 0;
        }

        return count;
    }

    private Assembly? Resolve(object sender, ResolveEventArgs wanted)
    {
        var file = $"{new AssemblyName(wanted.Name).Name}.dll";
        var path = Dependencies.FirstOrDefault(dependency => Path.GetFileName(dependency) == file);
        return path is null ? null : Assembly.Load(File.ReadAllBytes(path));
    }
}

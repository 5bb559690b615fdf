using System.Security.Cryptography;
using System.Text;
using System.Text.Json.Nodes;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp;

namespace KafkaChaos.Mutation;

/// <summary>Compiles a project once, with a switch for each of its mutants.</summary>
internal sealed class MutatedProject
{
    private readonly CSharpCommandLineArguments _arguments;
    private readonly CSharpParseOptions _parseOptions;
    private readonly CSharpCompilation _compilation;

    private MutatedProject(CSharpCommandLineArguments arguments)
    {
        _arguments = arguments;
        _parseOptions = arguments.ParseOptions.WithDocumentationMode(DocumentationMode.None);
        var sources = arguments.SourceFiles.Select(source => Parse(File.ReadAllText(source.Path), source.Path));
        var references = arguments.MetadataReferences.Select(file => MetadataReference.CreateFromFile(file.Reference));
        var options = arguments.CompilationOptions.WithGeneralDiagnosticOption(ReportDiagnostic.Suppress);
        _compilation = CSharpCompilation.Create(arguments.CompilationName, sources, references, options);
    }

    /// <summary>Asks MSBuild how it calls the compiler for a project that it has built.</summary>
    public static async Task<MutatedProject> LoadAsync(string folder, CancellationToken cancellationToken)
    {
        // With an output that never exists, MSBuild doesn't skip the step as up to date.
        string[] options =
        [
            "--no-restore", "-t:ResolveReferences;PrepareResources;Compile", "-getItem:CscCommandLineArgs",
            "-p:BuildProjectReferences=false", "-p:SkipCompilerExecution=true", "-p:ProvideCommandLineArgs=true",
            "-p:NonExistentFile=never/there",
        ];
        var answer = JsonNode.Parse(await Checkout.BuildAsync(folder, options, cancellationToken))!;
        var arguments = answer["Items"]!["CscCommandLineArgs"]!.AsArray().Select(item => (string)item!["Identity"]!);
        var baseDirectory = Path.Combine(Checkout.Root, folder);
        return new MutatedProject(CSharpCommandLineParser.Default.Parse(arguments, baseDirectory, sdkDirectory: null));
    }

    public IEnumerable<Mutant> MutantsIn(Func<string, bool> isChosen) =>
        from tree in _compilation.SyntaxTrees
        let file = Checkout.NameOf(tree.FilePath)
        where isChosen(file)
        orderby file
        from mutant in Mutations.Of(file, _compilation.GetSemanticModel(tree))
        select mutant;

    /// <summary>Replaces the project's assembly in a folder, if one of the mutants is in this project.</summary>
    /// <param name="mutants">The index of each is the number of its switch.</param>
    /// <param name="folder">A copy of the built tests.</param>
    /// <param name="cache">Keeps the assembly, because the same mutants are tried again after each new test.</param>
    public void Emit(IReadOnlyList<Mutant> mutants, string folder, string cache)
    {
        var byTree = mutants.Index()
            .GroupBy(numbered => numbered.Item.Original.SyntaxTree)
            .Where(group => _compilation.ContainsSyntaxTree(group.Key))
            .ToList();
        if (byTree.Count == 0)
        {
            return;
        }

        var built = Path.Combine(folder, _arguments.OutputFileName!);
        var compiled = Path.Combine(Directory.CreateDirectory(cache).FullName, _arguments.OutputFileName!);
        var stamp = $"{compiled}.inputs";
        var inputs = string.Join('\n', [HashOf(built), HashOf(Program), .. mutants.Select(mutant => mutant.Name)]);
        if (!File.Exists(stamp) || File.ReadAllText(stamp) != inputs)
        {
            File.Delete(stamp);
            Compile(byTree, compiled);
            File.WriteAllText(stamp, inputs);
        }

        File.Copy(compiled, built, overwrite: true);
    }

    private static string Program => typeof(MutatedProject).Assembly.Location;

    private static string HashOf(string path) => Convert.ToHexString(SHA256.HashData(File.ReadAllBytes(path)));

    private void Compile(IEnumerable<IGrouping<SyntaxTree, (int Index, Mutant Item)>> byTree, string path)
    {
        var mutated = byTree.Aggregate(
            _compilation.AddSyntaxTrees(Parse(SourceOfSwitch(), $"{nameof(MutantSwitch)}.cs")),
            (compilation, group) => compilation.ReplaceSyntaxTree(group.Key, WithSwitches(group.Key, group)));
        using var assembly = File.Create(path);
        var result = mutated.Emit(assembly, manifestResources: _arguments.ManifestResources);
        if (!result.Success)
        {
            var errors = result.Diagnostics.Where(found => found.Severity == DiagnosticSeverity.Error).Take(10);
            throw new MutationException($"Some mutants don't compile. Rule them out in {nameof(Mutations)}.\n"
                + string.Join('\n', errors));
        }
    }

    private SyntaxTree WithSwitches(SyntaxTree tree, IEnumerable<(int Index, Mutant Item)> mutants)
    {
        var byNode = mutants.ToLookup(numbered => numbered.Item.Original);
        var root = tree.GetRoot().ReplaceNodes(byNode.Select(group => group.Key), (original, rewritten) =>
        {
            var code = byNode[original].Aggregate(rewritten.ToString(), WithSwitch);
            return SyntaxFactory.ParseExpression(code, options: _parseOptions).WithTriviaFrom(original);
        });
        return Parse(root.ToFullString(), tree.FilePath);
    }

    private static string WithSwitch(string code, (int Index, Mutant Item) numbered)
    {
        var (number, mutant) = numbered;
        var type = $"global::{typeof(MutantSwitch).FullName}";
        return mutant.IsCondition
            ? $"{type}.{nameof(MutantSwitch.Choose)}({number}, ({code}), ({mutant.Replacement}))"
            : $"({type}.{nameof(MutantSwitch.Takes)}({number}) ? ({mutant.Replacement}) : ({code}))";
    }

    private static string SourceOfSwitch()
    {
        var resource = typeof(MutantSwitch).Assembly.GetManifestResourceStream($"{nameof(MutantSwitch)}.cs")!;
        using var reader = new StreamReader(resource);
        return reader.ReadToEnd();
    }

    private SyntaxTree Parse(string code, string path) =>
        CSharpSyntaxTree.ParseText(code, _parseOptions, path, Encoding.UTF8);
}

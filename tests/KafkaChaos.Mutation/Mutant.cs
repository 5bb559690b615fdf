using System.Text.RegularExpressions;
using Microsoft.CodeAnalysis.CSharp.Syntax;

namespace KafkaChaos.Mutation;

/// <summary>One small change to an expression of the product.</summary>
/// <param name="File">Relative to the checkout, with forward slashes.</param>
/// <param name="Original">The expression that is changed.</param>
/// <param name="Replacement">What it is changed to.</param>
/// <param name="IsCondition">Whether both are truth values that are cheap to compute side by side.</param>
internal sealed record Mutant(string File, ExpressionSyntax Original, string Replacement, bool IsCondition)
{
    public int FirstLine => Original.GetLocation().GetLineSpan().StartLinePosition.Line + 1;

    public int LastLine => Original.GetLocation().GetLineSpan().EndLinePosition.Line + 1;

    /// <summary>The method or property that it changes.</summary>
    public MemberDeclarationSyntax? Member { get; } = Original.FirstAncestorOrSelf<MemberDeclarationSyntax>();

    /// <summary>Its place, the original and the replacement, in one line with tabs between them.</summary>
    public string Name => $"{File}:{FirstLine}\t{InOneLine(Original.ToString())}\t{InOneLine(Replacement)}";

    private static string InOneLine(string code) => Regex.Replace(code, @"\s+", " ");
}

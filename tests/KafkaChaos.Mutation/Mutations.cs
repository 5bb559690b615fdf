using System.Text.RegularExpressions;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp;
using Microsoft.CodeAnalysis.CSharp.Syntax;

namespace KafkaChaos.Mutation;

/// <summary>Finds the mutants of a file: forced conditions, moved bounds, shorter patterns and swapped operations.</summary>
internal static class Mutations
{
    private static readonly string[] Filters =
    [
        "Where", "Any", "All", "Exists", "TrueForAll", "Count", "FindAll", "Find", "FirstOrDefault", "LastOrDefault",
        "TakeWhile",
    ];

    private static readonly Dictionary<string, string> OtherBound = new()
    {
        ["<"] = "<=", ["<="] = "<", [">"] = ">=", [">="] = ">",
    };

    private static readonly Dictionary<string, string> Opposite = new()
    {
        ["+"] = "-", ["-"] = "+", ["Min"] = "Max", ["Max"] = "Min", ["MinBy"] = "MaxBy", ["MaxBy"] = "MinBy",
        ["Any"] = "All", ["All"] = "Any", ["Exists"] = "TrueForAll", ["TrueForAll"] = "Exists",
        ["LastOrDefault"] = "FirstOrDefault",
    };

    public static IEnumerable<Mutant> Of(string file, SemanticModel model) =>
        model.SyntaxTree.GetRoot().DescendantNodes(IsSearched).OfType<ExpressionSyntax>()
            .Where(expression => !ChangesVariables(expression))
            .SelectMany(expression => Of(file, model, expression));

    private static IEnumerable<Mutant> Of(string file, SemanticModel model, ExpressionSyntax expression)
    {
        var conditions = Forced(expression).Concat(MovedBounds(expression)).Concat(ShorterPatterns(expression));
        var swaps = Swaps(expression).Where(swap => HasTheSameType(model, expression, swap));
        return
        [
            .. conditions.Select(condition => new Mutant(file, expression, condition, IsCondition: true)),
            .. swaps.Select(swap => new Mutant(file, expression, swap, IsCondition: false)),
        ];
    }

    // Text is no decision, patterns and attributes must be constant, and a static field is computed only once.
    private static bool IsSearched(SyntaxNode node) =>
        node is not (InterpolatedStringExpressionSyntax or PatternSyntax or AttributeSyntax or FieldDeclarationSyntax);

    // Such an expression can't be computed twice, nor be left out.
    private static bool ChangesVariables(ExpressionSyntax expression) =>
        expression.DescendantNodesAndSelf(node => node is not LambdaExpressionSyntax).Any(node =>
            node is SingleVariableDesignationSyntax or AssignmentExpressionSyntax
            || (node is ArgumentSyntax argument && argument.RefKindKeyword.IsKind(SyntaxKind.OutKeyword))
            || node.Kind() is SyntaxKind.PreIncrementExpression or SyntaxKind.PostIncrementExpression
                or SyntaxKind.PreDecrementExpression or SyntaxKind.PostDecrementExpression);

    // Each operand of "a && b" is forced to true, so the whole needn't be. The same holds for "a || b" and false.
    private static IEnumerable<string> Forced(ExpressionSyntax expression)
    {
        var decides = IsBranch(expression) || IsFilter(expression);
        var isInAnd = expression.Parent.IsKind(SyntaxKind.LogicalAndExpression);
        if ((decides || isInAnd) && !expression.IsKind(SyntaxKind.LogicalAndExpression))
        {
            yield return "true";
        }

        var isInOr = expression.Parent.IsKind(SyntaxKind.LogicalOrExpression);
        if ((decides || isInOr) && !expression.IsKind(SyntaxKind.LogicalOrExpression))
        {
            yield return "false";
        }
    }

    private static bool IsBranch(ExpressionSyntax expression) =>
        expression.Parent is IfStatementSyntax or WhenClauseSyntax
        || (expression.Parent is ConditionalExpressionSyntax choice && choice.Condition == expression);

    private static bool IsFilter(ExpressionSyntax expression) =>
        expression.Parent is WhereClauseSyntax
        || (expression.Parent is LambdaExpressionSyntax { Parent.Parent.Parent: InvocationExpressionSyntax call }
            && call.Expression is MemberAccessExpressionSyntax method
            && Filters.Contains(method.Name.Identifier.Text));

    // Two recorded times are hardly ever equal, so only a bound on something counted is worth a test.
    private static IEnumerable<string> MovedBounds(ExpressionSyntax expression)
    {
        if (expression is BinaryExpressionSyntax comparison
            && OtherBound.TryGetValue(comparison.OperatorToken.Text, out var bound)
            && (comparison.Right is LiteralExpressionSyntax
                || Regex.IsMatch(comparison.ToString(), "Count|Offset|MinIn|[Ww]eight")))
        {
            yield return $"{comparison.Left} {bound} {comparison.Right}";
        }
    }

    private static IEnumerable<string> ShorterPatterns(ExpressionSyntax expression)
    {
        var patterns = (expression as IsPatternExpressionSyntax)?.Pattern.DescendantNodesAndSelf() ?? [];
        foreach (var pattern in patterns)
        {
            IEnumerable<SyntaxNode> shorter = pattern switch
            {
                PropertyPatternClauseSyntax { Subpatterns.Count: > 1 } clause =>
                    clause.Subpatterns.Select(part => clause.WithSubpatterns(clause.Subpatterns.Remove(part))),
                BinaryPatternSyntax either when either.IsKind(SyntaxKind.OrPattern) => [either.Left],
                _ => [],
            };
            foreach (var replacement in shorter)
            {
                yield return expression.ReplaceNode(pattern, replacement).ToString();
            }
        }
    }

    private static IEnumerable<string> Swaps(ExpressionSyntax expression)
    {
        if (expression is BinaryExpressionSyntax sum && Opposite.TryGetValue(sum.OperatorToken.Text, out var sign))
        {
            yield return $"{sum.Left} {sign} {sum.Right}";
        }

        // What follows "?." is no expression of its own.
        if (expression is InvocationExpressionSyntax { Expression: MemberAccessExpressionSyntax method }
            && Opposite.TryGetValue(method.Name.Identifier.Text, out var name)
            && !expression.GetFirstToken().IsKind(SyntaxKind.DotToken))
        {
            yield return expression.ReplaceNode(method.Name, SyntaxFactory.IdentifierName(name)).ToString();
        }
    }

    // Strings have no minus, and not every Any has an All.
    private static bool HasTheSameType(SemanticModel model, ExpressionSyntax original, string replacement)
    {
        var parsed = SyntaxFactory.ParseExpression(replacement);
        var bound = model.GetSpeculativeSymbolInfo(original.SpanStart, parsed, SpeculativeBindingOption.BindAsExpression);
        return bound.Symbol is IMethodSymbol operation
            && SymbolEqualityComparer.Default.Equals(operation.ReturnType, model.GetTypeInfo(original).Type)
            && !model.GetConstantValue(original).HasValue;
    }
}

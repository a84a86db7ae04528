using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp;
using Microsoft.CodeAnalysis.CSharp.Syntax;

namespace Mainstay.Architecture.Tests.HostPrograms;

/// <summary>Finds the uses of a symbol. It compiles only the methods that mention the symbol's name.</summary>
internal sealed class CodeIndex
{
    private readonly Dictionary<SyntaxTree, SemanticModel> _models;
    private readonly ILookup<string, IdentifierNameSyntax> _names;

    public CodeIndex(CSharpCompilation compilation)
    {
        _models = compilation.SyntaxTrees.ToDictionary(tree => tree, tree => compilation.GetSemanticModel(tree));
        _names = compilation.SyntaxTrees.SelectMany(tree => tree.GetRoot().DescendantNodes().OfType<IdentifierNameSyntax>())
            .ToLookup(name => name.Identifier.Text, StringComparer.Ordinal);
    }

    /// <summary>The mentions of a name, each with what stands before its dot.</summary>
    public IEnumerable<ExpressionSyntax> Mentions(string name) => _names[name].Select(ExpressionSyntax (mention) => mention.Parent switch
    {
        MemberAccessExpressionSyntax access when access.Name == mention => access,
        MemberBindingExpressionSyntax binding => binding,
        QualifiedNameSyntax qualified => qualified,
        _ => mention,
    });

    public ISymbol? SymbolOf(SyntaxNode node)
    {
        var found = _models[node.SyntaxTree].GetSymbolInfo(node);
        return (found.Symbol ?? found.CandidateSymbols.FirstOrDefault())?.OriginalDefinition;
    }

    public IEnumerable<InvocationExpressionSyntax> CallsOf(IMethodSymbol method)
    {
        var declarations = method.ContainingType.AllInterfaces.SelectMany(type => type.GetMembers(method.Name))
            .Append(method.OverriddenMethod ?? method).Append(method).ToHashSet(SymbolEqualityComparer.Default);
        return PossibleUses(method).Select(use => use.Parent).OfType<InvocationExpressionSyntax>()
            .Where(call => SymbolOf(call) is { } callee && declarations.Contains(callee));
    }

    /// <summary>The expressions that are assigned to a variable after its declaration.</summary>
    public IEnumerable<ExpressionSyntax> AssignedTo(ISymbol variable) =>
        from use in PossibleUses(variable)
        let assignment = use.Parent as AssignmentExpressionSyntax
        where assignment?.Left == use && Means(use, variable)
        select assignment.Right;

    /// <summary>The expressions that are added to a list.</summary>
    public IEnumerable<ExpressionSyntax> AddedTo(ISymbol list) =>
        from use in PossibleUses(list)
        where use.Parent is MemberAccessExpressionSyntax { Name.Identifier.Text: "Add" or "AddRange" or "Insert" } && Means(use, list)
        let call = use.Parent?.Parent as InvocationExpressionSyntax
        where call is not null
        select call.ArgumentList.Arguments[^1].Expression;

    private bool Means(SyntaxNode use, ISymbol symbol) => SymbolEqualityComparer.Default.Equals(SymbolOf(use), symbol);

    private IEnumerable<ExpressionSyntax> PossibleUses(ISymbol symbol)
    {
        var isHidden = symbol.DeclaredAccessibility is Accessibility.Private or Accessibility.NotApplicable;
        return Mentions(symbol.Name)
            .Where(use => !isHidden || symbol.ContainingType.Locations.Any(part => part.SourceTree == use.SyntaxTree));
    }
}

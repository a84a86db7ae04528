using System.Text.RegularExpressions;
using Mainstay.Testing;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp;
using Microsoft.CodeAnalysis.CSharp.Syntax;

namespace Mainstay.Architecture.Tests;

/// <summary>
/// A pass of the scheduler changes only what <c>[ChangedBy]</c> gives it. A method of the model acts for whoever calls it. A collection that
/// is changed through a variable or parameter is not seen.
/// </summary>
[Suite(Suite.Long)]
public sealed partial class OwnershipTests
{
    private const string Root = "src/Mainstay.Scheduler/";

    private readonly ILookup<ISymbol, SimpleNameSyntax> _mentions = ProductCode.Mentions(Root).ToLookup(
        mention => (mention.Symbol as IMethodSymbol)?.ReducedFrom ?? mention.Symbol.OriginalDefinition,
        mention => mention.Name,
        SymbolEqualityComparer.Default);

    [Fact]
    public void A_property_is_changed_only_by_the_passes_that_it_names()
    {
        var changes = (
            from property in _mentions.Select(names => names.Key).OfType<IPropertySymbol>()
            let owners = Owners(property) ?? Owners(property.ContainingType)
            where owners is not null
            from name in _mentions[property].Where(IsChanged)
            from pass in PassesBehind(name, []).Distinct()
            select (name, pass, isAllowed: owners.Contains($"Passes.{pass}", StringComparison.Ordinal))).ToList();

        Assert.NotEmpty(changes);
        ProductCode.AssertNone(changes.Where(c => !c.isAllowed).Select(c => $"{c.pass} changes {c.name} at {ProductCode.Place(c.name)}"));
    }

    private static string? Owners(ISymbol symbol) => symbol.GetAttributes()
        .FirstOrDefault(attribute => attribute.AttributeClass?.Name == "ChangedByAttribute")?.ApplicationSyntaxReference?.GetSyntax().ToString();

    private static bool IsChanged(SimpleNameSyntax name)
    {
        SyntaxNode value = name.Parent is MemberBindingExpressionSyntax || (name.Parent as MemberAccessExpressionSyntax)?.Name == name ? name.Parent! : name;
        if (value.Parent is MemberAccessExpressionSyntax { Parent: InvocationExpressionSyntax } call) return Changing().IsMatch(call.Name.ToString());
        if (value.Parent is ElementAccessExpressionSyntax element) value = element;
        if (value.Parent?.Parent is TupleExpressionSyntax tuple) value = tuple;
        return (value.Parent as AssignmentExpressionSyntax)?.Left == value
            || value.Parent!.ChildTokens().Any(token => token.Kind() is SyntaxKind.PlusPlusToken or SyntaxKind.MinusMinusToken);
    }

    private IEnumerable<string> PassesBehind(SyntaxNode place, HashSet<SyntaxNode> seen)
    {
        var folder = place.SyntaxTree.FilePath[Root.Length..].Split('/')[0];
        if (folder != "Model") return [folder];
        var member = place.FirstAncestorOrSelf<MemberDeclarationSyntax>()!;
        var callers = _mentions[ProductCode.Compilation.GetSemanticModel(place.SyntaxTree).GetDeclaredSymbol(member)!];
        return seen.Add(member) ? callers.SelectMany(caller => PassesBehind(caller, seen)) : [];
    }

    [GeneratedRegex("^(Add|TryAdd|Insert|Remove|Clear|Sort|Set|Put)")]
    private static partial Regex Changing();
}

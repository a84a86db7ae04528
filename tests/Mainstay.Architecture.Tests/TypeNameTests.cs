using System.Text.RegularExpressions;
using Mainstay.Testing;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp;
using Microsoft.CodeAnalysis.CSharp.Syntax;

namespace Mainstay.Architecture.Tests;

[Suite(Suite.Long)]
public sealed class TypeNameTests
{
    private static IEnumerable<INamedTypeSymbol> Types =>
        from tree in ProductCode.Files("src/")
        from type in tree.GetRoot().DescendantNodes(node => node is not BaseTypeDeclarationSyntax).OfType<BaseTypeDeclarationSyntax>()
        select ProductCode.Compilation.GetSemanticModel(tree).GetDeclaredSymbol(type);

    [Fact]
    public void A_name_means_one_type() => ProductCode.AssertNone(
        from type in Types
        group type.ContainingNamespace.ToString() by type.Name into owners
        where owners.Distinct().Count() > 1
        select $"{owners.Key} is in {string.Join(" and ", owners.Distinct())}");

    /// <summary>The public types of the client libraries are there for users.</summary>
    [Fact]
    public void No_type_is_there_for_tests_alone()
    {
        var mentioned = (
            from tree in ProductCode.Files("src/")
            from name in tree.GetRoot().DescendantNodes().OfType<SimpleNameSyntax>()
            where name.Ancestors().OfType<BaseTypeDeclarationSyntax>().LastOrDefault()?.Identifier.Text != name.Identifier.Text
            select name.Identifier.Text).ToHashSet();
        mentioned.UnionWith(SourceTree.Components.SelectMany(SourceTree.Lines).SelectMany(line => Regex.Split(line, @"\W+")));

        ProductCode.AssertNone(
            from type in Types
            where !(type.DeclaredAccessibility == Accessibility.Public && type.ContainingNamespace.Name == "Client")
            let extensions = type.GetMembers().OfType<IMethodSymbol>().Where(method => method.IsExtensionMethod)
            where !mentioned.Overlaps([type.Name, type.Name.Replace("Attribute", ""), .. extensions.Select(method => method.Name)])
            select $"{type} is not used by the product");
    }
}

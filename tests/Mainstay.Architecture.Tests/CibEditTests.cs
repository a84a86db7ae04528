using System.Text.RegularExpressions;
using Mainstay.Testing;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp.Syntax;

namespace Mainstay.Architecture.Tests;

/// <summary>The pcs commands parse and print. They change a CIB through <c>Mainstay.Configuration.Edits</c>.</summary>
[Suite(Suite.Long)]
public sealed partial class CibEditTests
{
    private const string Root = "src/Mainstay.Cli/Commands/Pcs/";

    private static readonly string[] s_exceptions =
    [
        // These replace a whole document or configuration.
        "Cluster/ClusterCib.cs: XNode.ReplaceWith",
        "Status/ConfigCheckpoints.cs: XContainer.ReplaceNodes",
        "Status/ConfigCheckpoints.cs: XNode.ReplaceWith",

        // These change XML that is only printed or examined, and never stored.
        "Resources/ResourceConfig.cs: Extensions.Remove",
        "Resources/ResourceUpkeep.cs: NvSetEditor.Set",
        "Resources/SecretValues.cs: XElement.SetAttributeValue",
        "Stonith/FencingGuard.cs: Extensions.Remove",
        "Volumes/VolumeGuard.cs: Extensions.Remove",

        // This only chooses a word of the translated command line.
        "OldForms/ConfigurationRewrites.cs: IdPool.Take",
    ];

    [Fact]
    public void Exactly_the_listed_pcs_commands_change_XML_themselves()
    {
        var found = ProductCode.Files(Root).SelectMany(Changes).ToList();

        var unlisted = found.Except(s_exceptions, StringComparer.Ordinal)
            .Select(change => $"{change} belongs in Mainstay.Configuration.Edits");
        var stale = s_exceptions.Except(found, StringComparer.Ordinal)
            .Select(change => $"{change} is gone: remove it from the exceptions");
        ProductCode.AssertNone(unlisted.Concat(stale));
    }

    private static IEnumerable<string> Changes(SyntaxTree file)
    {
        var model = ProductCode.Compilation.GetSemanticModel(file);
        foreach (var name in file.GetRoot().DescendantNodes().OfType<SimpleNameSyntax>())
        {
            var isAssigned = name.Parent?.Parent is AssignmentExpressionSyntax assignment
                && assignment.Left == name.Parent;
            if (!isAssigned && !ChangingName().IsMatch(name.Identifier.Text)) continue;

            // A call with an argument of an unresolved type has only candidates.
            var info = model.GetSymbolInfo(name);
            var symbol = info.Symbol ?? info.CandidateSymbols.FirstOrDefault();
            if (symbol?.ContainingType is { } type && WritesXml(type))
            {
                yield return $"{file.FilePath[Root.Length..]}: {type.Name}.{symbol.Name}";
            }
        }
    }

    private static bool WritesXml(INamedTypeSymbol type) =>
        type.ContainingNamespace.ToString() == "System.Xml.Linq" || type.Name is "NvSetEditor" or "CibTree" or "IdPool";

    // CibTree.Section makes a missing section, and IdPool.Take chooses the id of a new element.
    [GeneratedRegex("^(Add|Remove|Replace|Set|Section|Take)")]
    private static partial Regex ChangingName();
}

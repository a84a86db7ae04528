using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp;
using Microsoft.CodeAnalysis.CSharp.Syntax;

namespace Mainstay.Architecture.Tests;

/// <summary>All of <c>src</c> as the compiler understands it, in one compilation. Packages and generated code stay unresolved.</summary>
internal static class ProductCode
{
    private static readonly string[] s_implicitUsings =
    [
        "System", "System.Collections.Generic", "System.IO", "System.Linq", "System.Threading", "System.Threading.Tasks",
        "Mainstay.Hosts", "Mainstay.Operations", "Mainstay.Cli.Tools", "Mainstay.Reports", "Mainstay.CommandLine", "Mainstay.Platform",
        "Mainstay.Operations.Input", "Mainstay.Configuration", "Mainstay.Configuration.Checks", "Mainstay.Configuration.Edits",
        "Mainstay.Databases.Core", "Mainstay.Databases.Core.Hosting", "Mainstay.Databases.Core.Keeping", "Mainstay.Databases.Local",
        "Mainstay.Keeping", "Mainstay.Keeping.Core", "Mainstay.Volumes.Core", "Mainstay.Volumes.Local",
    ];

    public static CSharpCompilation Compilation { get; } = CSharpCompilation.Create(
        "product",
        SourceTree.Sources("src").Select(file => CSharpSyntaxTree.ParseText(string.Join('\n', SourceTree.Lines(file)), path: file))
            .Append(CSharpSyntaxTree.ParseText(string.Concat(s_implicitUsings.Select(name => $"global using {name};")))),
        Directory.GetFiles(Path.GetDirectoryName(typeof(object).Assembly.Location)!, "System*.dll").Select(file => MetadataReference.CreateFromFile(file)));

    public static IEnumerable<SyntaxTree> Files(string folder) =>
        Compilation.SyntaxTrees.Where(tree => tree.FilePath.StartsWith(folder, StringComparison.Ordinal));

    /// <summary>Every mention below a folder of a type or member of the product.</summary>
    public static IEnumerable<(SimpleNameSyntax Name, ISymbol Symbol)> Mentions(string folder) =>
        from tree in Files(folder)
        let model = Compilation.GetSemanticModel(tree)
        from name in tree.GetRoot().DescendantNodes().OfType<SimpleNameSyntax>()
        let symbol = model.GetSymbolInfo(name).Symbol
        where symbol is not INamespaceSymbol and { Locations: [{ IsInSource: true }, ..] }
        select (name, symbol);

    public static string Place(SyntaxNode node) => $"{node.SyntaxTree.FilePath}:{node.GetLocation().GetLineSpan().StartLinePosition.Line + 1}";

    /// <summary>Fails with all findings in full, which <c>Assert.Empty</c> would cut.</summary>
    public static void AssertNone(IEnumerable<string> findings)
    {
        var text = string.Join('\n', findings);
        Assert.True(text.Length == 0, text);
    }
}

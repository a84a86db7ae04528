using Mainstay.Testing;
using Microsoft.CodeAnalysis.CSharp.Syntax;

namespace Mainstay.Architecture.Tests;

[Suite(Suite.Long)]
public sealed class MethodLengthTests
{
    private const int LinesMax = 80;

    /// <summary>A method that is one expression may be a long table, such as the declarations of a group of commands.</summary>
    [Fact]
    public void The_body_of_a_method_is_short() => ProductCode.AssertNone(
        from tree in ProductCode.Files("src/")
        from body in tree.GetRoot().DescendantNodes().OfType<BlockSyntax>()
        let span = body.GetLocation().GetLineSpan()
        let lines = span.EndLinePosition.Line - span.StartLinePosition.Line - 1
        where lines > LinesMax
        select $"{ProductCode.Place(body)}: {lines} lines, at most {LinesMax}");
}

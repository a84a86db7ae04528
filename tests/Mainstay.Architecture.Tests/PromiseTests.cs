using System.Text.RegularExpressions;

namespace Mainstay.Architecture.Tests;

/// <summary>The guards of what earlier releases have promised leave no gap.</summary>
public sealed class PromiseTests
{
    private const string Samples = "tests/Stored/";

    [Fact]
    public void Every_stored_sample_is_named_by_a_test_that_opens_it()
    {
        var opened =
            from file in SourceTree.Sources("tests")
            let text = string.Join('\n', SourceTree.Lines(file))
            where Regex.IsMatch(text, @"\bStoredSample[.(]")
            from name in Regex.Matches(text, """(?<=")\d+\.\d+\.\d+/[^"]+""")
            select name.Value;

        // The manager opens a configuration as a folder. Any other kind of file in there needs a test of its own.
        var present =
            from file in SourceTree.Files
            where file.StartsWith(Samples, StringComparison.Ordinal) && file != Samples + "README.md"
            select Regex.Replace(file[Samples.Length..], @"/cib/(?:revision-\d{8}\.cib|cib\.xml|cib\.xml\.sig)$", "/cib");

        Assert.NotEmpty(present);
        Assert.Empty(present.Except(opened));
    }

    /// <summary>The analyzer fails the build for a removed member, unless a line marks it as removed on purpose.</summary>
    [Fact]
    public void Every_published_library_has_a_baseline_that_excuses_no_removal() => Assert.All(SourceTree.PublishedLibraries(), library =>
    {
        var project = SourceTree.Lines($"src/{library}/{library}.csproj");
        var shipped = SourceTree.Lines($"src/{library}/PublicAPI.Shipped.txt");
        var unshipped = SourceTree.Lines($"src/{library}/PublicAPI.Unshipped.txt");

        Assert.Contains(project, line => line.Contains("Microsoft.CodeAnalysis.PublicApiAnalyzers", StringComparison.Ordinal));
        Assert.Contains(shipped, line => line.StartsWith(library, StringComparison.Ordinal));
        Assert.DoesNotContain(shipped.Concat(unshipped), line => line.Contains("*REMOVED*", StringComparison.Ordinal));
    });
}

using System.Text.RegularExpressions;

namespace Mainstay.Architecture.Tests;

/// <summary><c>docs/known-faults.md</c> and the tests that expect a fault name the same faults.</summary>
public sealed partial class KnownFaultPageTests
{
    private const string Page = "docs/known-faults.md";
    private const string FaultsHeading = "## Faults of Mainstay";
    private const string LimitsHeading = "## Limits of the methods";

    /// <summary>These tests call the helper with made-up names.</summary>
    private const string TestsOfHelper = "tests/Mainstay.Architecture.Tests/KnownFaultTests.cs";

    [Fact]
    public void Every_fault_has_a_test_that_expects_it() => Assert.Empty(NamesUnder(FaultsHeading).Except(ExpectedNames()));

    [Fact]
    public void Every_fault_that_a_test_expects_is_on_the_page() => Assert.Empty(ExpectedNames().Except(NamesUnder(FaultsHeading)));

    [Fact]
    public void Every_row_has_a_name_of_its_own()
    {
        List<string> names = [.. NamesUnder(FaultsHeading), .. NamesUnder(LimitsHeading)];

        Assert.NotEmpty(names);
        Assert.All(names, name => Assert.Matches("^[a-z0-9]+(-[a-z0-9]+)*$", name));
        Assert.Distinct(names);
    }

    /// <summary>The first cells of a section's tables. A cell that is no name stays as it is, so that no row escapes the checks.</summary>
    private static List<string> NamesUnder(string heading)
    {
        var lines = SourceTree.Lines(Page);
        Assert.Contains(heading, lines);
        return lines
            .SkipWhile(line => line != heading)
            .Skip(1)
            .TakeWhile(line => !line.StartsWith("## ", StringComparison.Ordinal))
            .Where(line => line.StartsWith("| ", StringComparison.Ordinal))
            .Select(row => row.Split('|')[1].Trim())
            .Where(cell => cell != "name")
            .Select(cell => cell.Trim('`'))
            .ToList();
    }

    private static List<string> ExpectedNames()
    {
        var sources = SourceTree.Sources("tests").Where(file => file != TestsOfHelper);
        var scripts = SourceTree.Files.Where(file => file.StartsWith("tests/Mainstay.Lab.Tests/Hosts/Scripts/", StringComparison.Ordinal));
        return [.. NamesIn(sources, CallInSource()), .. NamesIn(scripts, LineInScript())];
    }

    private static IEnumerable<string> NamesIn(IEnumerable<string> files, Regex use) =>
        from file in files
        from Match match in use.Matches(string.Join('\n', SourceTree.Lines(file)))
        select match.Groups["name"].Value;

    /// <summary>A call in a comment does not count.</summary>
    [GeneratedRegex(@"KnownFault\.Expect\((?<!//.*)\s*""(?<name>[^""]*)""")]
    private static partial Regex CallInSource();

    [GeneratedRegex(@"^ *known-fault (?<name>\S+)", RegexOptions.Multiline)]
    private static partial Regex LineInScript();
}

using Mainstay.Simulator.Excusing;
using Mainstay.Testing;

namespace Mainstay.Simulator.Tests;

/// <summary>The manual lists each excuse of the simulators. lab/labkit/test_excuses.py checks the rows of the lab's scripts.</summary>
public sealed class ExcuseCatalogTests
{
    [Fact]
    public void Each_excuse_has_a_name_of_its_own_in_kebab_case()
    {
        var names = Excuses.All.Select(excuse => excuse.Name).ToList();

        Assert.NotEmpty(names);
        Assert.Distinct(names, StringComparer.Ordinal);
        Assert.All(names, name => Assert.Matches("^[a-z]+(-[a-z]+)*$", name));
    }

    [Fact]
    public void The_manual_has_a_row_for_each_excuse_and_for_no_other()
    {
        var expected = Excuses.All.Select(RowOf).ToList();
        var documented = Rows("docs/internals/excuses.md").Where(row => !row.Split('|')[2].Contains(".py", StringComparison.Ordinal));

        var missing = expected.Except(documented, StringComparer.Ordinal).Select(row => $"add: {row}");
        var outdated = documented.Except(expected, StringComparer.Ordinal).Select(row => $"delete: {row}");

        var corrections = string.Join('\n', missing.Concat(outdated));
        Assert.True(corrections.Length == 0, $"Correct the table in docs/internals/excuses.md:\n{corrections}");
    }

    [Fact]
    public void Each_cited_row_is_a_known_fault()
    {
        var known = Rows("docs/known-faults.md").Select(row => row.Split('`')[1]);
        var cited = Excuses.All.Select(excuse => excuse.Basis).OfType<KnownFaultRow>().Select(basis => basis.Row);

        Assert.Empty(cited.Except(known, StringComparer.Ordinal));
    }

    private static List<string> Rows(string page) =>
        [.. File.ReadLines(Path.Combine(Repository.Root, page)).Where(line => line.StartsWith("| `", StringComparison.Ordinal))];

    private static string RowOf(Excuse excuse)
    {
        var basis = excuse.Basis is KnownFaultRow fault ? $"[`{fault.Row}`](../known-faults.md)" : ((StatedReason)excuse.Basis).Text;
        return $"| `{excuse.Name}` | `{excuse.Simulator}` | {excuse.Rule} | {excuse.Case} | {basis} |";
    }
}

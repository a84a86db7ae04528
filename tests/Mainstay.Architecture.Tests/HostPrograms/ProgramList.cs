using System.Text.RegularExpressions;

namespace Mainstay.Architecture.Tests.HostPrograms;

/// <summary>The tables of the reference page. A row has a program, its oldest version and its options.</summary>
internal sealed class ProgramList(IEnumerable<string> lines)
{
    public const string Page = "docs/reference/host-programs.md";

    private readonly Dictionary<string, Row> _rows = lines
        .Select(line => line.Split('|', StringSplitOptions.TrimEntries))
        .Where(cells => cells is ["", ['`', ..], not "", _, ""])
        .Select(cells => new Row(cells[1].Trim('`'), cells[2], [.. Regex.Matches(cells[3], "`(.+?)`").Select(code => code.Groups[1].Value)]))
        .ToDictionary(row => row.Program, StringComparer.Ordinal);

    /// <summary>Says for each program what the page lacks, and gives the row to write.</summary>
    public IEnumerable<string> Missing(IEnumerable<ProgramCall> calls)
    {
        foreach (var uses in calls.GroupBy(call => call.Program, StringComparer.Ordinal))
        {
            var used = uses.SelectMany(call => call.Options).Distinct(StringComparer.Ordinal).ToList();
            if (!_rows.TryGetValue(uses.Key, out var row))
            {
                yield return $"{uses.First().Place} calls {uses.Key}. Check its options on EL 8 and SLES 15, and add this row to {Page}:\n"
                    + new Row(uses.Key, "PACKAGE VERSION", used);
                continue;
            }

            var added = used.Except(row.Options, StringComparer.Ordinal).ToList();
            if (added.Count == 0) continue;
            var places = added.Select(option => $"{uses.First(call => call.Options.Contains(option)).Place} uses '{uses.Key} {option}'.");
            yield return $"{string.Join('\n', places)}\nIf {row.Version} has that, change the row in {Page} to:\n"
                + (row with { Options = [.. row.Options, .. added] });
        }
    }

    /// <summary>Says what the page lists although nothing calls it.</summary>
    public IEnumerable<string> Unused(IEnumerable<ProgramCall> calls)
    {
        var uses = calls.ToLookup(call => call.Program, StringComparer.Ordinal);
        foreach (var row in _rows.Values)
        {
            var unused = row.Options.Except(uses[row.Program].SelectMany(call => call.Options), StringComparer.Ordinal).ToList();
            if (!uses.Contains(row.Program)) yield return $"Remove the row of {row.Program} from {Page}.";
            else if (unused.Count > 0) yield return $"Remove {string.Join(", ", unused)} from the row of {row.Program} in {Page}.";
        }
    }

    private sealed record Row(string Program, string Version, List<string> Options)
    {
        public override string ToString() =>
            $"| `{Program}` | {Version} | {string.Join(", ", Options.Order(StringComparer.Ordinal).Select(option => $"`{option}`"))} |";
    }
}

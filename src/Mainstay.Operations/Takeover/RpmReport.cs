using System.Text.RegularExpressions;

namespace Mainstay.Operations.Takeover;

/// <summary>
/// Reads what rpm says about a change of packages. rpm judges the installation and the removal separately, so each
/// complaint counts only if the other half of the change does not resolve it.
/// </summary>
internal static partial class RpmReport
{
    /// <summary>Makes a plan from rpm's lines. The first word of a line says which question it answers.</summary>
    public static PackagePlan ToPlan(string report)
    {
        var answers = report.Split('\n')
            .Select(line => line.Split(' ', 2))
            .ToLookup(parts => parts[0], parts => parts[^1], StringComparer.Ordinal);
        string[] outgoing = [.. answers["Outgoing"]];
        var provided = answers["Provided"].Concat(answers["File"]).ToList();
        var broken =
            from line in answers["Erase"]
            let need = Need().Match(line)
            where need.Success && !IsProvided(need.Groups["capability"].Value, provided)
            select NameOf(need.Groups["package"].Value);
        string[] removed = [.. broken.Distinct(StringComparer.Ordinal)];

        // The administrator is told to remove each broken package, which also ends its conflicts.
        List<string> withdrawn = [.. outgoing, .. removed, .. answers["Withdrawn"].Select(capability => capability.Split(' ')[0])];
        var refusals = answers["Install"].Concat(answers["Files"]).Where(line => IsRefusal(line, withdrawn));
        return new PackagePlan(
            Replaced: outgoing,
            Removed: removed,
            Upgraded: [.. answers["Upgraded"]],
            Orphaned: [])
        {
            Refusal = refusals.FirstOrDefault(),
            Corosync = CorosyncVersion.In(provided.Find(offer => offer.StartsWith("corosync = ", StringComparison.Ordinal))),
            Brought = [.. answers["File"]],
        };
    }

    private static bool IsProvided(string capability, List<string> provided)
    {
        var need = capability.Split(' ');
        var offers = provided.Select(offer => offer.Split(' ')).Where(offer => offer[0] == need[0]);

        // A name without a version, on either side, stands for all versions.
        return offers.Any(offer => need.Length < 3 || offer.Length < 3 || Meets(offer[2], relation: need[1], need[2]));
    }

    // Only the numbers of a version count. Its epoch and its release are the distribution's own.
    private static bool Meets(string offered, string relation, string wanted)
    {
        var order = NumbersOf(offered).AsSpan().SequenceCompareTo(NumbersOf(wanted));
        return relation.Contains(order switch { < 0 => '<', 0 => '=', _ => '>' }, StringComparison.Ordinal);

        static long[] NumbersOf(string version) =>
        [
            .. Number().Matches(version.Split(':')[^1].Split('-')[0])
                .Select(number => long.TryParse(number.ValueSpan, out var value) ? value : long.MaxValue),
        ];
    }

    private static bool IsRefusal(string line, List<string> withdrawn)
    {
        if (line.StartsWith("warning:", StringComparison.Ordinal) || line == "error: Failed dependencies:")
        {
            return false;
        }

        if (Conflict().Match(line) is not { Success: true } conflict) return true;

        // A conflict between the two stacks ends with the change.
        return !withdrawn.Contains(conflict.Groups["capability"].Value, StringComparer.Ordinal)
            && !withdrawn.Contains(NameOf(conflict.Groups["package"].Value), StringComparer.Ordinal);
    }

    // rpm prints a package as NAME-VERSION-RELEASE.ARCHITECTURE, and only the name can contain a dash.
    private static string NameOf(string package) => string.Join('-', package.Split('-').SkipLast(2));

    [GeneratedRegex("[0-9]+", RegexOptions.NonBacktracking)]
    private static partial Regex Number();

    [GeneratedRegex(@"^(?<capability>.+) is needed by \(installed\) (?<package>\S+)$", RegexOptions.NonBacktracking)]
    private static partial Regex Need();

    [GeneratedRegex(
        @"^(?<capability>\S+) .*conflicts with (?:\(installed\) |file from package )?(?<package>\S+)$",
        RegexOptions.NonBacktracking)]
    private static partial Regex Conflict();
}

using System.Text.RegularExpressions;

namespace Mainstay.Operations.Health.Readiness.Probes;

/// <summary>
/// Reads which ports the firewall opens or closes. It follows no jumps and no zones, so its result counts only where it
/// differs from that of a node on which the service works.
/// </summary>
internal static partial class FirewallReader
{
    private const RegexOptions Plain = RegexOptions.NonBacktracking | RegexOptions.ExplicitCapture;

    [GeneratedRegex(@"\b(?<protocol>tcp|udp)\b.*?dports? (\{ (?<ports>[\d, -]+) \}|(?<ports>[\d,:-]+))", Plain)]
    private static partial Regex PortMatch { get; }

    [GeneratedRegex(@"\b(drop|reject)\b", Plain | RegexOptions.IgnoreCase)]
    private static partial Regex Dropping { get; }

    [GeneratedRegex(@"saddr| -s |limit|recent|invalid", Plain | RegexOptions.IgnoreCase)]
    private static partial Regex OtherCondition { get; }

    [GeneratedRegex(@"^(.*policy drop;|(counter )?(drop|reject)( .*)?|:INPUT DROP.*|-A INPUT -j (DROP|REJECT).*)$", Plain)]
    private static partial Regex DroppingAll { get; }

    [GeneratedRegex(@"hook (output|forward|postrouting)|^(chain|-A) \S*(output|forward|fwd)", Plain | RegexOptions.IgnoreCase)]
    private static partial Regex OtherDirection { get; }

    /// <summary>Returns null if the host has no program that lists the rules.</summary>
    public static FirewallRules? Read(ProbeTools tools)
    {
        var listings = new List<string>();
        if (ProbeTools.FindProgram("nft") is { } nft) listings.Add(tools.Run(nft, "-s", "-nn", "list", "ruleset").OrFail("'nft'"));
        var hasLegacyTables = HostFile.ReadText("/proc/net/ip_tables_names") is { Length: > 0 };
        var saver = hasLegacyTables ? ProbeTools.FindProgram("iptables-legacy-save") : null;
        if (listings.Count == 0) saver ??= ProbeTools.FindProgram("iptables-save");
        if (saver is not null) listings.Add(tools.Run(saver).OrFail("'iptables-save'"));
        return listings.Count == 0 ? null : Parse(string.Join('\n', listings));
    }

    /// <summary>Reads the output of <c>nft list ruleset</c> or <c>iptables-save</c>.</summary>
    public static FirewallRules Parse(string listing)
    {
        var rules = new List<PortRule>();
        var dropsByDefault = false;
        var isForOthers = false;
        var isInputHook = false;
        foreach (var line in listing.Split('\n').Select(line => line.Trim()))
        {
            var isOfIptables = line is ['-' or ':', ..];
            if (isOfIptables || line.StartsWith("chain ", StringComparison.Ordinal))
            {
                isForOthers = false;
                isInputHook = isOfIptables;
            }

            isForOthers |= OtherDirection.IsMatch(line);
            isInputHook |= line.Contains("hook input", StringComparison.Ordinal);
            dropsByDefault |= isInputHook && DroppingAll.IsMatch(line);
            if (!isForOthers) rules.AddRange(RulesOf(line));
        }

        return new FirewallRules(rules, dropsByDefault);
    }

    private static IEnumerable<PortRule> RulesOf(string line)
    {
        if (PortMatch.Match(line) is not { Success: true } match) yield break;
        var drops = Dropping.IsMatch(line);
        var decides = drops ? !OtherCondition.IsMatch(line) : line.Contains("accept", StringComparison.OrdinalIgnoreCase);
        if (!decides) yield break;
        foreach (var ends in match.Groups["ports"].Value.Split(',').Select(range => range.Split('-', ':')))
        {
            if (ushort.TryParse(ends[0], out var first) && ushort.TryParse(ends[^1], out var last))
            {
                yield return new PortRule(match.Groups["protocol"].Value, first, last, drops);
            }
        }
    }
}

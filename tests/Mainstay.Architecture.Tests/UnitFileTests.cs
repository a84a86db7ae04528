using System.Text.RegularExpressions;

namespace Mainstay.Architecture.Tests;

/// <summary>What the units need on platforms that the lab does not have.</summary>
public sealed class UnitFileTests
{
    private static readonly Dictionary<string, string> s_units = SourceTree.Files
        .Where(file => file.StartsWith("packaging/systemd/", StringComparison.Ordinal) && Path.GetExtension(file) == ".service")
        .ToDictionary(file => Path.GetFileName(file), TextOf, StringComparer.Ordinal);

    private static readonly Dictionary<string, string> s_aliases = Regex.Match(TextOf("eng/package/stage.sh"), "for pair in (.*);")
        .Groups[1].Value.Split(' ').Select(pair => pair.Split(':'))
        .ToDictionary(pair => $"{pair[0]}.service", pair => $"mainstay-{pair[1]}.service", StringComparer.Ordinal);

    [Fact]
    public void SELinux_gives_each_daemon_the_type_of_the_cluster()
    {
        var labelled = Regex.Match(TextOf("packaging/selinux/mainstay.cil"), @"filecon ""(.*)"" file\s+.*cluster_exec_t").Groups[1].Value;
        var programs = s_units.Values.Select(text => Regex.Match(text, @"ExecStart=/usr/sbin/(\S+)").Groups[1].Value).ToList();

        Assert.Contains("mainstay-remote", programs);
        Assert.All(programs, program => Assert.Matches($"^{labelled}$", $"/usr/lib/mainstay/{program}"));
    }

    /// <summary>systemd 239 knows an alias, with its drop-ins and dependencies, only if a loaded unit names it.</summary>
    [Fact]
    public void Loading_a_unit_leads_systemd_to_its_alias() => Assert.All(s_aliases, alias =>
    {
        var names = new HashSet<string>(StringComparer.Ordinal);
        Load(alias.Value, names);
        Assert.Contains(alias.Key, names);
    });

    private static void Load(string name, HashSet<string> names)
    {
        if (!names.Add(name) || !s_units.TryGetValue(s_aliases.GetValueOrDefault(name, name), out var text)) return;
        var settings = Regex.Matches(text, "^(?:After|Before|Wants|ReloadPropagatedFrom)=(?<names>.*)", RegexOptions.Multiline);
        foreach (var other in settings.SelectMany(setting => setting.Groups["names"].Value.Split(' '))) Load(other, names);
    }

    private static string TextOf(string file) => string.Join('\n', SourceTree.Lines(file));
}

using System.Text.RegularExpressions;

namespace Mainstay.Hosts.Backups;

/// <summary>Finds the files that configure the daemons: their settings, their drop-ins, and the files that those name.</summary>
internal sealed partial class DaemonSettings(LocalHost host)
{
    private static readonly string[] s_settings =
        ["mainstay", "mainstay-agents", "pacemaker", "pcsd", "sbd", "corosync", "corosync-qdevice", "dlm"];

    // A cluster that came from Pacemaker has its drop-ins under the aliases of Mainstay's units.
    private static readonly string[] s_aliases = ["corosync", "corosync-qdevice", "pacemaker", "pcsd"];

    /// <summary>The files and folders that have fixed names.</summary>
    public IEnumerable<string> UsualFiles =>
    [
        .. s_settings.SelectMany(SettingsOf),
        .. HostInventory.Daemons(host).Select(daemon => daemon.Name).Concat(s_aliases)
            .Select(unit => host.Paths.InEtc($"systemd/system/{unit}.service.d")),
        host.Paths.InEtc("systemd/system/resource-agents-deps.target.d"),
    ];

    /// <summary>The certificate and the key with which this host connects to remote nodes.</summary>
    public List<string> IdentityFiles => FilesNamedBy("PCMK_cert_file", "PCMK_key_file");

    /// <summary>The files that the units and variables name. A file in /run is made anew at each boot.</summary>
    public IEnumerable<string> NamedFiles => UnitFiles
        .Concat(EnvironmentFiles)
        .Concat(FilesNamedBy("PCMK_authkey_location", "PCMK_ca_file", "PCMK_crl_file"))
        .Concat(IdentityFiles)
        .Where(file => File.Exists(file) && !file.StartsWith("/run/", StringComparison.Ordinal));

    [GeneratedRegex("""  "(?<word>[^"]*)" | (?<word>\S+)  """, RegexOptions.IgnorePatternWhitespace, matchTimeoutMilliseconds: 10_000)]
    private static partial Regex Word { get; }

    private ILookup<string, string> Properties => field ??= AskSystemd();

    // The drop-ins for all services belong to the operating system, and the one for sbd is a part of Mainstay.
    private IEnumerable<string> UnitFiles => WordsOf("DropInPaths")
        .Where(file => !file.Contains("/service.d/", StringComparison.Ordinal))
        .Where(file => !file.EndsWith("/sbd.service.d/mainstay.conf", StringComparison.Ordinal))
        .Concat(Properties["FragmentPath"].Where(file => file.StartsWith("/etc/", StringComparison.Ordinal)));

    // systemd prints "PATH (ignore_errors=yes)". Old versions call each such line EnvironmentFile.
    private IEnumerable<string> EnvironmentFiles =>
        Properties["EnvironmentFiles"].Concat(Properties["EnvironmentFile"]).Select(entry => entry.Split(" (ignore_errors=")[0]);

    private List<KeyValuePair<string, string>> Variables => field ??= ReadVariables();

    private string[] SettingsOf(string name) => [host.Paths.InEtc("default/" + name), host.Paths.InEtc("sysconfig/" + name)];

    private IEnumerable<string> WordsOf(string property) =>
        Properties[property].SelectMany(value => Word.Matches(value)).Select(match => match.Groups["word"].Value);

    // Overridden values count too, so the order in which systemd reads the files does not matter.
    private List<string> FilesNamedBy(params string[] names) =>
    [
        .. from variable in Variables
           where names.Contains(variable.Key, StringComparer.Ordinal) && Path.IsPathRooted(variable.Value)
           select Path.GetFullPath(variable.Value),
    ];

    private List<KeyValuePair<string, string>> ReadVariables()
    {
        string[] files = [.. SettingsOf("pacemaker"), .. SettingsOf("mainstay"), .. EnvironmentFiles];
        var texts = files.Distinct(StringComparer.Ordinal).Where(File.Exists).Select(file => File.ReadAllText(file));
        return [.. texts.Concat(WordsOf("Environment")).SelectMany(AgentSettings.Assignments)];
    }

    private ILookup<string, string> AskSystemd()
    {
        var units = HostInventory.Daemons(host).Where(daemon => daemon.IsUnit).Select(daemon => daemon.Name).ToList();
        var answer = units.Count == 0
            ? ""
            : HostProgram.Require("systemctl", ["show", "--property=FragmentPath,DropInPaths,Environment,EnvironmentFiles", .. units]);
        return answer.Split('\n')
            .Select(line => line.Split('=', 2))
            .Where(parts => parts.Length == 2)
            .ToLookup(parts => parts[0], parts => parts[1], StringComparer.Ordinal);
    }
}

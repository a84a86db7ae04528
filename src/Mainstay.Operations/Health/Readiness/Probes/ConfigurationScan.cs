using Mainstay.Operations.Health.Rules;

namespace Mainstay.Operations.Health.Readiness.Probes;

/// <summary>
/// Finds the files, users and ports that a configuration file names. It reads each statement as a key with values,
/// which fits most formats. Where that guess is wrong, the working node has the same problem, and none is reported.
/// </summary>
/// <param name="paths">Checks files with the rights of the service.</param>
/// <param name="server">The server, if it is a well-known one.</param>
internal sealed class ConfigurationScan(PathProbe paths, KnownServer? server)
{
    private const int DepthMax = 10;

    private static readonly char[] s_separators = [' ', '\t', '\r', '=', '"', '\'', ',', '<', '>'];

    private string? _folder;
    private int _depth;

    /// <summary>The user to which a server that starts as root changes.</summary>
    private ServiceUser? _worker;

    /// <summary>Whether a part of the configuration lies where a resource of the cluster provides it.</summary>
    public bool LacksIncludedFiles { get; private set; }

    private ServiceCheck Service => paths.Service;

    // The server's own test decides about all that it reads.
    private Need InputNeed => server is { Test.Count: > 0, SyntaxErrors: [] } ? Need.Optional : Need.Possible;

    private Need SettingNeed => server is null ? Need.Possible : Need.Expected;

    /// <summary>Reads a file, or all files of a folder. It returns whether that was possible.</summary>
    public bool ReadFileOrFolder(string path, Need need)
    {
        if (IsProvided(path) || !Directory.Exists(path)) return Read(path, need);
        ReadMatching(path, "*");
        return true;
    }

    /// <summary>Reads a file and all that it includes. It returns whether the file could be read.</summary>
    public bool Read(string file, Need need)
    {
        _folder ??= Path.GetDirectoryName(file);
        LacksIncludedFiles |= IsProvided(file);
        if (!paths.CheckFile(file, need)) return false;
        if (_depth >= DepthMax || !Service.IsNew($"file {server?.Name} {file}")) return true;
        if (ProbeTools.ReadText(file) is not { } text || IsNoConfiguration(file, text)) return true;
        _depth++;
        var lines = text.Split('\n').Select(line => line.Split('#')[0].Trim()).Where(line => !line.StartsWith(';'));
        foreach (var statement in lines.SelectMany(line => line.Split([";", "{ ", " }"], StringSplitOptions.None)))
        {
            var words = statement.Split(s_separators, StringSplitOptions.RemoveEmptyEntries).Where(word => word != ":");
            if (words.ToList() is [var key, _, ..] all) Take(key.TrimEnd(':').ToLowerInvariant(), all[1..]);
        }

        _depth--;
        return true;
    }

    // The lines of a key can look like paths, and the lists of the system name the files of all services.
    private static bool IsNoConfiguration(string file, string text) =>
        text.Contains("-----BEGIN ", StringComparison.Ordinal) || file is "/etc/passwd" or "/etc/fstab";

    private static bool IsLiteral(string word) => word.AsSpan().IndexOfAny("$%{}") < 0;

    private static bool EndsWithAny(string key, params string[] endings) =>
        Array.Exists(endings, ending => key.EndsWith(ending, StringComparison.Ordinal));

    private bool IsProvided(string path) => Service.Tools.Resolver.Resolve(path).Provider is not null;

    private void Take(string key, List<string> values)
    {
        var first = values[0];
        switch (key)
        {
            case "location" or "directory" or "rewrite" or "rewriterule" or "return" or "acl" or "try_files":
                // These name parts of URLs.
                break;
            case "serverroot" when IsLiteral(first):
                _folder = first;
                break;
            case "include" or "includeoptional" or "include_dir" or "include_if_exists" or "!include" or "!includedir":
                var isOptional = key is "includeoptional" or "include_if_exists" || InputNeed == Need.Optional;
                if (IsLiteral(first)) Include(Path.Combine(_folder ?? "/", first), isOptional ? Need.Optional : SettingNeed);
                break;
            case "user" when IsLiteral(first):
                _worker = Service.CheckUser(first, server?.Name == "nginx" ? Need.Expected : Need.Possible);
                break;
            case "group" when IsLiteral(first):
                Service.CheckGroup(first, Need.Possible);
                break;
            case "listen" or "bind" or "port" or "bind-address" or "bind_address" or "listen_addresses":
                TakeListener(key, values);
                TakePaths(key, values[1..]);
                break;
            default:
                TakePaths(key, values);
                break;
        }
    }

    private void TakeListener(string key, List<string> values)
    {
        // PostgreSQL only warns about an address that it cannot bind.
        var mayBeAbsent = key == "listen_addresses" || values.Contains("transparent") || values.Contains("freebind");
        foreach (var setting in values.Select(ListenSetting.Parse).TakeWhile(setting => setting != default))
        {
            if (setting.Address is { } address) Service.CheckListenAddress(address, mayBeAbsent ? Need.Optional : Need.Expected);
            var protocol = values.Contains("udp") || values.Contains("quic") ? "udp" : "tcp";
            if (server is not null && setting.ToPort(protocol) is { } port) Service.Ports.Add(port);
        }
    }

    private void TakePaths(string key, List<string> values)
    {
        foreach (var path in values.Where(value => ProgramProbe.AbsolutePath.Match(value).Value == value))
        {
            if (EndsWithAny(key, "log", "logfile", "log_file", "log_error", "log-error", "pid", "pidfile", "pid_file"))
            {
                paths.CheckOutput(path, SettingNeed);
            }
            else if (key is "root" or "documentroot")
            {
                new PathProbe(Service, _worker ?? paths.User).CheckFolder(path, Need.Possible);
            }
            else if (key is "chroot")
            {
                paths.CheckFolder(path, SettingNeed);
            }
            else if (key is "dir" or "datadir" or "data_directory" && server is not null)
            {
                paths.CheckDataFolder(path, SettingNeed);
            }
            else
            {
                paths.CheckNamed(path, InputNeed);
            }
        }
    }

    private void Include(string pattern, Need need)
    {
        var folder = Path.GetDirectoryName(pattern) ?? "/";
        if (!pattern.Contains('*', StringComparison.Ordinal)) ReadFileOrFolder(pattern, need);
        else if (IsProvided(folder)) Read(folder, need);
        else ReadMatching(folder, Path.GetFileName(pattern));
    }

    private void ReadMatching(string folder, string pattern)
    {
        var files = Directory.Exists(folder) ? Directory.GetFiles(folder, pattern) : [];

        // The adoption of a database leaves the old version of a file beside the new one.
        var sorted = files.Where(file => !Path.GetFileName(file).StartsWith('.') && Path.GetExtension(file) != ".before-mainstay")
            .Order(StringComparer.Ordinal)
            .ToList();
        var command = HealthRules.Command("ls -l", folder);
        Service.Add(new HostObservation(ObservationKind.Path, Path.Join(folder, pattern), Need.Optional, command)
        {
            Value = Inspection.HostInspector.DigestOf(string.Join('\0', sorted)),
        });
        foreach (var file in sorted) Read(file, InputNeed);
    }
}

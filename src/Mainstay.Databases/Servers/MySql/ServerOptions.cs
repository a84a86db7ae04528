using System.Text.RegularExpressions;

namespace Mainstay.Databases.Servers.MySql;

/// <summary>The options that a server gets from its administrator's files.</summary>
internal static partial class ServerOptions
{
    private const int DepthMax = 10;
    private const string ExtraFile = "--defaults-extra-file";

    private static readonly string[] s_usualFiles = ["/etc/my.cnf", "/etc/mysql/my.cnf"];

    [GeneratedRegex(@"^\[\s*(?<name>mysqld|server|mariadbd?|client-server|galera)(-(?<series>\d+\.\d+))?(?<suffix>[^\]\s]*)\s*\]")]
    private static partial Regex ServerGroup { get; }

    /// <summary>The files at which the server begins to read.</summary>
    public static IEnumerable<string> Roots(ServerInstallation server) =>
        server.Configuration is { } only ? [only] : s_usualFiles.Append(ValueOf(server.Options ?? [], ExtraFile)).OfType<string>();

    public static string? ValueOf(IEnumerable<string> words, string option) =>
        words.LastOrDefault(word => word.StartsWith($"{option}=", StringComparison.Ordinal))?[(option.Length + 1)..];

    /// <summary>The options in the order in which the server reads them. Without a version, the groups of all versions count.</summary>
    public static List<ServerOption> Read(ServerInstallation server, string? version = null) => In(Lines(server), server, version);

    /// <summary>The lines of the files as they are now.</summary>
    public static List<string> Lines(ServerInstallation server) => Lines(server, path => Text(server, path));

    /// <summary>The lines of all files, with each inclusion in its place.</summary>
    /// <param name="server">The server.</param>
    /// <param name="read">Gives the text of a file, or null.</param>
    public static List<string> Lines(ServerInstallation server, Func<string, string?> read) =>
        [.. Roots(server).SelectMany(file => Expand(file, read, depth: 0))];

    public static List<ServerOption> In(IEnumerable<string> lines, ServerInstallation server, string? version = null)
    {
        var options = new List<ServerOption>();
        var isServers = false;
        foreach (var line in lines.Select(line => line.Trim()))
        {
            if (line.StartsWith('[')) isServers = IsServerGroup(line, server, version);
            else if (isServers && line is [not ('#' or ';' or '!'), ..]) options.Add(ServerOption.Parse(line));
        }

        return options;
    }

    /// <summary>The files that a line includes.</summary>
    public static string[] IncludedBy(string line) => line.Trim().Split((char[]?)null, 2, StringSplitOptions.TrimEntries) switch
    {
        ["!include", var path] => [path],
        ["!includedir", var folder] when Directory.Exists(folder) => [.. Directory.GetFiles(folder, "*.cnf").Order(StringComparer.Ordinal)],
        _ => [],
    };

    /// <summary>The server ignores a file that everybody can write. Root must not read a file for it that it could not read.</summary>
    public static string? Text(ServerInstallation server, string path) =>
        FileStatus.Find(path) is { IsRegular: true } status && !status.Mode.HasFlag(UnixFileMode.OtherWrite)
        && new ServerUser(server.User, database: "").MayRead(status)
            ? File.ReadAllText(path)
            : null;

    private static bool IsServerGroup(string line, ServerInstallation server, string? version)
    {
        if (ServerGroup.Match(line.ToLowerInvariant()) is not { Success: true } match) return false;
        var series = match.Groups["series"].Value;
        var suffix = match.Groups["suffix"].Value;
        return (server.Engine == DatabaseEngine.MariaDB || match.Groups["name"].Value is "mysqld" or "server")
            && (series.Length == 0 || version?.StartsWith($"{series}.", StringComparison.Ordinal) != false)
            && (suffix.Length == 0 || suffix == ValueOf(server.Options ?? [], "--defaults-group-suffix")?.ToLowerInvariant());
    }

    private static IEnumerable<string> Expand(string file, Func<string, string?> read, int depth)
    {
        if (depth > DepthMax || read(file) is not { } text) yield break;
        string? group = null;
        foreach (var line in text.Split('\n').Select(line => line.Trim()))
        {
            if (line.StartsWith('[')) group = line;
            if (!line.StartsWith('!')) yield return line;
            foreach (var included in IncludedBy(line).SelectMany(path => Expand(path, read, depth + 1))) yield return included;

            // The group of this file goes on after an inclusion.
            if (line.StartsWith('!') && group is not null) yield return group;
        }
    }
}

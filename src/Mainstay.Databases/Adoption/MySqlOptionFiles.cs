using Mainstay.Databases.Servers.MySql;

namespace Mainstay.Databases.Adoption;

/// <summary>Reads the option files of MySQL and MariaDB.</summary>
internal static class MySqlOptionFiles
{
    private const int DepthMax = 10;

    /// <summary>A file and all that it includes.</summary>
    public static IEnumerable<string> WithIncluded(string file, int depth = 0)
    {
        if (depth > DepthMax || !File.Exists(file)) return [];
        var included = File.ReadAllLines(file).SelectMany(ServerOptions.IncludedBy);
        return [file, .. included.Order(StringComparer.Ordinal).SelectMany(path => WithIncluded(path, depth + 1))];
    }

    /// <summary>The login in the groups of the command-line client.</summary>
    public static (string User, string Password) LoginIn(IEnumerable<string> lines)
    {
        var (user, password) = ("root", "");
        var isClient = false;
        foreach (var line in lines.Select(line => line.Trim()))
        {
            if (line.StartsWith('[')) isClient = line.ToLowerInvariant() is "[client]" or "[mysql]" or "[client-mariadb]";
            if (!isClient || line.Split('=', 2, StringSplitOptions.TrimEntries) is not [var name, var text]) continue;
            if (name == "user") user = ServerOption.Unquote(text);
            if (name == "password") password = ServerOption.Unquote(text);
        }

        return (user, password);
    }
}

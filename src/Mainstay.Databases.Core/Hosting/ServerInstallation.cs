namespace Mainstay.Databases.Core.Hosting;

/// <summary>The kinds of server. The names are those of the agents.</summary>
public enum DatabaseEngine
{
    /// <summary>PostgreSQL 13 and later.</summary>
    PostgreSQL,

    /// <summary>MariaDB 10.6 and later.</summary>
    MariaDB,

    /// <summary>MySQL 8.0.26 and later.</summary>
    MySQL,
}

/// <summary>Where a server is and how it runs. It is the same on all nodes.</summary>
/// <param name="Engine">The kind of server.</param>
/// <param name="Program">The server's program.</param>
/// <param name="DataFolder">The folder of its data.</param>
/// <param name="User">The user that it runs as.</param>
/// <param name="Port">Its TCP port.</param>
/// <param name="Socket">Its Unix socket; for PostgreSQL, the folder of the socket.</param>
public sealed record ServerInstallation(DatabaseEngine Engine, string Program, string DataFolder, string User, int Port, string Socket)
{
    /// <summary>The TCP port over which MariaDB's data is copied, unless a parameter names another.</summary>
    public const int UsualCopyPort = 4444;

    /// <summary>Its main configuration file; null if MySQL or MariaDB reads its usual files.</summary>
    public string? Configuration { get; init; }

    /// <summary>Further words of its command line.</summary>
    public IReadOnlyList<string>? Options { get; init; }

    /// <summary>The systemd unit that has started it so far.</summary>
    public string? Unit { get; init; }

    /// <summary>The path of the binary log without its number, if the server had one before.</summary>
    public string? BinaryLog { get; init; }

    /// <summary>Whether the primary runs the event scheduler.</summary>
    public bool RunsEvents { get; init; }

    /// <summary>The megabytes of log that a server keeps for absent standbys; null to leave that to its own settings.</summary>
    public int? LogMegabytes { get; init; }

    /// <summary>The folder for new copies and replaced data, if it is not the usual one.</summary>
    public string? SpareFolder { get; init; }

    /// <summary>The TCP port for copies, if it is not the usual one.</summary>
    public int? CopyPort { get; init; }

    /// <summary>The TCP ports that must be open between the nodes.</summary>
    public IReadOnlyList<int> ListPeerPorts() => Engine == DatabaseEngine.MariaDB ? [Port, CopyPort ?? UsualCopyPort] : [Port];

    /// <summary>The file with the authorities of the servers' certificates; null if the nodes do not verify each other.</summary>
    public string? TlsAuthority { get; init; }

    /// <summary>The configuration files that the server reads if no other file names them. Some need not exist.</summary>
    public List<string> FirstSettingsFiles()
    {
        const string Extra = "--defaults-extra-file=";
        if (Engine == DatabaseEngine.PostgreSQL)
        {
            var folder = Configuration?[..Math.Max(0, Configuration.LastIndexOf('/'))];
            return Configuration is [_, ..] ? [Configuration, $"{folder}/pg_hba.conf", $"{folder}/pg_ident.conf"] : [];
        }

        var extras = (Options ?? []).Where(word => word.StartsWith(Extra, StringComparison.Ordinal)).Select(word => word[Extra.Length..]);
        return Configuration is null ? ["/etc/my.cnf", "/etc/mysql/my.cnf", .. extras] : [Configuration];
    }

    /// <summary>The folder for new copies and replaced data. It belongs to one database alone, because files are deleted there.</summary>
    public string SparePath(string database) => SpareFolder is null ? $"{DataFolder}.mainstay" : $"{SpareFolder}/mainstay-{database}";
}

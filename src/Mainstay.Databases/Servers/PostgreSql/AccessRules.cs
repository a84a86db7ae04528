using System.Net;
using System.Net.Sockets;
using System.Text;
using System.Text.RegularExpressions;
using Mainstay.Databases.Adoption;

namespace Mainstay.Databases.Servers.PostgreSql;

/// <summary>Mainstay's lines at the top of pg_hba.conf. They are the same on all nodes, so the file can be copied between them.</summary>
internal static partial class AccessRules
{
    private const string Keeper = DatabaseNames.KeeperAccount;
    private const string Replica = DatabaseNames.ReplicaAccount;

    private static readonly Lock s_writing = new();

    /// <summary>It also matches the lines of 0.4.0.</summary>
    [GeneratedRegex(
        $@"^(# Mainstay needs these .*|local (postgres|all) {Keeper} scram-sha-256"
        + $@"|host(ssl)? postgres,replication {Replica} (?<origin>\S+) scram-sha-256"
        + $@"|(host|local) all,replication {Keeper},{Replica} (all )?reject)\r?\n",
        RegexOptions.Multiline | RegexOptions.ExplicitCapture)]
    private static partial Regex OwnLine { get; }

    /// <summary>Puts the lines into the text of a file. Without origins, the nodes' addresses stay as they are.</summary>
    public static string AddTo(string text, ServerInstallation server, List<IPAddress>? origins)
    {
        var present = OwnLine.Matches(text).Select(match => match.Groups["origin"].Value).Where(origin => origin.Length > 0);
        var networks = origins?.Select(origin => $"{origin}/{(origin.AddressFamily == AddressFamily.InterNetwork ? 32 : 128)}")
            ?? present.Distinct(StringComparer.Ordinal).DefaultIfEmpty("all");
        var type = server.TlsAuthority is null ? "host" : "hostssl";
        return $"""
            # Mainstay needs these lines before all others, and keeps them up to date.
            local all {Keeper} scram-sha-256
            {string.Join('\n', networks.Select(network => $"{type} postgres,replication {Replica} {network} scram-sha-256"))}
            host all,replication {Keeper},{Replica} all reject
            local all,replication {Keeper},{Replica} reject
            {RemoveFrom(text)}
            """;
    }

    public static string RemoveFrom(string text) => OwnLine.Replace(text, "");

    /// <summary>Latin-1 keeps every byte of the administrator's lines.</summary>
    public static SettingsFile Change(SettingsFile file, Func<string, string> change) =>
        file with { Content = Encoding.Latin1.GetBytes(change(Encoding.Latin1.GetString(file.Content))) };

    /// <summary>Puts the lines into a file, and returns whether it has changed. All threads of a keeper may call it.</summary>
    public static bool Enforce(LocalDatabase database, string path, List<IPAddress>? origins)
    {
        lock (s_writing)
        {
            var files = new SettingsFiles(database);
            if (files.Read(path) is not { } file) return false;

            // A superuser of the database can name any file in hba_file, and root would write it.
            var isRules = Path.GetFileName(path) == "pg_hba.conf" || OwnLine.IsMatch(Encoding.Latin1.GetString(file.Content));
            if (!isRules && !database.User.Controls(Path.GetDirectoryName(path)!)) return false;
            var wanted = Change(file, text => AddTo(text, database.Server, origins));
            if (wanted.Content.AsSpan().SequenceEqual(file.Content)) return false;
            files.Replace(wanted);
            new DatabaseJournal(database).Write($"Updated Mainstay's lines in {path}");
            return true;
        }
    }
}

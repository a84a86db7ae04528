using System.Text.RegularExpressions;

namespace Mainstay.Databases.Servers.PostgreSql;

/// <summary>The settings that change at run time. A file in the run folder includes the administrator's, and overrides it.</summary>
internal sealed partial class PostgreSqlSettings(LocalDatabase database, PeerDirectory peers)
{
    /// <summary>No standby has this name. A server with it waits from its first commit on, before any reload.</summary>
    public const string Nobody = "mainstay_nobody";

    /// <summary>The settings of that file, as a regular expression. The keeper resets what ALTER SYSTEM gives them.</summary>
    public const string KeepersNames = "(primary_conninfo|primary_slot_name|synchronous_standby_names)";

    private const string SlotsFile = "slots.conf";

    public static CommitRule WaitForNobody { get; } = new(Waits: true, []);

    [GeneratedRegex(DatabaseNames.StandbyPrefix + "[a-z0-9_]+")]
    private static partial Regex StandbyName { get; }

    [GeneratedRegex("^host='(?<host>[^']*)'")]
    private static partial Regex Host { get; }

    public static string FileOf(LocalDatabase database) => database.InRun("postgresql.conf");

    /// <summary>Quotes a text for a configuration file or a connection string.</summary>
    public static string Quote(string text) =>
        $"'{text.Replace(@"\", @"\\", StringComparison.Ordinal).Replace("'", @"\'", StringComparison.Ordinal)}'";

    public static string NamesOf(CommitRule rule) => rule.Waits ? AnyOf((rule.Standbys ?? []).Select(DatabaseNames.Standby)) : "";

    /// <summary>Reads <c>synchronous_standby_names</c>. A value of somebody else gives a rule that the keeper never wants.</summary>
    public CommitRule RuleOf(string names)
    {
        if (names.Length == 0) return new CommitRule(Waits: false, Standbys: null);
        var standbys = StandbyName.Matches(names).Select(match => match.Value).ToList();
        return names == AnyOf(standbys)
            ? new CommitRule(Waits: true, standbys.ConvertAll(peers.NodeOfStandby))
            : new CommitRule(Waits: false, ["?"]);
    }

    public ReplicationSource SourceOf(string connection) =>
        new(peers.NodeAt(Host.Match(connection).Groups["host"].Value), StandbyName.IsMatch(connection));

    /// <summary>The connection string for a source. The password is in a file, because the server logs this string.</summary>
    public string ConnectionTo(ReplicationSource source)
    {
        var name = source.Acknowledges ? DatabaseNames.Standby(peers.Own) : "mainstay_copy";
        return $"{PostgreSqlSessions.Target(database.Server, source.Node, peers.AddressOf(source.Node))} port={database.Server.Port} "
            + $"dbname=postgres user={DatabaseNames.ReplicaAccount} "
            + $"passfile={Quote(WritePassword())} application_name={name} gssencmode=disable connect_timeout=5 "
            + "keepalives_idle=5 keepalives_interval=2 keepalives_count=3 tcp_user_timeout=11000";
    }

    /// <summary>Returns the path of the file. The server reads it for each connection, so a new password needs no reload.</summary>
    public string WritePassword()
    {
        var password = database.Password.Replace(@"\", @"\\", StringComparison.Ordinal).Replace(":", @"\:", StringComparison.Ordinal);
        Replace("pgpass", $"*:*:*:{DatabaseNames.ReplicaAccount}:{password}\n");
        return database.InRun("pgpass");
    }

    /// <summary>
    /// Writes the file, and returns whether it has changed. In a hurry, the server cancels queries that hold up its replay.
    /// </summary>
    public bool Write(string connection, string names, bool hurries = false)
    {
        if (!File.Exists(database.InRun(SlotsFile))) WriteSlots("");
        var folder = Path.GetDirectoryName(database.Server.Configuration);
        return Replace(Path.GetFileName(FileOf(database)), $"""
            # Mainstay rewrites this file. Make your changes in the file that it includes.
            hba_file = {Quote(Path.Join(folder, "pg_hba.conf"))}
            ident_file = {Quote(Path.Join(folder, "pg_ident.conf"))}
            include {Quote(database.Server.Configuration!)}
            primary_conninfo = {Quote(connection)}
            primary_slot_name = ''
            synchronous_standby_names = {Quote(names)}
            include {Quote(database.InRun(SlotsFile))}
            {(hurries ? "max_standby_streaming_delay = 0\nmax_standby_archive_delay = 0" : "")}

            """);
    }

    /// <summary>Writes the settings of <see cref="FailoverSlots"/>, and returns whether they have changed.</summary>
    public bool WriteSlots(string lines) => Replace(SlotsFile, lines);

    private static string AnyOf(IEnumerable<string> names) => $"ANY 1 ({string.Join(", ", names.DefaultIfEmpty(Nobody))})";

    private bool Replace(string file, string text)
    {
        if (File.Exists(database.InRun(file)) && File.ReadAllText(database.InRun(file)) == text) return false;
        database.WriteForServer(file, text);
        return true;
    }
}

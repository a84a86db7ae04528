namespace Mainstay.Databases.Servers.PostgreSql;

/// <summary>The texts of a survey. Each continues a sentence about the node, and has names but no values, which could be secret.</summary>
internal static class PostgreSqlConcerns
{
    private const int NamesMax = 5;

    public static Message ArchiverBehind { get; } = Message.Of(
        "postgresql-archiver-behind", "its archiver is further behind than the standbys keep their log: speed it up, or raise log_size");

    public static Message ArchiveHole { get; } = Message.Of(
        "postgresql-archive-hole", "the archive may lack log that only the former primary had: take a full backup");

    public static Message OtherRules { get; } = Message.Of(
        "postgresql-other-rules", "its pg_hba.conf differs from the primary's: run 'mainstay sync'");

    public static Message Paused { get; } = Message.Of(
        "postgresql-replay-paused", "its replay is paused, so it serves old data: call pg_wal_replay_resume() there");

    public static Message ArchiverFails(string file) => Message.Of(
        "postgresql-archiver-fails", $"its archiver does not get past {file:name}: see the server's log, and check archive_command");

    public static Message ArchiveLeftover(string file) => Message.Of(
        "postgresql-archive-leftover", $"it cannot archive {file:name} from its time as the primary: check archive_command there");

    public static Message WeakCommits(IEnumerable<string> places) => Message.Of(
        "postgresql-weak-commits", $"synchronous_commit is lowered for {List(places):names}: reset it");

    public static Message Unlogged(IEnumerable<string> tables) => Message.Of(
        "postgresql-unlogged",
        $"a failover or a restart empties the unlogged tables {List(tables):tables}: use ALTER TABLE ... SET LOGGED");

    public static Message StrandedSlots(IEnumerable<string> slots) => Message.Of(
        "postgresql-slots-stranded",
        $"the replication slots {List(slots):names} would not follow the primary: only logical slots with the option failover do, "
        + $"from PostgreSQL 17 on");

    public static Message UnsyncedSlots(IEnumerable<string> slots) => Message.Of(
        "postgresql-slots-unsynced",
        $"it has no usable copy of the replication slots {List(slots):names} yet: let their consumers read, and see the server's log");

    public static Message FileErrors(IEnumerable<string> places) => Message.Of(
        "postgresql-file-errors", $"the server would refuse its settings: correct {List(places):places}");

    public static Message RulesNotWritten(Message reason) => Message.Of(
        "postgresql-rules-not-written", $"Mainstay cannot update its lines in pg_hba.conf: {reason:reason}");

    public static Message OtherSettings(IEnumerable<string> names) => Message.Of(
        "postgresql-other-settings", $"it has other values than the primary for {List(names):names}: run 'mainstay sync', and reload");

    public static Message NotMirrored(IEnumerable<string> names) => Message.Of(
        "postgresql-not-mirrored",
        $"it has not taken over the primary's ALTER SYSTEM for {List(names):names}: if that lasts, check that the values suit this host");

    public static Message Reverted(IEnumerable<string> names) => Message.Of(
        "postgresql-reverted",
        $"the server did not start with the ALTER SYSTEM values of {List(names):names}, and runs with earlier ones: see its log");

    public static Message MissingLibraries(IEnumerable<string> names) => Message.Of(
        "postgresql-missing-libraries",
        $"the server would not start again, because it lacks {List(names):names}: install that, or correct shared_preload_libraries");

    public static Message OtherPort(string database, string wanted, int port) => Message.Of(
        "postgresql-other-port",
        $"the files name the port {wanted:wanted}, but the resource has {port:port}: "
        + $"correct them, or run 'mainstay resource update {database:resource} port={wanted:_}'");

    public static Message MissingSockets(IEnumerable<string> folders) => Message.Of(
        "postgresql-missing-sockets",
        $"the server runs without a socket in {List(folders):paths}: create the folder with tmpfiles.d, and restart the server");

    public static Message MissingExtensions(IEnumerable<string> names) => Message.Of(
        "postgresql-missing-extensions", $"it lacks the files of the extensions {List(names):names}: install their packages");

    public static Message OtherCollations(string own, string primary) => Message.Of(
        "postgresql-other-collations",
        $"its collations have version {own:version} and the primary's {primary:expected}, so text indexes can miss rows: "
        + $"install the same glibc and ICU");

    public static Message Unusable(IEnumerable<string> databases) => Message.Of(
        "postgresql-missing-locales", $"it lacks the locale of the databases {List(databases):names}: install that locale");

    private static Message List(IEnumerable<string> names)
    {
        var sorted = names.Distinct(StringComparer.Ordinal).Order(StringComparer.Ordinal).ToList();
        return Message.Join(ListStyle.Commas, sorted.Count > NamesMax ? [.. sorted.Take(NamesMax), "..."] : sorted);
    }
}

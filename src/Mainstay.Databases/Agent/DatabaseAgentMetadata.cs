using static Mainstay.Keeping.MetadataText;

namespace Mainstay.Databases.Agent;

/// <summary>The meta-data of the three agents.</summary>
internal static class DatabaseAgentMetadata
{
    public static string Of(DatabaseEngine engine) => Promotable(
        $"{engine}",
        $"Replicated {engine} database",
        $"""
        Runs {engine} as a primary with standbys. It fails over without losing a commit, and takes a former
        primary back. Create this resource with 'mainstay database create', which also prepares the hosts.
        """,
        Parameters(engine));

    private static IEnumerable<string> Parameters(DatabaseEngine engine)
    {
        var isPostgreSql = engine == DatabaseEngine.PostgreSQL;
        var usual = DatabasePolicy.Default;
        yield return Parameter("program", "The server's program", Required);
        yield return Parameter("data", "The folder of the data", Required);
        yield return Parameter("socket", isPostgreSql ? "The folder of the Unix socket" : "The Unix socket", Required);
        yield return Parameter("password", "The password of Mainstay's own accounts in the database", Required + Reloadable);
        yield return Parameter("config", "The server's main configuration file", isPostgreSql ? Required : "");
        yield return Parameter("user", "The user that the server runs as", usual: isPostgreSql ? "postgres" : "mysql");
        yield return Parameter("port", "The server's TCP port", usual: isPostgreSql ? 5432 : 3306);
        yield return Parameter("options", "Further words of the server's command line, with %20 for a space inside a word");
        yield return Parameter("unit", "The systemd unit that must not start the server");
        yield return Parameter("log_size", "The megabytes of log that each server keeps for absent standbys");
        yield return Parameter(
            "spare", "The folder for new copies and replaced data; the default is the data folder's name with .mainstay");
        yield return Parameter("tls_ca", "The file with the authorities against which the nodes verify each other's servers");
        string[] modes = [.. Enum.GetValues<ReplicationMode>().Select(DatabaseParameters.WordOf)];
        yield return Parameter("replication", "When a commit succeeds", Reloadable, usual.Mode, modes);
        yield return Parameter("max_lag", "The seconds of lag up to which a standby has caught up", Reloadable, usual.MaxLagSeconds);
        yield return Parameter("auto_rebuild", "Whether a standby may rewind or replace its data by itself", Reloadable, usual: true);
        yield return Parameter("hang_timeout", "The seconds after which a silent server is killed", Reloadable, usual.HangSeconds);
        yield return Parameter("check_port", "The TCP port of the HTTP check for load balancers; the default is none", Reloadable);
        if (isPostgreSql) yield break;
        yield return Parameter("binary_log", "The path of the binary log without its number");
        yield return Parameter("events", "Whether the primary runs the event scheduler", usual: false);
        if (engine == DatabaseEngine.MySQL) yield break;
        yield return Parameter("copy_port", "The TCP port on which the primary sends a copy", usual: ServerInstallation.UsualCopyPort);
    }
}

using Mainstay.Operations.Health.Rules;

namespace Mainstay.Operations.Health.Readiness.Probes;

/// <summary>Knows what the parameters of the common agents of resource-agents mean.</summary>
internal sealed class ServerAgentProbe(ServiceCheck probe, ParameterProbe parameters)
{
    public void Check(string type)
    {
        switch (type)
        {
            case "nginx":
                CheckWebServer("-c", "/etc/nginx/nginx.conf", "nginx");
                break;
            case "apache" when Directory.Exists("/etc/httpd"):
                CheckWebServer("-f", "/etc/httpd/conf/httpd.conf", "httpd");
                break;
            case "apache":
                CheckWebServer("-f", "/etc/apache2/apache2.conf", "apache2");
                break;
            case "redis":
                CheckRedis();
                break;
            case "pgsql":
                CheckPostgreSql("pgdba", parameters.Take("pgctl"));
                break;
            case "pgsqlms":
                CheckPostgreSql("system_user", Path.Join(parameters.Take("bindir"), "pg_ctl"));
                break;
            case "mysql" or "mariadb" or "galera":
                CheckMySql();
                break;
            case "anything":
                CheckAnything();
                break;
            case "podman" or "docker":
                CheckContainer(type);
                break;
            case "nfsserver":
                CheckNotEnabled("nfs-server");
                break;
        }
    }

    private void CheckNotEnabled(string unit) => new UnitProbe(probe, UnitDefinition.NameOf(unit)).CheckBoot();

    private List<string> TakeWords(string name) => UnitDefinition.Split(parameters.Take(name) ?? "");

    private void TakePort(string name)
    {
        if (ListenSetting.Parse(parameters.Take(name) ?? "").ToPort("tcp") is { } port) probe.Ports.Add(port);
    }

    /// <summary>Checks a log that the agent creates as root, and then gives to the service's user.</summary>
    private void TakeLog(string name)
    {
        if (parameters.Take(name) is { } file) new PathProbe(probe, user: null).CheckOutput(file, Need.Possible);
    }

    private void CheckWebServer(string fileOption, string usualFile, string name)
    {
        // These agents look for the program themselves if their parameter does not lead to one.
        var program = parameters.Take("httpd") is { } given && parameters.IsGiven("httpd") ? given : name;
        var file = parameters.Take("configfile") ?? usualFile;
        parameters.Programs.CheckCommand([program, fileOption, file, .. TakeWords("options")], Need.Expected);
        if (file == usualFile) CheckNotEnabled(name);
    }

    private void CheckAnything()
    {
        parameters.BecomeUser("user");
        if (parameters.Take("workdir") is { } folder) parameters.Paths.CheckFolder(folder, Need.Expected);
        parameters.Programs.CheckCommand([.. TakeWords("binfile"), .. TakeWords("cmdline_options")], Need.Expected);
    }

    private void CheckMySql()
    {
        TakeLog("log");
        parameters.BecomeUser("user");
        var file = parameters.Take("config");
        parameters.Programs.CheckCommand([.. TakeWords("binary"), $"--defaults-file={file}"], Need.Required);
        if (parameters.Take("datadir") is { } folder) parameters.Paths.CheckDataFolder(folder, Need.Expected);
        if (file is not ("/etc/my.cnf" or "/etc/mysql/my.cnf")) return;
        foreach (var unit in new[] { "mariadb", "mysqld" }) CheckNotEnabled(unit);
    }

    private void CheckPostgreSql(string userParameter, string? control)
    {
        parameters.BecomeUser(userParameter);
        TakePort("pgport");
        TakeLog("logfile");
        if (parameters.Take("pgdata") is not { } folder || control is null) return;
        var program = parameters.Programs.CheckProgram(control, Need.Required) is { } found
            ? parameters.Programs.CheckProgram(Path.Join(Path.GetDirectoryName(found), "postgres"), Need.Expected)
            : null;
        parameters.Paths.CheckDataFolder(folder, Need.Required);
        var hasData = parameters.Paths.CheckFile(Path.Join(folder, "PG_VERSION"), Need.Expected);
        var given = parameters.Take("config");
        var file = parameters.IsGiven("config") ? given! : Path.Join(folder, "postgresql.conf");

        // The agent itself writes the files of this folder, which the configuration includes.
        if (parameters.Take("tmpdir") is { } generated)
        {
            probe.Created.Add(generated);
            CheckLockOfFormerPrimary(Path.Join(generated, "PGSQL.lock"));
        }

        var server = KnownServer.PostgreSql(hasData && parameters.Paths.User is not null ? program : null, folder, file);
        new ServerProbe(parameters.Paths, server, ParameterProbe.NoVariables).Check();
        if (folder == "/var/lib/pgsql/data" || StartsAutomatically(file)) CheckNotEnabled("postgresql");
    }

    private void CheckLockOfFormerPrimary(string file)
    {
        var replicates = parameters.Take("rep_mode") is "sync" or "async";
        if (!replicates || probe.Question.MayBeActive || !File.Exists(file)) return;
        var problem = Message.Of("ready-pgsql-locked", $"{file:path} marks the data of a former primary, which has to be copied anew");
        probe.Note(ObservationKind.Path, file, Need.Required, HealthRules.Command("ls -l", file), problem);
    }

    // On Debian, the unit starts only those instances whose start.conf says so.
    private static bool StartsAutomatically(string file) =>
        PathResolver.IsWithin(file, "/etc/postgresql")
        && ProbeTools.ReadText(Path.Join(Path.GetDirectoryName(file), "start.conf")) is { } text
        && text.Split('\n').Any(line => line.Trim() == "auto");

    private void CheckContainer(string engine)
    {
        // The agent creates these folders.
        parameters.Take("mount_points");
        parameters.Take("run_opts");
        parameters.Take("run_cmd");
        parameters.Take("monitor_cmd");
        parameters.Programs.CheckProgram(engine, Need.Required);
    }

    private void CheckRedis()
    {
        parameters.BecomeUser("user");
        var file = parameters.Take("config") ?? "";
        parameters.Programs.CheckCommand([.. TakeWords("bin"), file], Need.Required);
        TakePort("port");
        if (file is "/etc/redis/redis.conf" or "/etc/redis.conf")
        {
            CheckNotEnabled(Directory.Exists("/etc/apt") ? "redis-server" : "redis");
        }

        var socket = Path.Join(parameters.Take("rundir"), parameters.Take("socket_name"));
        var client = parameters.Programs.CheckProgram(parameters.Take("client_bin") ?? "redis-cli", Need.Required);
        if (client is null || !probe.Question.Works) return;
        var answer = parameters.Paths.Run([client, "-s", socket, "info", "replication"]);
        if (!answer.Output.Contains("master_link_status:down", StringComparison.Ordinal)) return;
        var problem = Message.Of("ready-replica-detached", "the replica has no link to its primary, so its data may be old");
        var command = HealthRules.Command("redis-cli -s", socket) + " info replication";
        probe.Note(ObservationKind.Replication, "link", Need.Required, command, problem);
    }
}

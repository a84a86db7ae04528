namespace Mainstay.Operations.Health.Readiness.Probes;

/// <summary>A common server whose configuration the checks understand.</summary>
/// <param name="Name">Its name in messages.</param>
/// <param name="Files">Its main configuration files, or folders of them.</param>
internal sealed record KnownServer(string Name, IReadOnlyList<string> Files)
{
    private const string DebianApacheVariables = "/etc/apache2/envvars";

    /// <summary>The command that tests the configuration without serving; empty if the server has none.</summary>
    public IReadOnlyList<string> Test { get; init; } = [];

    /// <summary>The words with which the test accepts the configuration before it tries to write files.</summary>
    public string? Approval { get; init; }

    /// <summary>The only complaints that count, for a test that judges the settings and not the files that they name.</summary>
    public IReadOnlyList<string> SyntaxErrors { get; init; } = [];

    /// <summary>The real server, if the command is a wrapper.</summary>
    public string? Program { get; init; }

    /// <summary>The user to which that wrapper changes.</summary>
    public string? User { get; init; }

    /// <summary>Recognises a server by its command line.</summary>
    public static KnownServer? Find(string program, IReadOnlyList<string> arguments)
    {
        switch (Path.GetFileName(program))
        {
            case "nginx":
                var nginxFile = Values("-c").LastOrDefault("/etc/nginx/nginx.conf");
                return new KnownServer("nginx", [nginxFile])
                {
                    Test = [program, "-t", .. Options("-c"), .. Options("-p"), .. Options("-g")],
                    Approval = "syntax is ok",
                };
            case "haproxy":
                return new KnownServer("haproxy", [.. Values("-f")]) { Test = [program, "-c", .. Options("-f")] };
            case "httpd" or "apache2" or "apachectl" or "apache2ctl":
                return Apache(program, Values("-f").LastOrDefault(), arguments);
            case "redis-server" or "valkey-server":
                return arguments is [['/', ..] redisFile, ..] ? Redis(program, redisFile) : new KnownServer("redis", []);
            case "mysqld" or "mariadbd" or "mysqld_safe" or "mariadbd-safe":
                var usualFile = Directory.Exists("/etc/mysql") ? "/etc/mysql/my.cnf" : "/etc/my.cnf";
                return new KnownServer("mysql", [Values("--defaults-file").LastOrDefault(usualFile)]);
            case "postgres" or "postmaster" when Values("-D").LastOrDefault() is ['/', ..] folder && !Values("-c").Any():
                return PostgreSql(program, folder, Path.Join(folder, "postgresql.conf"));
            case "pg_ctlcluster" when arguments is [.., var instance, "start"] && instance.Split('-', 2) is [var version, var name]:
                return DebianPostgreSql(version, name);
            default:
                return File.ResolveLinkTarget(program, returnFinalTarget: true) is { } target ? Find(target.FullName, arguments) : null;
        }

        IEnumerable<string> Values(string option) => ValuesOf(arguments, option);
        IEnumerable<string> Options(string option) => Values(option).SelectMany(value => new[] { option, value });
    }

    /// <summary>PostgreSQL, whose option <c>-C</c> reads the whole configuration and takes no lock.</summary>
    public static KnownServer PostgreSql(string? program, string dataFolder, string file) => new("postgres", [file])
    {
        Test = program is null ? [] : [program, "-C", "port", "-D", dataFolder, "-c", $"config_file={file}"],
    };

    // Redis has no test. It reads its options after the file, and ends at the first wrong value before it does any work.
    private static KnownServer Redis(string program, string file) => new("redis", [file])
    {
        Test = [program, file, "--daemonize", "only-a-test"],
        Approval = "only-a-test",
        SyntaxErrors = ["Bad directive", "argument", "Unbalanced quotes"],
    };

    private static KnownServer DebianPostgreSql(string version, string name)
    {
        var program = $"/usr/lib/postgresql/{version}/bin/postgres";
        var folder = $"/etc/postgresql/{version}/{name}";
        return PostgreSql(program, folder, Path.Join(folder, "postgresql.conf")) with { Program = program, User = "postgres" };
    }

    private static KnownServer Apache(string program, string? file, IReadOnlyList<string> arguments)
    {
        var isDebian = File.Exists(DebianApacheVariables);
        file ??= isDebian ? "/etc/apache2/apache2.conf" : "/etc/httpd/conf/httpd.conf";
        var names = ValuesOf(arguments, "-D").Concat(arguments.Where(word => word is ['-', 'D', _, ..]).Select(word => word[2..]));
        string[] options = ["-t", "-f", file, .. names.Select(name => $"-D{name}")];
        var server = new KnownServer("apache", [file]);

        // Debian's apache2ctl would create the run directory, without which the test fails.
        var script = $". {DebianApacheVariables}; APACHE_RUN_DIR=/run exec apache2 \"$@\"";
        if (isDebian) return server with { Test = ["sh", "-c", script, "sh", .. options] };

        // On SUSE, a start script generates a part of the configuration.
        var isComplete = Path.GetFileName(program) == "httpd" && !Directory.Exists("/etc/apache2");
        return isComplete ? server with { Test = [program, .. options] } : server;
    }

    private static IEnumerable<string> ValuesOf(IReadOnlyList<string> arguments, string option)
    {
        for (var index = 0; index < arguments.Count; index++)
        {
            var word = arguments[index];
            if (word == option && index + 1 < arguments.Count) yield return arguments[index + 1];
            else if (word.StartsWith(option + "=", StringComparison.Ordinal)) yield return word[(option.Length + 1)..];
        }
    }
}

using System.Diagnostics;

namespace Mainstay.Databases.Systemd;

/// <summary>
/// One start of a server, with all that its unit would provide. What cannot be provided is logged, because a server without it is
/// better than none.
/// </summary>
internal sealed class ServerLaunch(LocalDatabase database)
{
    /// <summary>Reports that the process is in its scope, and holds it until it has its limits.</summary>
    private const string Gate = """echo; read -r go && exec "$@" >/dev/null 2>&1""";

    private static readonly string[] s_properties =
    [
        "AmbientCapabilities", "Group", "LoadState", "RuntimeDirectory", "RuntimeDirectoryMode", "SupplementaryGroups", "UMask",
    ];

    private readonly DatabaseJournal _journal = new(database);

    /// <summary>The result has the process id of the server.</summary>
    public Process Start(IEnumerable<string> arguments)
    {
        var (unit, anyScope) = ReadUnit();
        CreateFolders(unit);
        var script = Script(ServerEnvironment.Read(database, unit, _journal.Write), unit["UMask"]);
        string[] logger = DatabaseJournal.IsAvailable ? ["systemd-cat", "-t", database.LogTag] : [];
        string[] command = [.. logger, .. UserPrefix(unit), "sh", "-s", "--", database.Server.Program, .. arguments];
        var scoped = anyScope is null ? null : TryBegin(ServerScope.Prefix(database.Name, unit, anyScope), command);
        var child = scoped ?? TryBegin([], command) ?? throw new IOException("the process for the server has not started");
        if (ProcessSettings.Apply(child.Id, unit) is [_, ..] refused)
        {
            _journal.Write($"The host refuses these settings of the server's unit: {string.Join(", ", refused)}");
        }

        // The variables travel through the pipe. They may be secret, and must not reach a program that runs as root.
        using var input = child.StandardInput;
        input.Write($"\n{script}");
        return child;
    }

    /// <summary>Creates the folders of a start ahead of it.</summary>
    public void CreateFolders() => CreateFolders(ReadUnit().Unit);

    /// <summary>The script that turns a shell of the server's user into the server.</summary>
    public static string Script(IEnumerable<KeyValuePair<string, string>> variables, string mask)
    {
        string[] lines =
        [
            // Without "command", a name that the shell reserves would end it.
            .. variables.Select(pair => $"command export {pair.Key}='{pair.Value.Replace("'", @"'\''", StringComparison.Ordinal)}'"),
            mask.Length > 0 && mask.All(char.IsAsciiDigit) ? $"umask {mask}" : "",
            $"unset {ServerUser.JobVariable}",
            """exec "$@" </dev/null""",
        ];
        return string.Join('\n', lines) + '\n';
    }

    private (UnitProperties Unit, UnitProperties? AnyScope) ReadUnit()
    {
        if (!Systemctl.IsAvailable) return (UnitProperties.None, null);
        try
        {
            string[] properties =
                [.. s_properties, .. ServerScope.Properties, .. ProcessSettings.Properties, .. ServerEnvironment.Properties];
            var units = Systemctl.Show(properties, database.Server.Unit is { } name ? ["init.scope", name] : ["init.scope"]);
            return (units is [_, var unit] && unit["LoadState"] == "loaded" ? unit : UnitProperties.None, units[0]);
        }
        catch (Exception error) when (KeeperException.IsExpected(error))
        {
            _journal.Write($"The server starts without the settings of its unit, because systemd does not tell them: {error.Message}");
            return (UnitProperties.None, null);
        }
    }

    private void CreateFolders(UnitProperties unit)
    {
        foreach (var folder in unit.Words("RuntimeDirectory"))
        {
            database.User.CreateFolder(Path.Join("/run", folder.Split(':')[0]), unit["RuntimeDirectoryMode"]);
        }

        var server = database.Server;
        var sockets = server.Engine == DatabaseEngine.PostgreSQL ? server.Socket : Path.GetDirectoryName(server.Socket)!;
        database.User.CreateFolder(sockets, "755");
    }

    private string[] UserPrefix(UnitProperties unit)
    {
        var capabilities = unit.Words("AmbientCapabilities").ConvertAll(name => name.Replace("cap_", "+", StringComparison.Ordinal));
        try
        {
            var prefix = database.User.PrefixWith(unit["Group"], unit.Words("SupplementaryGroups"), capabilities);

            // A host may deny a capability, and setpriv would then not start the server.
            if (capabilities.Count > 0) KeeperTool.Run(KeeperTool.Prepare([.. prefix, "true"]));
            return prefix;
        }
        catch (Exception error) when (KeeperException.IsExpected(error))
        {
            _journal.Write($"The server starts without the groups and capabilities of its unit: {error.Message}");
            return database.User.Prefix;
        }
    }

    /// <summary>Returns null if the process does not reach its gate. systemd refuses a new scope during a shutdown, for example.</summary>
    private Process? TryBegin(List<string> scope, string[] command)
    {
        var start = KeeperTool.Prepare(["setsid", .. scope, "sh", "-c", Gate, "sh", .. command]);
        start.Environment[ServerUser.JobVariable] = database.Name;
        start.WorkingDirectory = database.Server.DataFolder;
        var child = ProcessRunner.StartWithoutLimit(start);
        using var output = child.StandardOutput;
        using var errors = child.StandardError;
        var greeting = output.ReadLineAsync();
        if (greeting.Wait(Systemctl.Limit) && greeting.Result is not null) return child;
        using (child)
        {
            child.Kill();
            var reason = errors.ReadLineAsync();
            _journal.Write($"The server gets no scope of its own: {(reason.Wait(Systemctl.Limit) ? reason.Result : null) ?? "no answer"}");
            return null;
        }
    }
}

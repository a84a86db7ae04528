using System.Diagnostics;
using System.Text.RegularExpressions;

namespace Mainstay.Databases.Servers.PostgreSql;

/// <summary>
/// Works out the command line, which ALTER SYSTEM cannot override. Each server starts as a standby, so the line also undoes all that is
/// harmless on a plain primary, but would stop or mislead a standby.
/// </summary>
internal sealed partial class PostgreSqlStart(LocalDatabase database)
{
    /// <summary>The file in the data folder with the settings of a start that has succeeded.</summary>
    public const string Proven = "mainstay-started";

    /// <summary>This setting is on if a limit is higher than the files want.</summary>
    public const string HeldMark = "mainstay.holds_limits";

    /// <summary>This setting lists the values of ALTER SYSTEM that were replaced by those of <see cref="Proven"/>.</summary>
    public const string RevertedMark = "mainstay.reverted";

    /// <summary>This setting lists the folders for sockets that were left out.</summary>
    public const string SocketsMark = "mainstay.missing_sockets";

    private const int UsualLogMegabytes = 1024;

    /// <summary>Standbys, copies, and keepers on a full server all need senders.</summary>
    private const int SendersMin = 10;

    private const string Sockets = "unix_socket_directories";
    private const string Statistics = "stats_temp_directory";

    private static readonly TimeSpan s_aheadLimit = TimeSpan.FromSeconds(15);

    private readonly PostgreSqlFiles _files = new(database);
    private Reading? _ahead;

    /// <summary>The stored limits at a start that has not succeeded yet, and that has used the values of ALTER SYSTEM.</summary>
    private Dictionary<string, int>? _attempt;

    [GeneratedRegex(@"^\s*(?<name>\w+)", RegexOptions.Multiline)]
    private static partial Regex SettingName { get; }

    /// <summary>The limits that a primary would run with.</summary>
    public static Dictionary<string, int> WantedLimits(Dictionary<string, string> configured) =>
        PostgreSqlFiles.LimitNames.Where(configured.ContainsKey).ToDictionary(
            name => name,
            name => Math.Max(int.Parse(configured[name]), name == "max_wal_senders" ? SendersMin : 0),
            StringComparer.Ordinal);

    /// <summary>The start has succeeded, or was broken off.</summary>
    public void EndAttempt() => _attempt = null;

    /// <summary>The settings that <see cref="AsStandby"/> and <see cref="AsPrimary"/> need.</summary>
    public Dictionary<string, string> ReadConfigured() =>
        Interlocked.Exchange(ref _ahead, null) is { } ahead && Stopwatch.GetElapsedTime(ahead.Time) < s_aheadLimit ? ahead.Values : Read();

    /// <summary>Reads the settings for a start that is about to come. Another thread may call this.</summary>
    public void ReadAhead() => Volatile.Write(ref _ahead, new Reading(Read(), Stopwatch.GetTimestamp()));

    public List<string> AsStandby(Dictionary<string, string> configured)
    {
        var stored = _files.StoredLimits();
        var wanted = WantedLimits(configured);
        var held = stored.Where(limit => limit.Value > wanted.GetValueOrDefault(limit.Key)).ToList();

        // Version 13 ends when it replays a higher limit. That failure says nothing about the other settings.
        var reverted = _attempt is not null && stored.All(_attempt.Contains) ? Reverted() : [];
        _attempt = reverted.Count == 0 ? stored : null;
        return Arguments(
        [
            .. Repairs(configured), .. reverted, .. held.Select(limit => $"{limit.Key}={limit.Value}"),
            .. held.Count > 0 ? [$"{HeldMark}=on"] : Array.Empty<string>(), "hot_standby=on",

            // A standby that reads the archive could take changes that the election has not seen.
            "restore_command=",
        ]);
    }

    /// <summary>
    /// The server replays its own log, and then promotes itself. It serves no reader meanwhile, so it may have lower limits than before.
    /// </summary>
    public List<string> AsPrimary(Dictionary<string, string> configured) =>
        Arguments([.. Repairs(configured), "hot_standby=off", "restore_command=false"]);

    private Dictionary<string, string> Read() => _files.Configured(
        [.. PostgreSqlFiles.LimitNames, "wal_level", "hba_file", Sockets, .. _files.Version < 15 ? [Statistics] : Array.Empty<string>()]);

    private List<string> Arguments(IEnumerable<string> variable)
    {
        var server = database.Server;
        var version = _files.Version;
        string[] settings =
        [
            .. variable,
            $"config_file={PostgreSqlSettings.FileOf(database)}", $"data_directory={server.DataFolder}", $"port={server.Port}",
            "listen_addresses=*", "wal_log_hints=on", "fsync=on", "full_page_writes=on",
            $"wal_keep_size={server.LogMegabytes ?? UsualLogMegabytes}MB", "wal_retrieve_retry_interval=500ms",
            "wal_receiver_status_interval=1s", "recovery_target_timeline=latest", "recovery_min_apply_delay=0",

            // A restore or a former life as a replica leaves these settings behind.
            "recovery_target=", "recovery_target_lsn=", "recovery_target_name=", "recovery_target_time=", "recovery_target_xid=",
            "recovery_end_command=", "archive_cleanup_command=",
            .. version < 16 ? ["promote_trigger_file="] : Array.Empty<string>(),
            .. version < FailoverSlots.FirstVersion ? ["primary_slot_name="] : Array.Empty<string>(),
        ];

        // The options may raise synchronous_commit to remote_apply.
        return ["-D", server.DataFolder, "--synchronous_commit=on", .. server.Options ?? [], .. settings.Select(setting => $"--{setting}")];
    }

    private IEnumerable<string> Repairs(Dictionary<string, string> configured)
    {
        var server = database.Server;
        if (configured.Count == 0) yield break;
        if (configured.GetValueOrDefault("wal_level") == "minimal") yield return "wal_level=replica";
        if (int.Parse(configured.GetValueOrDefault("max_wal_senders", "0")) < SendersMin) yield return $"max_wal_senders={SendersMin}";
        if (configured.TryGetValue(Statistics, out var folder) && !TryCreate(folder, "750")) yield return $"{Statistics}=pg_stat_tmp";
        var sockets = configured.GetValueOrDefault(Sockets, "")
            .Split(',', StringSplitOptions.TrimEntries | StringSplitOptions.RemoveEmptyEntries).Select(entry => entry.Trim('"')).ToList();
        var missing = sockets.FindAll(socket => !TryCreate(socket, "755"));
        var hasOwn = sockets.Exists(socket => FolderFacts.RealPath(socket.TrimEnd('/')) == FolderFacts.RealPath(server.Socket));
        if (hasOwn && missing.Count == 0) yield break;
        var usable = sockets.Except(missing, StringComparer.Ordinal);
        yield return $"{Sockets}={string.Join(',', (hasOwn ? usable : usable.Prepend(server.Socket)).Select(socket => $"\"{socket}\""))}";
        yield return $"{SocketsMark}={string.Join(',', missing)}";
    }

    /// <summary>A superuser of the database can name any path, so root creates only the folders of the server's unit.</summary>
    private bool TryCreate(string folder, string mode)
    {
        if (!folder.StartsWith('/') || Directory.Exists(folder)) return true;
        new Systemd.ServerLaunch(database).CreateFolders();
        return KeeperTool.Run(database.User.Script("""if mkdir -p -m "$1" "$2"; then echo made; fi""", mode, folder)).Length > 0;
    }

    /// <summary>All nodes share the values of ALTER SYSTEM, so one that a host cannot meet must not keep its server down.</summary>
    private List<string> Reverted()
    {
        var altered = SettingName.Matches(_files.Read(PostgreSqlFiles.Altered) ?? "").Select(match => match.Groups["name"].Value)
            .Except([.. PostgreSqlFiles.LimitNames, Sockets], StringComparer.OrdinalIgnoreCase)
            .ToHashSet(StringComparer.OrdinalIgnoreCase);
        var proven = new DataNote(database, Proven).ReadLines().Where(line => altered.Contains(line.Split('=')[0])).ToList();
        return proven.Count == 0 ? [] : [.. proven, $"{RevertedMark}={string.Join(',', proven.Select(line => line.Split('=')[0]))}"];
    }

    private sealed record Reading(Dictionary<string, string> Values, long Time);
}

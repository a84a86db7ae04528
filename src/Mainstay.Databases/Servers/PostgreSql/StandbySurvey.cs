namespace Mainstay.Databases.Servers.PostgreSql;

/// <summary>Compares a standby with the primary that it follows, and takes over what the log does not carry.</summary>
internal sealed class StandbySurvey(LocalDatabase database, PeerDirectory peers, ArchiveHandover archive)
{
    // Settings such as archive_command can have secrets.
    private readonly PeerSessions _sources = PostgreSqlSessions.Remote(database, peers, prefersTls: true);
    private readonly CatalogNeeds _needs = new(database);
    private (string Source, List<ServerConcern> Concerns)? _last;

    /// <summary>A primary that does not answer is about to be replaced, or has a report of its own. The last result then stays.</summary>
    public List<ServerConcern> Take(SqlSession session, string source, bool mayRepair)
    {
        var own = session.Row("SELECT current_setting('archive_mode') AS archives, current_setting('server_version_num') AS version");
        var version = (int)(own.Number("version") / 10_000);
        PrimaryFacts primary;
        try
        {
            primary = _sources.Ask(source, remote => PrimaryFacts.Read(remote, version));
        }
        catch (Exception error) when (KeeperException.IsExpected(error))
        {
            return _last?.Source == source ? _last.Value.Concerns : [];
        }

        if (mayRepair) Repair(session, primary, version, archivesAlways: own["archives"] == "always");
        List<ServerConcern> concerns =
            [.. Differences(session, primary).Select(text => new ServerConcern(ConcernKind.ServesDifferently, text))];
        if (archive.Leftover() is { } leftover) concerns.Add(new ServerConcern(ConcernKind.Archive, leftover));
        if (primary.Slots.Count > 0 && primary.Slots.Except(FailoverSlots.Ready(session), StringComparer.Ordinal).ToList() is [_, ..] slots)
        {
            concerns.Add(new ServerConcern(ConcernKind.Slot, PostgreSqlConcerns.UnsyncedSlots(slots)));
        }

        _last = (source, concerns);
        return concerns;
    }

    private void Repair(SqlSession session, PrimaryFacts primary, int version, bool archivesAlways)
    {
        var journal = new DatabaseJournal(database);
        var altered = SettingsMirror.Differences(SettingsMirror.Read(session), primary.Altered);
        if (altered.Count > 0 && SettingsMirror.TryInstall(database, session, primary.Altered))
        {
            journal.Write($"Took over the primary's ALTER SYSTEM for {string.Join(", ", altered)}");
        }

        if (primary.FirstUnarchived is { } location) archive.OnStandby(primary.Log, location, archivesAlways);
        else archive.Forget();
        foreach (var slot in FailoverSlots.DropLeftovers(session, version, primary.Slots))
        {
            journal.Write($"Dropped the replication slot {slot}, which nobody uses on this standby");
        }
    }

    private IEnumerable<Message> Differences(SqlSession session, PrimaryFacts primary)
    {
        _needs.Update(session);
        if (SettingsMirror.Differences(SettingsMirror.Read(session), primary.Altered) is [_, ..] altered)
        {
            yield return PostgreSqlConcerns.NotMirrored(altered);
        }

        if (_needs.MissingExtensions(session).FindAll(primary.Extensions.Contains) is [_, ..] extensions)
        {
            yield return PostgreSqlConcerns.MissingExtensions(extensions);
        }

        if (_needs.DatabasesWithoutLocale is [_, ..] databases) yield return PostgreSqlConcerns.Unusable(databases);
        if (primary.Profile is null || PostgreSqlProfile.Read(session) is not { } profile) yield break;
        foreach (var difference in profile.DifferencesFrom(primary.Profile, _needs.Providers)) yield return difference;
    }

    /// <summary>What a standby reads of the primary. The location is null if that has no archive.</summary>
    private sealed record PrimaryFacts(
        PostgreSqlSource Log, ulong? FirstUnarchived, string Altered, PostgreSqlProfile? Profile, HashSet<string> Extensions,
        List<string> Slots)
    {
        public static PrimaryFacts Read(SqlSession session, int version)
        {
            var log = PostgreSqlSource.Read(session);
            var archives = session.Row("SHOW archive_mode")["archive_mode"] != "off";
            return new PrimaryFacts(
                log,
                archives ? ArchiveHandover.FirstUnarchived(session, log) : null,
                SettingsMirror.Read(session),
                PostgreSqlProfile.Read(session),
                CatalogNeeds.Available(session),
                version < FailoverSlots.FirstVersion ? [] : FailoverSlots.Followed(session));
        }
    }
}

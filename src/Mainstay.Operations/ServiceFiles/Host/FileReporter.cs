using Mainstay.Operations.ServiceFiles.Learning;

namespace Mainstay.Operations.ServiceFiles.Host;

/// <summary>Says what this node has of a service's files, and which of them were edited here.</summary>
internal sealed class FileReporter(FileStore store, FileCache cache, TimeProvider clock)
{
    private const long FreeBytesMin = 1 << 20;

    // A note only serves a rollback of edits, and must not make a check slow.
    private const long NotedBytesMax = 1 << 20;

    public FileReport Look(FileQuestion question)
    {
        var units = question.List is null ? UnitReading.ReadAll(question.Subject.Units) : [];
        var snapshot = FileInventory.Take(question.List ?? Learn(question.Subject, units), cache);
        if (question.List is null) snapshot.List.Names = FindNames(snapshot, question.Subject);
        var running = units.Where(HasLastingProcess).Select(AsRunning).ToList();
        var proof = new FileProof(cache, clock, question.IsAsked);
        proof.Take(snapshot, units, running);
        var state = store.Read();
        var changes = FileChange.Between(Within(snapshot.List, state.Noted), snapshot.Entries);
        var noted = new FileScope(state.Noted?.List ?? FileList.Empty);
        var edited = changes.Where(change => noted.Covers(change.Path) && !FileEntry.AreAlike(change.Before, change.After));
        cache.Save();
        return new FileReport(snapshot, state.Synced?.Revision, state.Noted is null ? null : PathsOf(edited), PathsOf(changes))
        {
            OwnFiles = [.. question.Subject.PerNode.Concat(snapshot.List.OfHost).Where(Path.Exists)],
            DataProblems = [.. snapshot.List.LocalData().Select(place => ProblemOf(place.Path)).OfType<Message>()],
            Lacking = [.. snapshot.List.Packaged.Where(file => !Path.Exists(file.Path))
                .DistinctBy(file => file.Package, StringComparer.Ordinal)],
            Logins = LoginAccounts.Of(snapshot),
            Denied = AccessCheck.Run(snapshot),
            Bound = FindBound(snapshot, question.Subject),
            HasTest = ServerTests.Exist(units),
            Running = running,
            UnlikeNames = question.List is null ? [] : FindUnlike(question.List.Names),
            Unproven = proof.Unproven,
            Refusal = proof.Refusal,
            ReadCount = cache.ReadCount,
        };
    }

    /// <summary>Notes the agreed paths, and those that are new to the list. An edit of any other path stays visible.</summary>
    public void Note(FileAgreement agreement)
    {
        using var held = store.Lock();
        var state = store.Read();
        var snapshot = FileInventory.Take(agreement.List, cache);
        if (state.Unfinished is not null || snapshot.Fingerprint() != agreement.Fingerprint) return;
        var known = new FileScope(state.Noted?.List ?? FileList.Empty);
        var agreed = agreement.Paths.ToHashSet(StringComparer.Ordinal);
        var old = Within(snapshot.List, state.Noted);
        var changes = FileChange.Between(old, snapshot.Entries)
            .FindAll(change => agreed.Contains(change.Path) || !known.Covers(change.Path));
        var files = changes.Select(change => change.After).Where(entry => entry is { Kind: EntryKind.File, Size: <= NotedBytesMax });
        foreach (var file in files) store.Blobs.Keep(file!);
        store.Write(state with { Noted = snapshot with { Entries = FileChange.Apply(old, changes) } });
    }

    /// <summary>The entries of an earlier snapshot that a list still covers.</summary>
    public static List<FileEntry> Within(FileList list, FileSnapshot? earlier)
    {
        var scope = new FileScope(list);
        return [.. (earlier?.Entries ?? []).Where(entry => scope.Covers(entry.Path))];
    }

    private static List<string> PathsOf(IEnumerable<FileChange> changes) => [.. changes.Select(change => change.Path)];

    // A job reads its files at its next run. A wrapper has no process of its own, but an init script has no main one either.
    private static bool HasLastingProcess(UnitReading unit) => unit.IsActive
        && Path.GetExtension(unit.Name) == ".service"
        && !unit.Words("TriggeredBy").Any(trigger => Path.GetExtension(trigger) is ".timer" or ".path")
        && (unit["MainPID"] != "0" || ServiceProcesses.Of([unit]).Users.Count > 0);

    private static RunningUnit AsRunning(UnitReading unit) =>
        new(unit.Name, unit["CanReload"] == "yes", [.. unit.Programs, .. unit.EnvironmentFiles])
        {
            Invocation = unit["InvocationID"],
            Listens = ServiceProcesses.Of([unit]).Listens(),
        };

    private static Message? ProblemOf(string path) => FileSystemStatus.Find(path) switch
    {
        { IsReadOnly: true } => Message.Of("ready-read-only", $"the file system of {path:path} is read-only"),
        { FreeBytes: < FreeBytesMin } => Message.Of("ready-full", $"the file system of {path:path} is full"),
        { FreeInodes: 0 } => Message.Of("ready-no-inodes", $"the file system of {path:path} has no free inodes"),
        _ => null,
    };

    private static IEnumerable<ProcessUser> ConfiguredUsers(IEnumerable<UnitReading> units)
    {
        var directory = new SystemUserDirectory();
        return from unit in units
               where unit.Programs.Any()
               let user = directory.FindUser(unit["User"] is { Length: > 0 } name ? name : "root")
               where user is not null
               select new ProcessUser(user.Id, [.. directory.GroupsOf(user)]);
    }

    // A file server also runs as the people who are logged in.
    private static List<string> SystemUsersOf(IEnumerable<ProcessUser> users)
    {
        var directory = new SystemUserDirectory();
        var ids = users.Select(user => user.Id).Where(id => id is > 0 and < LoginAccounts.FirstId).Distinct().Order();
        return [.. ids.Select(id => directory.FindUser(id)?.Name).OfType<string>()];
    }

    private static List<ResolvedName> FindUnlike(IReadOnlyList<ResolvedName> names) => names.Count == 0
        ? []
        : HostNames.OfThisHost().Unlike(names, HostNames.OwnAddressTest(), name => HostAddresses.Resolve(name).Select(one => $"{one}"));

    private List<ResolvedName> FindNames(FileSnapshot snapshot, FileSubject subject)
    {
        var inUse = snapshot.Entries.Where(entry => !ServicePaths.IsLeftover(entry.Path));
        var names = inUse.SelectMany(entry => cache.HostsIn(entry.Path)).Distinct();
        return [.. names.Where(name => !subject.Addresses.Contains(name.Address, StringComparer.Ordinal))];
    }

    private List<BoundAddress> FindBound(FileSnapshot snapshot, FileSubject subject)
    {
        // A keeper lets its server listen on all addresses.
        if (subject.Database is not null) return [];
        var inUse = snapshot.Entries.Where(entry => !ServicePaths.IsLeftover(entry.Path));
        var named = inUse.SelectMany(entry => cache.AddressesIn(entry.Path), (entry, address) => new BoundAddress(entry.Path, address));
        var own = HostAddresses.Own().Select(address => $"{address}").Except(subject.Addresses, StringComparer.Ordinal).ToList();
        return [.. named.Where(bound => own.Contains(bound.Address)).DistinctBy(bound => bound.Path, StringComparer.Ordinal)];
    }

    private FileList Learn(FileSubject subject, List<UnitReading> units)
    {
        HashSet<string> excluded = [with(StringComparer.Ordinal), .. LinkResolver.SharedMounts(), .. subject.Mounts];
        var resolver = new LinkResolver(excluded);
        excluded.UnionWith([.. subject.Mounts.Concat(subject.PerNode).Select(resolver.ResolveFolderOf)]);
        if (subject.Database is { } server) return new DatabaseSettings(excluded, server.Data).Learn(server.Settings, subject.Added);
        var processes = ServiceProcesses.Of(units);
        var packages = new PackageIndex(cache);
        var clues = new FirstClues(units, processes, packages, cache);
        var added = subject.Added.Select(path => new PathClue(path, RootSource.Added, ClueKind.Setting));

        // Many servers start as root, and keep no process with its rights.
        var hasJobs = units.Exists(unit => unit.Programs.Any() && unit["TriggeredBy"].Length > 0);
        var configured = ConfiguredUsers(units).Where(user => user.Id != 0 || hasJobs || processes.Users.Count == 0);
        List<ProcessUser> users = [.. processes.Users, .. configured];
        var list = new FileLearner(excluded, users, clues.Family, packages, cache).Learn([.. added, .. clues.All()]);

        // systemd makes such a folder at the start.
        var logs = units.SelectMany(unit => unit.Words("LogsDirectory")).Select(folder => $"/var/log/{folder}").ToList();
        list.OfHost = [.. list.OfHost.Where(path => !ServicePaths.IsWithinAny(path, logs))];
        return list with { Users = units.Exists(unit => unit["DynamicUser"] == "yes") ? [] : SystemUsersOf(users) };
    }
}

using Mainstay.Operations.ServiceFiles.Learning;

namespace Mainstay.Operations.ServiceFiles.Host;

/// <summary>Finds the files that have changed since a service has started, and lets its server test them.</summary>
/// <param name="cache">Keeps the <see cref="ProvenFiles"/>.</param>
/// <param name="clock">The host's clock.</param>
/// <param name="isAsked">Whether an administrator's command waits for the result. Otherwise a regular check does.</param>
internal sealed class FileProof(FileCache cache, TimeProvider clock, bool isAsked)
{
    // One call of a regular check covers all services of a node.
    private static readonly TimeSpan s_checkLimit = TimeSpan.FromSeconds(8);

    public List<string> Unproven { get; private set; } = [];

    /// <summary>Why the test refuses those files, or null.</summary>
    public Message? Refusal { get; private set; }

    /// <summary>A test can run as root, so a regular check must not give it what another user has written.</summary>
    public static bool IsOnlyRoots(FileEntry file) => file.Rights.Owner == "root" && file.Rights.Attributes is null
        && (file.Kind == EntryKind.Link || (file.Rights.Mode & (UnixFileMode.GroupWrite | UnixFileMode.OtherWrite)) == 0);

    /// <param name="snapshot">The service's files.</param>
    /// <param name="units">Its units.</param>
    /// <param name="running">Those that have a lasting process.</param>
    public void Take(FileSnapshot snapshot, List<UnitReading> units, List<RunningUnit> running)
    {
        if (running.Count == 0) return;
        var files = ProvenFiles.ReadAtStart(snapshot, running);
        var run = string.Join(' ', running.Select(unit => unit.Invocation));
        var age = units.Where(unit => running.Exists(same => same.Name == unit.Name)).Max(unit => unit.ActiveFor(clock));
        var earlier = cache.Run?.Run == run ? cache.Run : new ProvenFiles(run, new Dictionary<string, string>(StringComparer.Ordinal));
        var record = earlier.With(files, started: clock.GetUtcNow() - age, path => FileStatus.FindLink(path)?.Changed);
        cache.Run = record;
        Unproven = record.Unproven(files, Path.Exists);
        if (Unproven.Count == 0 || !ServerTests.Exist(units)) return;
        var fingerprint = snapshot.Fingerprint();
        if (!isAsked && record.Failure?.Fingerprint == fingerprint)
        {
            if (record.Failure.IsRefusal) Refusal = Message.Of("files-test-failed", "the server's own test has refused the configuration");
            return;
        }

        var changed = Unproven.ToHashSet(StringComparer.Ordinal);
        if (isAsked || files.Where(file => changed.Contains(file.Path)).All(IsOnlyRoots)) Test(units, files, record, fingerprint);
    }

    private void Test(List<UnitReading> units, List<FileEntry> files, ProvenFiles record, string fingerprint)
    {
        try
        {
            ServerTests.Run(units, isAsked ? null : s_checkLimit);
            cache.Run = record.Proving(files);
            Unproven = [];
        }
        catch (HostException failure)
        {
            Refusal = failure.Detail.Code == "program-timed-out" ? null : failure.Detail;
            cache.Run = record with { Failure = new FailedTest(fingerprint, IsRefusal: Refusal is not null) };
        }
    }
}

namespace Mainstay.Operations.Health.Inspection;

/// <summary>A folder that the daemons or the agents write to.</summary>
/// <param name="Path">The folder.</param>
/// <param name="IsVolatile">Whether it holds only small files that need not survive a reboot.</param>
/// <param name="Status">Its file system; null if that has not answered in time.</param>
public sealed record FolderState(string Path, bool IsVolatile, FileSystemStatus? Status);

/// <summary>Inspects the file systems of this host.</summary>
internal static class FolderInspector
{
    private static readonly TimeSpan s_limit = TimeSpan.FromSeconds(10);

    public static List<FolderState> Inspect(HostPaths paths)
    {
        List<string> lasting = [paths.StateDir, paths.BesideConf(""), paths.AgentDir];
        List<string> passing = [paths.RunDir];
        if (paths.AreUsual)
        {
            lasting.Add("/var/log");
            passing.AddRange(["/run", "/tmp", "/dev/shm"]);
        }

        // A dead disk blocks the thread that asks for it, so each folder gets its own.
        var folders = lasting.Union(passing, StringComparer.Ordinal).ToList();
        var readings = folders.ConvertAll(folder => Task.Factory.StartNew(
            () => FileSystemStatus.Find(folder), CancellationToken.None, TaskCreationOptions.LongRunning, TaskScheduler.Default));
        Task.WhenAll(readings).Wait(s_limit);
        return
        [
            .. folders.Zip(readings, (folder, reading) => (Folder: folder, Reading: reading))
                .Where(entry => entry.Reading is not { IsCompleted: true, Result: null })
                .Select(entry => new FolderState(
                    entry.Folder, !lasting.Contains(entry.Folder), entry.Reading.IsCompleted ? entry.Reading.Result : null)),
        ];
    }
}

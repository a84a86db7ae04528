using System.Diagnostics;
using Mainstay.Agents.Processes;
using Mainstay.Volumes.Core.Hosting;
using Mainstay.Volumes.Mounts;

namespace Mainstay.Volumes.Folders;

/// <summary>The pass that copies a folder while its service runs: <c>mainstay-volume copy VOLUME FOLDER</c>.</summary>
internal sealed class BackgroundCopy(LocalFolder folder)
{
    private static readonly TimeSpan s_reportPause = TimeSpan.FromMilliseconds(250);
    private static readonly TimeSpan s_startLimit = TimeSpan.FromSeconds(20);

    private FolderCopy _state = new() { IsRunning = true };
    private long _reported;

    private string[] Arguments => ["copy", folder.Volume.Name, folder.Name];

    /// <summary>Whether the times of change in a folder reveal each write.</summary>
    public static bool HasTrustedTimes(string real) =>
        KernelMounts.Holding(KernelMounts.Read(), real)?.Type is "ext2" or "ext3" or "ext4" or "xfs" or "btrfs" or "f2fs";

    /// <summary>What the notes and the lock say. This does not touch the volume.</summary>
    public FolderCopy Describe()
    {
        var wasHeld = ManagerLock.IsHeld(folder.LockFile);
        var state = folder.ReadState();
        state = state with { HasMovedIn = state.HasMovedIn || folder.FindBind() is not null };
        if (wasHeld || ManagerLock.IsHeld(folder.LockFile)) return state with { IsRunning = true, IsFinished = false, Failure = null };
        return !state.IsRunning ? state : state with
        {
            IsRunning = false,
            Failure = Message.Of("volume-copy-cut-off", $"the copying of {folder.Name:path} was cut off: repeat the command to go on"),
        };
    }

    /// <summary>Starts the pass in a process of its own, unless one runs.</summary>
    public FolderCopy Start()
    {
        // The keeper reports its role a moment before the agent has mounted the volume.
        Waiter.Uninterrupted.Until(TimeSpan.FromMinutes(1), () => folder.FindVolume() is not null);
        folder.RequireVolume();
        if (ManagerLock.IsHeld(folder.LockFile)) return Describe();
        File.Delete(folder.StateFile);
        const string Script = """exec setsid -f "$@" </dev/null >/dev/null 2>&1""";
        KeeperTool.Run(new ProcessStartInfo("sh", ["-c", Script, "sh", Environment.ProcessPath!, .. Arguments]) { WorkingDirectory = "/" });
        if (Waiter.Uninterrupted.Until(s_startLimit, () => File.Exists(folder.StateFile))) return Describe();
        throw new KeeperException(Message.Of(
            "volume-copy-not-started", $"the copying of {folder.Name:path} has not started: check the free memory, and the room in /run"));
    }

    /// <summary>Ends the pass without waiting. Its lock is free once it is gone.</summary>
    public void Kill()
    {
        var copiers = HostProcesses.Find(pid =>
            ProcessTable.CommandLine(pid).Skip(1).SequenceEqual(Arguments, StringComparer.Ordinal) && HostProcesses.UserOf(pid) == 0);
        foreach (var copier in copiers) ProcessTable.Signal(copier, NativeMethods.SIGKILL);
    }

    /// <summary>Runs the pass in this process, and returns its exit code.</summary>
    public int Run()
    {
        // A question about the state holds the lock for a moment.
        using var held = PatientLock.Take(folder.LockFile, TimeSpan.FromMilliseconds(500));
        if (held is null) return 0;
        folder.WriteState(_state);
        try
        {
            Copy();
        }
        catch (Exception error) when (KeeperException.IsExpected(error))
        {
            _state = _state with { Failure = KeeperException.ReasonOf(error, password: null) };
        }

        folder.WriteState(_state with { IsRunning = false });
        return _state.IsFinished ? 0 : 1;
    }

    private void Copy()
    {
        using var store = new FolderStore(folder.RequireVolume().Path);
        _state = _state with { HasMovedIn = store.HasMovedIn(folder.Name) };
        using var target = store.OpenForCopy(folder.Name);
        using var source = folder.OpenOriginal();
        FolderSurveyor? counter = null;
        Func<FolderCopy> totals = () => _state with { Files = counter!.Files, Bytes = counter.Bytes };
        counter = new FolderSurveyor(() => Report(totals)) { OnlyCounts = true };
        counter.Survey(folder.RealPath, withDigest: false);
        _state = totals();

        var begun = Stopwatch.GetTimestamp();
        TreeCopier? copier = null;
        Func<FolderCopy> progress = () => _state with
        {
            FilesDone = Math.Min(copier!.FilesDone, _state.Files),
            BytesDone = Math.Min(copier.BytesDone, _state.Bytes),
        };
        copier = new TreeCopier(source, target) { TrustsTimes = HasTrustedTimes(folder.RealPath), Stepped = () => Report(progress) };
        copier.Run(folder.Name, store.ManifestOf(folder.Name));
        var seconds = Stopwatch.GetElapsedTime(begun).TotalSeconds;
        _state = _state with { IsFinished = true, FilesDone = _state.Files, BytesDone = _state.Bytes, Seconds = seconds };
    }

    private bool Report(Func<FolderCopy> progress)
    {
        if (Stopwatch.GetElapsedTime(_reported) < s_reportPause) return true;
        _reported = Stopwatch.GetTimestamp();
        _state = progress();
        folder.WriteState(_state);
        return true;
    }
}

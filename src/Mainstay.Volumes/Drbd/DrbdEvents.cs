using System.ComponentModel;

namespace Mainstay.Volumes.Drbd;

/// <summary>Follows <c>drbdsetup events2</c>. It wakes the keeper, and counts the states that may pass between two looks.</summary>
internal sealed class DrbdEvents(string resource, Action changed)
{
    private static readonly TimeSpan s_restartPause = TimeSpan.FromSeconds(1);

    private long _diskChanges;
    private long _linkChanges;
    private volatile bool _isFollowing;

    /// <summary>How often the disk has become unusable or outdated. Without the events, each look counts as a change.</summary>
    public long ReadDiskChanges() => _isFollowing ? Interlocked.Read(ref _diskChanges) : Interlocked.Increment(ref _diskChanges);

    public long ReadLinkChanges() => _isFollowing ? Interlocked.Read(ref _linkChanges) : Interlocked.Increment(ref _linkChanges);

    public void FollowForever()
    {
        while (true)
        {
            try
            {
                if (DrbdModule.Version is not null) Follow();
            }
            catch (Exception error) when (error is Win32Exception or IOException)
            {
                // The keeper's next look meets the same error, and reports it.
            }

            if (_isFollowing) Interlocked.Increment(ref _diskChanges);
            if (_isFollowing) Interlocked.Increment(ref _linkChanges);
            _isFollowing = false;
            Waiter.Uninterrupted.Pause(s_restartPause);
        }
    }

    internal void Take(string line)
    {
        _isFollowing |= line == "exists -";
        var pairs = line.StartsWith("exists ", StringComparison.Ordinal) ? [] : DrbdStatus.PairsOf(line);
        foreach (var (key, value) in pairs)
        {
            if (key == "device disk" && value is not ("UpToDate" or "Consistent")) Interlocked.Increment(ref _diskChanges);
            if (key == "connection connection") Interlocked.Increment(ref _linkChanges);
        }

        changed();
    }

    /// <summary>The tool shares the keeper's protection from the OOM killer. If the keeper ends, it ends at the next event.</summary>
    private void Follow()
    {
        var start = KeeperTool.Prepare("drbdsetup", "events2", resource);
        using var tool = ProcessRunner.StartWithoutLimit(start, isPartOfDaemon: true);
        while (tool.StandardOutput.ReadLine() is { } line) Take(line);
    }
}

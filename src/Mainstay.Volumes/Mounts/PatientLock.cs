namespace Mainstay.Volumes.Mounts;

/// <summary>A lock file that the kernel releases when its holder ends.</summary>
internal static class PatientLock
{
    /// <summary>Takes the lock. Returns null if another process holds it for all of the time.</summary>
    public static FileStream? Take(string path, TimeSpan patience)
    {
        FileStream? held = null;
        Waiter.Uninterrupted.Until(patience, () => (held = ManagerLock.TryLock(path)) is not null);
        return held;
    }
}

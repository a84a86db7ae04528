namespace Mainstay.Volumes.Keeping;

/// <summary>
/// Rule 4: the program that DRBD calls before it writes without its peer. It only waits for the keeper's mark, so it outlasts
/// a restart of the keeper or the manager. It must not touch the volume.
/// </summary>
internal static class FenceHandler
{
    private const int PeerIsOutdated = 4;
    private const int Failure = 1;

    private static readonly TimeSpan s_poll = TimeSpan.FromMilliseconds(25);

    public static int Run(LocalVolume volume)
    {
        // A promotion by hand must not wait, because DRBD would block the keeper's commands meanwhile.
        Waiter.Uninterrupted.Until(TimeSpan.MaxValue, () => File.Exists(volume.AloneMark) || !File.Exists(volume.PrimaryMark), s_poll);
        return File.Exists(volume.AloneMark) ? PeerIsOutdated : Failure;
    }
}

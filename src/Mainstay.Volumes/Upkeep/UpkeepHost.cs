using Mainstay.Volumes.Core.Hosting;
using Mainstay.Volumes.Drbd;
using Mainstay.Volumes.Hosting;
using Mainstay.Volumes.Mounts;

namespace Mainstay.Volumes.Upkeep;

/// <summary>Serves the commands that work on an existing volume.</summary>
internal static class UpkeepHost
{
    public static VolumeHostAnswer Serve(UpkeepRequest request)
    {
        var storage = new CopyStorage(request.Volume, request.Backing);
        var inspection = new CopyInspection(request.Volume, request.Settings, storage);
        switch (request)
        {
            case MeasureCopy:
                var users = IsMounted(request.Settings) ? VolumeUse.Of(request.Settings.Mount) : null;
                return VolumeHost.Done with { Measures = storage.Measure() with { IsInspected = inspection.IsOpen, Users = users } };
            case OpenInspection:
                return new VolumeHostAnswer([], inspection.Open());
            case RemoveCopy removal:
                return new VolumeHostAnswer([], new CopyRemoval(removal, storage).Run());
            case EndInspection:
                inspection.End();
                break;
            case KeepCopy keeping:
                return VolumeHost.Done with { IsUnfinished = !storage.Keep(keeping.Path) };
            case NoteCopySize:
                NoteSize(request.Volume);
                break;
            case GrowCopy growth:
                if (storage.Bytes < growth.Bytes) NoteSize(request.Volume);
                storage.Grow(growth.Bytes);
                break;
            case GrowFileSystem growth:
                Grow(growth);
                break;
        }

        return VolumeHost.Done;
    }

    private static bool IsMounted(VolumeSettings settings) =>
        MountPoint.MountedAt(settings.Mount)?.Source == LocalVolume.DeviceOf(settings);

    /// <summary>After a crash, DRBD finds its meta-data on grown storage only through this note. A resize updates only one.</summary>
    private static void NoteSize(string volume) => new DrbdTool(new LocalVolume(volume)).NotePlaceOfMetaData();

    private static void Grow(GrowFileSystem request)
    {
        var device = LocalVolume.DeviceOf(request.Settings);
        if (!IsMounted(request.Settings))
        {
            throw new KeeperException(Message.Of(
                "volume-moved-away", $"{request.Volume:resource} is no longer mounted here: run the command again"));
        }

        // DRBD refuses this during the resync that an earlier call has begun.
        if (!HasGrown()) new DrbdTool(new LocalVolume(request.Volume)).Adm("resize");
        if (!Waiter.Uninterrupted.Until(TimeSpan.FromSeconds(30), HasGrown))
        {
            throw new KeeperException(Message.Of(
                "volume-not-grown", $"DRBD has not grown {device:device}: see the kernel's log, and run the command again"));
        }

        if (request.Settings.FileSystem == "xfs") CopyStorage.Run("xfs_growfs", "-d", request.Settings.Mount);
        else CopyStorage.Run("resize2fs", device);

        bool HasGrown() => CopyStorage.SizeOfDevice(device) >= request.Bytes;
    }
}

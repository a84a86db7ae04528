using Mainstay.Hosts.Backups;
using static Mainstay.Hosts.Calls.CallKind;
using static Mainstay.Hosts.Trust.RoutePermission;

namespace Mainstay.Hosts.Calls;

/// <summary>The calls of a backup, a restore and the return of a reinstalled host.</summary>
internal sealed class BackupCalls(LocalHost host, TimeProvider clock)
{
    private HostRestore Restore => new(host, clock);

    public CallKind[] All() =>
    [
        Reading(OwnCalls.Image, Full, request => new HostInventory(host, clock).Collect(request.Programs, request.Included)),
        Reading(OwnCalls.CheckImage, Full, Check),
        Changing(OwnCalls.RestoreClear, Full, _ => Restore.Clear()),
        Changing(OwnCalls.RestoreFiles, Full, files => Restore.WriteFiles(files.Image, files.Cib)),
        Changing(OwnCalls.RestoreRing, Full, image => Restore.Admit(image)),
        Changing(OwnCalls.RestoreBoot, Full, units => Restore.Enable(units)),
        Changing(OwnCalls.StartRing, Full, _ => host.Ring.Start()),
    ];

    private ImageGaps Check(HostImage image)
    {
        Restore.CheckLinks(image);
        return new ImageGaps { Packages = [.. Restore.MissingPackages(image)], Owners = [.. HostRestore.MissingOwners(image)] };
    }
}

using System.Text.Json.Nodes;
using Mainstay.Hosts.Backups;
using static Mainstay.Hosts.Calls.CallKind;
using static Mainstay.Hosts.Trust.RoutePermission;

namespace Mainstay.Hosts.Calls;

/// <summary>The calls of a backup, a restore and the return of a reinstalled host.</summary>
internal sealed class BackupCalls(LocalHost host, TimeProvider clock)
{
    public CallKind[] All() =>
    [
        Reading("mainstay_get_image", Full, call => Collect(call).ToJson()),
        Reading("mainstay_check_image", Full, call => Check(ImageOf(call))),
        Step("mainstay_restore_clear", (restore, _) => restore.Clear()),
        Step("mainstay_restore_files", (restore, call) => restore.WriteFiles(ImageOf(call), call["cib"])),
        Step("mainstay_restore_ring", (restore, call) => restore.Admit(ImageOf(call))),
        Step("mainstay_restore_boot", (restore, call) => restore.Enable(call.Data.TextsAt("units"))),
        Changing("mainstay_start_ring", Full, CallTable.Doing(_ => host.Ring.Start())),
    ];

    private static HostImage ImageOf(HostCall call) => HostImage.Parse(call.Required("image"));

    private CallKind Step(string name, Action<HostRestore, HostCall> step) =>
        Changing(name, Full, CallTable.Doing(call => step(new HostRestore(host, clock), call)));

    private HostImage Collect(HostCall call) =>
        new HostInventory(host, clock).Collect(call.Data.TextsAt("programs"), call.Data.TextsAt("included"));

    private JsonObject Check(HostImage image)
    {
        var restore = new HostRestore(host, clock);
        restore.CheckLinks(image);
        return new JsonObject
        {
            ["packages"] = restore.MissingPackages(image).ToJson(),
            ["owners"] = HostRestore.MissingOwners(image).ToJson(),
        };
    }
}

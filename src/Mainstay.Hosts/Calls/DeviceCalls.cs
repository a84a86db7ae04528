using System.Text.Json.Nodes;
using static Mainstay.Hosts.Calls.CallKind;
using static Mainstay.Hosts.Trust.RoutePermission;

namespace Mainstay.Hosts.Calls;

/// <summary>Calls about the quorum device and sbd (spec/pcsd-protocol.md sections 3.5 and 3.6).</summary>
internal sealed class DeviceCalls(LocalHost host)
{
    private readonly NssDatabase _client = NssDatabase.OfClient(host.Paths);
    private readonly NssDatabase _arbiter = NssDatabase.OfArbiter(host.Paths);

    public CallKind[] All() =>
    [
        Reading("qdevice_net_get_ca_certificate", Read,
            _ => Convert.ToBase64String(HostFile.Read(_arbiter.AuthorityFile)
            ?? throw new HostException(Message.Of(
                "host-is-no-arbiter",
                "it is not an arbiter yet: run 'mainstay qdevice setup model net --enable --start' there")))),

        // Who has a certificate can vote as the cluster.
        Changing("qdevice_net_sign_node_certificate", Full, call =>
            Convert.ToBase64String(_arbiter.Sign(call.Bytes("certificate_request")))),
        Changing("qdevice_net_client_init_certificate_storage", Full,
            CallTable.Doing(call => _client.CreateClient(call.Bytes("ca_certificate")))),
        Changing("qdevice_net_client_import_certificate", Full,
            CallTable.Doing(call => _client.Import(call.Bytes("certificate")))),
        Changing("qdevice_net_client_destroy", Full, CallTable.Doing(_ => HostFile.Delete(_client.Folder))),
        Changing("qdevice_client_enable", Services, call => host.Ring.IsEnabled
            ? CallTable.Doing(_ => host.Qdevice.SetEnabled(isEnabled: true), "corosync-qdevice enabled")(call)
            : "corosync is not enabled, skipping"),
        Changing("qdevice_client_start", Services, call => host.Ring.IsRunning
            ? CallTable.Doing(_ => host.Qdevice.Start(), "corosync-qdevice started")(call)
            : "corosync is not running, skipping"),
        Changing("qdevice_client_disable", Services,
            CallTable.Doing(_ => host.Qdevice.SetEnabled(isEnabled: false), "corosync-qdevice disabled")),
        Changing("qdevice_client_stop", Services,
            CallTable.Doing(_ => host.Qdevice.Stop(), "corosync-qdevice stopped")),
        Changing("sbd_enable", Services, CallTable.Doing(_ => host.Sbd.SetEnabled(isEnabled: true), "SBD enabled")),
        Changing("sbd_disable", Services, CallTable.Doing(_ => host.Sbd.SetEnabled(isEnabled: false), "SBD disabled")),
        Reading("check_sbd", Read, CheckSbd),
    ];

    private static bool Test(string what, string path) => HostProgram.Run("test", [what, path]).Code == 0;

    private JsonObject CheckSbd(HostCall call)
    {
        var devices = call["device_list"] is null ? [] : call.Json("device_list").TextsAt();
        var answer = new JsonObject
        {
            ["sbd"] = InspectionCalls.State(host.Sbd),
            ["device_list"] = new JsonArray(
                [.. devices.Select(
                    path => new JsonObject { ["path"] = path, ["exist"] = Path.Exists(path), ["block_device"] = Test("-b", path) })]),
        };

        // Opening a watchdog would arm it.
        if (call["watchdog"] is { } device)
        {
            answer["watchdog"] = new JsonObject
            {
                ["path"] = device,
                ["exist"] = Path.Exists(device),
                ["is_supported"] = Test("-c", device),
            };
        }

        return answer;
    }
}

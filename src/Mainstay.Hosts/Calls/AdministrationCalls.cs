using System.Text.Json.Nodes;
using static Mainstay.Hosts.Calls.CallKind;
using static Mainstay.Hosts.Trust.RoutePermission;

namespace Mainstay.Hosts.Calls;

/// <summary>
/// What crmsh does over ssh: commands, any files, and reports. They need the permission <c>full</c>, which is as much as root without them
/// too: who may replace the configuration may have any program run as an agent.
/// </summary>
internal sealed class AdministrationCalls(LocalHost host)
{
    public CallKind[] All() =>
    [
        Changing("mainstay_run", Full, call =>
        {
            var result = HostProgram.Run("sh", ["-c", call.Required("command")], host.Paths, limit: ProcessRunner.NoLimit);
            return new JsonObject { ["stdout"] = result.Output, ["stderr"] = result.Error, ["code"] = result.Code };
        }),
        Changing("mainstay_put_path", Full, CallTable.Doing(call => HostFile.Write(
            PathOf(call),
            call["data"] is null ? [] : call.Bytes("data"),
            ushort.TryParse(call["mode"], out var mode) && mode < 1 << 12 ? (UnixFileMode)mode : HostFile.Private)))
            with { Details = call => [call["path"]] },
        Reading("mainstay_get_path", Full, call =>
            Convert.ToBase64String(HostFile.Read(PathOf(call)) ?? throw new HostException(Message.Of(
                "host-file-absent", $"there is no {PathOf(call):file}")))),
        Reading("mainstay_get_report", Full, call => host.ToolWithoutLimit(
        [
            "report", "--local", "--from=" + call.Required("from"), "--to=" + call.Required("to"),
            .. call["secrets"] is null ? [] : new[] { "--show-secrets" }, "-",
        ]).OrFail("Collecting the report")),
    ];

    private static string PathOf(HostCall call) => call.Required("path") is ['/', ..] path && !path.Contains('\0', StringComparison.Ordinal)
        ? path
        : throw new HostException(Message.Of("host-path-relative", "the path has to be absolute"));
}

using static Mainstay.Hosts.Calls.CallKind;
using static Mainstay.Hosts.Trust.RoutePermission;

namespace Mainstay.Hosts.Calls;

/// <summary>The calls about the files of services. They reach private keys, so even reading needs all rights.</summary>
internal static class FileToolCalls
{
    private static readonly TimeSpan s_readingLimit = TimeSpan.FromSeconds(50);
    private static readonly TimeSpan s_changingLimit = TimeSpan.FromMinutes(30);

    public static CallKind[] All(LocalHost host) =>
    [
        Forwarding(OwnCalls.ServiceFiles, Full, request => Run(host, "read", request, s_readingLimit)),
        Changing(OwnCalls.ChangeServiceFiles, Full, request => Run(host, "change", request, s_changingLimit)),
    ];

    private static string Run(LocalHost host, string kind, string request, TimeSpan limit) =>
        HostProgram.Run("mainstay", ["host", "files", kind], host.Paths, input: request, limit: limit).OrFail("'mainstay host files'");
}

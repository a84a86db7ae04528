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
        Changing(OwnCalls.Run, Full, command => HostProgram.Run("sh", ["-c", command], host.Paths, limit: ProcessRunner.NoLimit)),
        Changing(OwnCalls.Database, Full, ServeDatabase),
        Changing(OwnCalls.Volume, Full, request =>
            HostProgram.Run("mainstay-volume", ["host"], host.Paths, input: request).OrFail("mainstay-volume")),
        Changing(OwnCalls.WriteFile, Full, file => HostFile.Write(Absolute(file.Path), file.Content, file.Mode))
            with { Details = call => [call["path"]] },
        Reading(OwnCalls.ReadFile, Full, path =>
            HostFile.Read(Absolute(path)) ?? throw new HostException(Message.Of("host-file-absent", $"there is no {path:file}"))),
        Forwarding(OwnCalls.ReportPart, Full, CollectReport),
    ];

    /// <summary>The program gets a session of its own. A signal of the terminal must not end it before it has started a server.</summary>
    private string ServeDatabase(string request)
    {
        const string Name = "mainstay-database";
        return HostProgram.Run("setsid", ["--wait", HostProgram.Find(Name) ?? Name, "host"], host.Paths, input: request).OrFail(Name);
    }

    private string CollectReport(ReportPartRequest request)
    {
        List<string> words = ["report", "--local", "--from=" + request.From, "--to=" + request.To];
        if (request.KeepsSecrets) words.Add("--show-secrets");
        return host.ToolWithoutLimit([.. words, "-"]).OrFail("Collecting the report");
    }

    private static string Absolute(string path) => path.StartsWith('/') && !path.Contains('\0', StringComparison.Ordinal)
        ? path
        : throw new HostException(Message.Of("host-path-relative", "the path has to be absolute"));
}

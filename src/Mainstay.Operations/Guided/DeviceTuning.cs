using Mainstay.Agents;
using Mainstay.Agents.Fencing;
using Mainstay.Operations.Fencing;
using Mainstay.Scheduler;

namespace Mainstay.Operations.Guided;

/// <summary>Gives a device, also one of an earlier run, TLS and enough time for a fencing.</summary>
/// <param name="agent">The description of the fence agent.</param>
/// <param name="given">The parameters that the administrator has given now.</param>
/// <param name="setting">The cluster and the administrator.</param>
internal sealed class DeviceTuning(AgentMetadata agent, IReadOnlyDictionary<string, string> given, InterviewSetting setting)
{
    private const int HttpsPort = 443;

    private static readonly string[] s_timedActions = ["reboot", "off"];

    private readonly FenceProfile _profile = FenceProfile.Of(agent.Name);

    /// <summary>Whether a device has shown a certificate that this host does not trust.</summary>
    public bool HasDoubtedCertificate { get; private set; }

    public void Apply(string id, Dictionary<string, string> parameters)
    {
        ChooseTransport(parameters);
        if (FenceTransport.MissingSetting(new EnabledFenceDevice(id, agent.Name, parameters)) is not null)
        {
            setting.Emit(Report.Warning("fencing-clear-text", $"{id:device} uses no TLS, so its password travels in clear text"));
        }

        CheckCertificate(parameters);
        SetTimeouts(id, parameters);
    }

    private AgentParameter? Find(string name) => agent.Parameters.FirstOrDefault(parameter => parameter.Name == name);

    private void ChooseTransport(Dictionary<string, string> parameters)
    {
        if (_profile.Url is { } name && parameters.TryGetValue(name, out var url) && !url.Contains("://", StringComparison.Ordinal))
        {
            parameters[name] = $"https://{url}";
        }

        if (Find(FenceTransport.Tls) is not { } tls) return;

        // Many releases of the agents ask only whether a switch is present, and so take ssl_insecure=0 for "yes".
        foreach (var off in FenceTransport.Switches.Where(word => !FenceTransport.IsOn(parameters.GetValueOrDefault(word))))
        {
            if (off != FenceTransport.Tls || !FenceTransport.IsOn(tls.Default)) parameters.Remove(off);
        }

        if (FenceTransport.IsOn(tls.Default)) return;
        if (given.TryGetValue(FenceTransport.Tls, out var wanted) && !FenceTransport.IsOn(wanted))
        {
            foreach (var kept in FenceTransport.Switches.Where(word => !given.ContainsKey(word))) parameters.Remove(kept);
        }
        else if (!FenceTransport.HasTlsSwitch(parameters))
        {
            parameters[FenceTransport.Tls] = "1";
        }

        var keepsPlainPort = parameters.GetValueOrDefault("ipport") == "80" && !given.ContainsKey("ipport");
        if (keepsPlainPort && FenceTransport.HasTlsSwitch(parameters)) parameters["ipport"] = $"{HttpsPort}";
    }

    private void CheckCertificate(Dictionary<string, string> parameters)
    {
        if (Find(FenceTransport.UncheckedTls) is null || parameters.ContainsKey(FenceTransport.UncheckedTls)) return;
        if (FindTlsServer(parameters) is not { } server) return;
        if (setting.Contact.DoubtCertificate(server.DnsSafeHost, server.Port) is not { } reason) return;
        HasDoubtedCertificate = true;
        setting.Emit(Report.Warning(
            "fencing-certificate-untrusted",
            $"this host does not trust the certificate of {server.Host:host}, because {reason:reason}: use the name in the certificate "
            + $"and install its authority on all nodes, or give ssl_insecure=1"));
        var question = Message.Of("fencing-ask-unchecked", $"Encrypt, but do not check the certificate of {server.Host:host}?");
        if (setting.Dialogue.Agrees(question)) parameters[FenceTransport.UncheckedTls] = "1";
    }

    private Uri? FindTlsServer(Dictionary<string, string> parameters)
    {
        var isDefault = FenceTransport.IsOn(Find(FenceTransport.Tls)?.Default);
        if ((!isDefault && !FenceTransport.HasTlsSwitch(parameters)) || !parameters.TryGetValue("ip", out var address)) return null;

        // Where TLS is optional, the meta-data has the port of plain HTTP.
        var port = parameters.GetValueOrDefault("ipport") ?? (isDefault ? Find("ipport")?.Default : null);
        var host = Uri.CheckHostName(address) == UriHostNameType.IPv6 ? $"[{address.Trim('[', ']')}]" : address;
        return Uri.TryCreate($"https://{host}:{port}", UriKind.Absolute, out var server) ? server : null;
    }

    private void SetTimeouts(string id, Dictionary<string, string> parameters)
    {
        // A reboot waits for the power twice.
        _ = ushort.TryParse(parameters.GetValueOrDefault("power_timeout") ?? Find("power_timeout")?.Default, out var powerSeconds);
        var least = TimeSpan.FromSeconds(2 * powerSeconds);
        var needed = _profile.Timeout?.Advised is { } advised && advised > least ? advised : least;
        foreach (var action in s_timedActions)
        {
            var name = $"pcmk_{action}_timeout";
            var present = FenceDevice.Parse(id, agent.Name, parameters, []).TimeoutFor(action, setting.FencingTimeout);
            if (present >= (parameters.ContainsKey(name) ? least : needed)) continue;
            if (!given.ContainsKey(name))
            {
                parameters[name] = $"{needed.TotalSeconds}s";
                continue;
            }

            setting.Emit(Report.Warning(
                "fencing-timeout-short", $"{name:name} can cut a fencing by {id:device} short: give {needed.TotalSeconds:seconds}s"));
        }
    }
}

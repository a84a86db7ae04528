using System.Text.Json.Nodes;
using Mainstay.Hosts.Trust;
using static Mainstay.Hosts.Calls.CallKind;
using static Mainstay.Hosts.Trust.RoutePermission;

namespace Mainstay.Hosts.Calls;

/// <summary>known-hosts and pcs_settings.conf, which the members keep equal (spec/pcsd-protocol.md section 3.7).</summary>
public sealed class SharedFileCalls(HostPaths paths)
{
    private static readonly string[] s_names = [KnownHosts.FileName, HostPermissions.FileName];
    private readonly KnownHosts _known = new(paths.AgentDir);

    private string Control => paths.OfAgent("cfgsync_ctl");

    /// <summary>Takes newer files from the other members, for a host that was off when they changed.</summary>
    /// <returns>Whether any member has answered.</returns>
    public bool CatchUp()
    {
        var control = HostFile.ReadJson(Control);
        if (control.IsTrueAt("thread_disabled") || control.NumberAt("thread_paused_until") > DateTimeOffset.UtcNow.ToUnixTimeSeconds())
        {
            return false;
        }

        var hasHeard = false;
        foreach (var member in Members().Where(member => member.Name != paths.Name))
        {
            try
            {
                using var client = new AgentClient(member, new HostCertificate(paths));
                var answer = client.Call(
                    HostCall.Of("get_configs", ("cluster_name", paths.ReadConf()?.ClusterName ?? "")), TimeSpan.FromSeconds(30));
                _known.Pin(member.Name, client.Fingerprint);
                foreach (var (name, file) in JsonReading.Parse(answer, "response").MembersAt("configs"))
                {
                    Take(name, file.TextAt("text"), lead: 1);
                }

                hasHeard = true;
            }
            catch (HostException)
            {
                // It is asked again in the next round; 'mainstay doctor' tells what is wrong with it.
            }
        }

        return hasHeard;
    }

    internal CallKind[] All() =>
    [
        Changing("known_hosts_change", Full, CallTable.Doing(call => _known.Change(
            [.. call.Data.MembersAt("known_hosts_add").Select(one => KnownHost.Of(one.Key, one.Value))],
            call.Data.TextsAt("known_hosts_remove")))),
        Reading("get_cluster_known_hosts", Full, _ =>
            Members().ToJson(host => host.Name, host => host.ToEntry(withFingerprint: false))),
        Reading("get_configs", Full, Get),
        Changing("set_configs", Full, call => Set(call.Json("configs"))),
        Changing("set_sync_options", Full, CallTable.Doing(SetOptions, "sync thread options updated")),
    ];

    private IEnumerable<KnownHost> Members() => (paths.ReadConf()?.NodeNames ?? []).Select(_known.Find).OfType<KnownHost>();

    private JsonObject Get(HostCall call) => paths.ReadConf()?.ClusterName switch
    {
        null => new() { ["status"] = "not_in_cluster" },
        var own when own != call["cluster_name"] => new() { ["status"] = "wrong_cluster_name" },
        var own => new()
        {
            ["status"] = "ok",
            ["cluster_name"] = own,
            ["configs"] = s_names.ToJson(
                name => name, name => new JsonObject { ["type"] = "file", ["text"] = HostFile.ReadText(paths.OfAgent(name)) }),
        },
    };

    private JsonObject Set(JsonNode? request) => paths.ReadConf() is { } conf && conf.ClusterName != request.TextAt("cluster_name")
        ? new() { ["status"] = "wrong_cluster_name" }
        : new()
        {
            ["status"] = "ok",
            ["result"] = request.MembersAt("configs").ToJson(
                file => file.Key, file => Take(file.Key, file.Value.TextAt("text"), request.IsTrueAt("force") ? null : 0)),
        };

    /// <summary>Stores a file whose version is ahead by at least <paramref name="lead"/>; without a lead, any.</summary>
    private string Take(string name, string? text, int? lead)
    {
        if (!s_names.Contains(name) || string.IsNullOrWhiteSpace(text)) return "not_supported";
        var path = paths.OfAgent(name);
        using var held = HostFile.Lock(path);
        var (offered, present) = (JsonReading.ParseRequest(text, name), HostFile.ReadJson(path));
        if (offered.NumberAt("data_version") - present.NumberAt("data_version") < lead) return "rejected";

        // A host that only this one knows, such as the next member, is not lost by catching up.
        var only = present.MembersAt("known_hosts").Where(host => lead > 0 && offered.At("known_hosts", host.Key) is null).ToList();
        foreach (var (host, entry) in only) offered.MembersAt("known_hosts")[host] = entry?.DeepClone();
        HostFile.Write(path, only.Count > 0 ? offered + "\n" : text, name == KnownHosts.FileName ? HostFile.Private : HostFile.Open);
        return "accepted";
    }

    private void SetOptions(HostCall call) => HostFile.Change(Control, new JsonObject(), control =>
    {
        if (int.TryParse(call["sync_thread_pause"], out var seconds))
        {
            control["thread_paused_until"] = DateTimeOffset.UtcNow.ToUnixTimeSeconds() + seconds;
        }

        if (call["sync_thread_resume"] is not null) control.Remove("thread_paused_until");
        if ((call["sync_thread_enable"] ?? call["sync_thread_disable"]) is not null)
        {
            control["thread_disabled"] = call["sync_thread_enable"] is null;
        }
    });
}

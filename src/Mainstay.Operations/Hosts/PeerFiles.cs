using System.Security.Cryptography;
using System.Text;
using System.Text.Json.Nodes;
using Mainstay.Hosts.Trust;

namespace Mainstay.Operations.Hosts;

/// <summary>Sending of files and tokens (spec/pcsd-protocol.md section 3.1).</summary>
public static class PeerFiles
{
    /// <summary>A key of the size that pcs makes.</summary>
    public static byte[] NewKey() => RandomNumberGenerator.GetBytes(256);

    /// <summary>Writes a file of a type on a host.</summary>
    public static string Put(this Peers peers, string host, string type, byte[] content, string? name = null)
    {
        var isText = type is "corosync_conf" or "pcs_settings_conf" or "booth_config";
        var data = isText ? Encoding.UTF8.GetString(content) : Convert.ToBase64String(content);
        var file = Json.Object(("type", type), ("data", data), ("rewrite_existing", true));
        if (name is not null) file["name"] = name;
        return Send(peers, host, "put_file", file);
    }

    /// <summary>Writes a key on a host unless the host has another one. The result says whether the host has the key now.</summary>
    public static bool TryPutNewKey(this Peers peers, string host, string type, byte[] key)
    {
        var file = Json.Object(("type", type), ("data", Convert.ToBase64String(key)));
        return Send(peers, host, "put_file", file, alsoAccepted: "conflict") != "conflict";
    }

    /// <summary>Removes a file of a type on a host.</summary>
    public static string Remove(this Peers peers, string host, string type) =>
        Send(peers, host, "remove_file", Json.Object(("type", type)));

    /// <summary>Replaces corosync.conf on a host.</summary>
    public static string PutConf(this Peers peers, string host, string text) =>
        peers.Call(host, HostCall.Of("set_corosync_conf", ("corosync_conf", text)));

    /// <summary>Gives hosts the keys and settings that this member has.</summary>
    public static void ShareFiles(this Peers peers, IReadOnlyList<string> hosts)
    {
        var paths = peers.Local.Paths;
        (string Type, string Path)[] files =
        [
            ("corosync_authkey", paths.RingKey), ("pcmk_remote_authkey", paths.RemoteKey),
            ("pcs_settings_conf", paths.OfAgent(HostPermissions.FileName)),
            ("pcs_disaster_recovery_conf", paths.OfAgent("disaster-recovery")),
        ];
        foreach (var (type, path) in files)
        {
            if (HostFile.Read(path) is { } content) Peers.All(hosts, host => peers.Put(host, type, content));
        }
    }

    /// <summary>Lets hosts reach the named ones. This host, if it is named, starts its node agent for that.</summary>
    public static void Introduce(this Peers peers, IEnumerable<string> names, IEnumerable<string> hosts)
    {
        var entries = names.Select(name => peers.IsLocal(name) ? peers.StartAgent(name) : peers.Known.Find(name));
        peers.Tell(hosts, KnownHostsChange([.. entries.OfType<KnownHost>()], []));
    }

    /// <summary>Builds the call that adds and removes known hosts.</summary>
    public static HostCall KnownHostsChange(IEnumerable<KnownHost> added, IEnumerable<string> removed)
    {
        var entries = added.ToJson(host => host.Name, host => host.ToEntry(withFingerprint: true));
        var change = Json.Object(("known_hosts_add", entries), ("known_hosts_remove", removed.ToJson()));
        return HostCall.Of("known_hosts_change", change);
    }

    /// <summary>Starts this host's agent, and tells how it is reached.</summary>
    public static KnownHost StartAgent(this Peers peers, string name)
    {
        if (!peers.Local.Agent.IsRunning)
        {
            // Another program, such as pcsd, may answer for this host.
            var answer = Peers.Try(name, own => peers.CallAgent(own, HostCall.Of("check_auth")));
            if (answer.Failure is not null) peers.Local.Agent.Start();
        }

        var address = peers.Settings.Addresses is [not ("::" or "0.0.0.0") and var bound, ..] ? bound : name;
        var entry = peers.Known.Find(name) ?? new KnownHost(name, address, peers.Settings.Port);
        entry = entry with
        {
            Token = peers.Tokens.UserOf(entry.Token) == HostPermissions.Superuser
                ? entry.Token
                : peers.Tokens.Issue(HostPermissions.Superuser),
            Fingerprint = new HostCertificate(peers.Local.Paths).Fingerprint(),
        };
        peers.Known.Change([entry]);
        return entry;
    }

    private static string Send(Peers peers, string host, string call, JsonObject file, string? alsoAccepted = null)
    {
        var result = peers.Ask(host, HostCall.Of(call, Json.Object(("file", file)))).At("files", "file");
        var code = result.TextAt("code");
        if (code is "written" or "rewritten" or "same_content" or "deleted" or "not_found") return code;
        if (code is not null && code == alsoAccepted) return code;
        throw HostReason.Of(result);
    }
}

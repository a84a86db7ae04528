using System.Text;
using System.Text.Json.Nodes;
using Mainstay.Api;
using Mainstay.Hosts.Trust;
using static Mainstay.Hosts.Calls.CallKind;
using static Mainstay.Hosts.Trust.RoutePermission;

namespace Mainstay.Hosts.Calls;

/// <summary>Calls that read and write the files of the cluster. The caller names a type, never a path.</summary>
internal sealed class FileCalls(LocalHost host, TimeProvider clock)
{
    private readonly HostPaths _paths = host.Paths;

    public CallKind[] All() =>
    [
        Reading("get_corosync_conf", Read, call => ReadConf(call)),
        Changing("set_corosync_conf", Full,
            CallTable.Doing(call => WriteConf(call.Required("corosync_conf")), "Succeeded")),
        Changing("put_file", Grant, call => EachFile(call, file => Put(file, call.Caller!.Rights)))
            with { Details = FileTypes },
        Changing("remove_file", Full, call => EachFile(call, Remove)) with { Details = FileTypes },
        Changing("set_certs", Full, CallTable.Doing(ReplaceCertificate, "success")),

        // A client asks before it trusts the connection with its token.
        Reading(CertificateSuccession.Call, Anybody, _ => new HostCertificate(_paths).Succession()),
        Changing("config_restore", Full,
            CallTable.Doing(call => ConfigurationBackup.Restore(host, call.Fields.GetValueOrDefault("tarball") ?? []), "Succeeded")),
        Reading("get_sbd_config", Read, _ =>
            HostFile.ReadText(_paths.SbdConf) ?? throw new HostException(Message.Of(
                "host-file-absent", $"there is no {_paths.SbdConf:file}"))),
        Changing("set_sbd_config", Full,
            CallTable.Doing(call => HostFile.Write(_paths.SbdConf, call.Required("config"), HostFile.Open), "SBD configuration saved.")),
        Reading("booth_get_config", Full, call => Booth((call["name"] ?? "booth") + ".conf")),
    ];

    private static IEnumerable<string?> FileTypes(HostCall call) =>
        call.Data.MembersAt().Select(file => file.Value.TextAt("type"));

    private static JsonObject EachFile(HostCall call, Func<JsonNode?, string> action)
    {
        var files = call.Data.MembersAt();
        if (files.Any(file => file.Value.TextAt("type") != "pcs_settings_conf")) call.Demand(Full);
        return new JsonObject
        {
            ["files"] = files.ToJson(
                file => file.Key, file => CallTable.Outcome(call, "unexpected", () => action(file.Value))),
        };
    }

    private (string Path, UnixFileMode Mode) Place(JsonNode? file) => file.TextAt("type") switch
    {
        "corosync_authkey" => (_paths.RingKey, HostFile.Secret),
        "pcmk_remote_authkey" => (_paths.RemoteKey, HostFile.Secret),
        "corosync_conf" => (_paths.CorosyncConf, HostFile.Open),
        "pcs_settings_conf" or "pcsd_settings" => (_paths.OfAgent(HostPermissions.FileName), HostFile.Open),
        "pcs_disaster_recovery_conf" => (_paths.OfAgent("disaster-recovery"), HostFile.Private),
        "booth_config" => (BoothFile(file.TextAt("name")), HostFile.Open),
        "booth_authfile" => (BoothFile(file.TextAt("name")), HostFile.Private),
        var type => throw new HostException(Message.Of("host-file-type-unknown", $"'{type:type}' is not a known file type")),
    };

    private void ReplaceCertificate(HostCall call) =>
        new HostCertificate(_paths).Replace(call.Required("ssl_cert"), call.Required("ssl_key"), clock.GetUtcNow());

    private string Remove(JsonNode? file) => HostFile.Delete(Place(file).Path) ? "deleted" : "not_found";

    private string BoothFile(string? name) => name is [not '.', ..] && !name.AsSpan().ContainsAny('/', '\0')
        ? _paths.InEtc("booth/" + name)
        : throw new HostException(Message.Of("host-file-name-invalid", $"'{name:name}' is not a valid file name"));

    private string Put(JsonNode? file, HostRights rights)
    {
        var (path, mode) = Place(file);
        var data = file.TextAt("data") ?? throw new HostException(Message.Of(
            "host-file-data-missing", "the data of the file is missing"));
        var content = mode == HostFile.Open ? Encoding.UTF8.GetBytes(data) : HostCall.Decode(data, "the file");
        var present = HostFile.Read(path);
        if (present?.SequenceEqual(content) == true) return "same_content";
        if (present is not null && !file.IsTrueAt("rewrite_existing")) return "conflict";
        if (path == _paths.OfAgent(HostPermissions.FileName)) HostPermissions.CheckChange(_paths, data, rights);
        if (path == _paths.CorosyncConf) WriteConf(data);
        else HostFile.Write(path, content, mode);

        // Their daemons run as that user, where there is one.
        if (file.TextAt("type") is "pcmk_remote_authkey" or "booth_authfile") HostProgram.Run("chown", ["hacluster:haclient", "--", path]);
        return present is null ? "written" : "rewritten";
    }

    private string ReadConf(HostCall call)
    {
        var text = HostFile.ReadText(_paths.CorosyncConf) ?? throw new HostException(Message.Of(
            "host-in-no-cluster", "it is not a member of any cluster"));

        // The superuser is given even a file that cannot be parsed.
        if (call.Caller == Principal.Superuser) return text;
        if (CorosyncConf.Parse(text).Sections.Exists(part => part["key"] is not null)) call.Demand(Full);
        return text;
    }

    private void WriteConf(string text)
    {
        CorosyncConf.Parse(text);
        var present = HostFile.ReadText(_paths.CorosyncConf);
        if (present == text) return;

        // The file may hold a key, and then is not for everybody.
        var mode = present is null ? HostFile.Open : File.GetUnixFileMode(_paths.CorosyncConf);
        var copy = $"{_paths.CorosyncConf}.{DateTimeOffset.UtcNow.ToUnixTimeSeconds()}";
        if (present is not null && !File.Exists(copy)) HostFile.Write(copy, present, mode);
        HostFile.Write(_paths.CorosyncConf, text, mode);

        // A new member stays within reach after its next boot.
        if (present is null && host.Agent is { IsUnit: true, IsRunning: true }) host.Agent.SetEnabled(isEnabled: true);
    }

    private JsonObject Booth(string name)
    {
        var text = HostFile.ReadText(BoothFile(name)) ?? throw new HostException(Message.Of(
            "host-file-absent", $"there is no {BoothFile(name):file}"));
        var keyName = Path.GetFileName(AgentSettings.Assignments(text).LastOrDefault(pair => pair.Key == "authfile").Value);
        var key = keyName is null ? null : HostFile.Read(BoothFile(keyName));
        return new JsonObject
        {
            ["config"] = new JsonObject { ["name"] = name, ["data"] = text },
            ["authfile"] = new JsonObject { ["name"] = keyName, ["data"] = key is null ? null : Convert.ToBase64String(key) },
        };
    }
}

using System.Text.Json.Nodes;

namespace Mainstay.Hosts.Trust;

/// <summary>How another host is reached.</summary>
/// <param name="Name">What commands call it.</param>
/// <param name="Address">Name or address to connect to.</param>
/// <param name="Port">Its agent's port.</param>
/// <param name="Token">What it knows us by; null before a login.</param>
/// <param name="Fingerprint">Its certificate; null before the first contact.</param>
public sealed record KnownHost(
    string Name, string Address, int Port = KnownHost.UsualPort, string? Token = null, string? Fingerprint = null)
{
    /// <summary>The port of pcsd.</summary>
    public const int UsualPort = 2224;

    /// <summary>Reads an entry of known-hosts.</summary>
    public static KnownHost Of(string name, JsonNode? entry)
    {
        var first = entry.ItemsAt("dest_list").FirstOrDefault();
        var port = first.NumberAt("port") is > 0 and <= ushort.MaxValue and var given ? (int)given : UsualPort;
        return new KnownHost(name, first.TextAt("addr") ?? name, port, entry.TextAt("token"), entry.TextAt("fingerprint"));
    }

    /// <summary>The entry of known-hosts.</summary>
    public JsonObject ToEntry(bool withFingerprint)
    {
        var entry = new JsonObject
        {
            ["dest_list"] = new JsonArray(new JsonObject { ["addr"] = Address, ["port"] = Port }),
            ["token"] = Token,
        };
        if (withFingerprint && Fingerprint is not null) entry["fingerprint"] = Fingerprint;
        return entry;
    }
}

/// <summary>The hosts that this one may talk to. Fingerprints have a file of their own, which no pcsd overwrites.</summary>
public sealed class KnownHosts(string folder)
{
    /// <summary>The file, in the agent's folder.</summary>
    public const string FileName = "known-hosts";

    private string Entries => Path.Combine(folder, FileName);

    private string Pins => Path.Combine(folder, "known-certificates");

    /// <summary>All of them.</summary>
    public IReadOnlyList<KnownHost> All()
    {
        var pins = HostFile.ReadJson(Pins);
        return [.. HostFile.ReadJson(Entries).MembersAt("known_hosts")
            .Select(one => KnownHost.Of(one.Key, one.Value) with { Fingerprint = pins.TextAt(one.Key) })];
    }

    /// <summary>One by its name, or null.</summary>
    public KnownHost? Find(string name) => All().FirstOrDefault(host => host.Name == name);

    /// <summary>Adds, replaces and removes hosts.</summary>
    public void Change(IReadOnlyCollection<KnownHost> added, params IReadOnlyCollection<string> removed)
    {
        foreach (var name in removed) Pin(name, null);

        // A new token without a fingerprint comes from pcs, and may be that of a host that was installed anew.
        foreach (var host in added.Where(host => host.Fingerprint is not null || Find(host.Name)?.Token != host.Token))
        {
            Pin(host.Name, host.Fingerprint);
        }

        HostFile.Change(Entries, new JsonObject { ["format_version"] = 1, ["data_version"] = 0 }, file =>
        {
            var hosts = file.MembersAt("known_hosts").DeepClone().AsObject();
            foreach (var name in removed) hosts.Remove(name);
            foreach (var host in added) hosts[host.Name] = host.ToEntry(withFingerprint: false);
            if (JsonNode.DeepEquals(hosts, file.MembersAt("known_hosts"))) return;
            file["known_hosts"] = hosts;

            // Among members the higher version wins. As a time, it is the later change that does, not the busier host's.
            file["data_version"] = Math.Max(file.NumberAt("data_version") + 1, DateTimeOffset.UtcNow.ToUnixTimeSeconds());
        });
    }

    /// <summary>Remembers or forgets a host's certificate.</summary>
    public void Pin(string name, string? fingerprint) => HostFile.Change(Pins, new JsonObject(), pins =>
    {
        if (fingerprint is null) pins.Remove(name);
        else pins[name] = fingerprint;
    });
}

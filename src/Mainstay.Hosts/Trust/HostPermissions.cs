using System.Diagnostics.CodeAnalysis;
using System.Text.Json.Nodes;

namespace Mainstay.Hosts.Trust;

/// <summary>What a caller of the node agent may do (spec/pcsd-protocol.md section 4.1).</summary>
[Flags]
[SuppressMessage("Design", "MA0062", Justification = "A right includes the lesser ones: its own bit never stands alone.")]
public enum HostRights
{
    /// <summary>Nothing but being told that the token is good.</summary>
    None = 0,

    /// <summary>Status and configuration, without secrets.</summary>
    Read = 1,

    /// <summary>Starting, stopping and reloading.</summary>
    Write = 2 | Read,

    /// <summary>Changing the permissions, short of <see cref="Full"/>.</summary>
    Grant = 4,

    /// <summary>Files, keys and tokens: as much as root.</summary>
    Full = 8 | Write | Grant,
}

/// <summary>The permissions in pcs_settings.conf.</summary>
public static class HostPermissions
{
    /// <summary>The file, in the agent's folder.</summary>
    public const string FileName = "pcs_settings.conf";

    /// <summary>The user who may do everything.</summary>
    public const string Superuser = "hacluster";

    /// <summary>The group whose members may log in.</summary>
    public const string Group = "haclient";

    /// <summary>The rights of a user.</summary>
    public static HostRights Of(HostPaths paths, string user, IReadOnlyCollection<string> groups)
    {
        if (user == Superuser) return HostRights.Full;
        if (!File.Exists(paths.OfAgent(FileName)))
        {
            return groups.Contains(Group, StringComparer.Ordinal) ? HostRights.Write | HostRights.Grant : HostRights.None;
        }

        return Entries(HostFile.ReadJson(paths.OfAgent(FileName)))
            .Where(entry => entry.Type == "user"
                ? entry.Name == user
                : entry.Type == "group" && groups.Contains(entry.Name, StringComparer.Ordinal))
            .Aggregate(HostRights.None, (sum, entry) => sum | entry.Rights);
    }

    /// <summary>Refuses new settings that give or take full access, unless the caller has it.</summary>
    public static void CheckChange(HostPaths paths, string text, HostRights rights)
    {
        var after = Holders(text.Trim().Length > 0 ? JsonReading.ParseRequest(text, FileName) : null);
        if (rights != HostRights.Full && !after.SetEquals(Holders(HostFile.ReadJson(paths.OfAgent(FileName)))))
        {
            throw new HostException(Message.Of(
                "full-access-needed",
                "Permission denied: only a user with full access can grant or revoke full access"), HostLayer.Permission);
        }

        static HashSet<(string?, string?)> Holders(JsonNode? settings) =>
            [.. Entries(settings).Where(entry => entry.Rights == HostRights.Full).Select(entry => (entry.Type, entry.Name))];
    }

    private static IEnumerable<(string? Type, string? Name, HostRights Rights)> Entries(JsonNode? settings) =>
        settings.ItemsAt("permissions", "local_cluster").Select(entry => (
            entry.TextAt("type"),
            entry.TextAt("name"),
            entry.TextsAt("allow").Aggregate(HostRights.None, (sum, word) => sum | word switch
            {
                "read" => HostRights.Read,
                "write" => HostRights.Write,
                "grant" => HostRights.Grant,
                "full" => HostRights.Full,
                _ => HostRights.None,
            })));
}

using System.Xml.Linq;

namespace Mainstay.Operations.Backups;

/// <summary>Finds the places where a host may have the agents, units and scripts that a cluster uses.</summary>
internal static class NeededPrograms
{
    private static readonly string[] s_unitFolders =
        ["/etc/systemd/system", "/usr/local/lib/systemd/system", "/usr/lib/systemd/system"];

    private static readonly string[] s_fenceFileParameters =
        ["identity_file", "passwd_script", "password_script", "snmp_priv_passwd_script"];

    /// <summary>The paths of files and folders. Most of them do not exist.</summary>
    public static IEnumerable<string> Of(XDocument cib, CorosyncConf ring)
    {
        var configuration = CibTree.Configuration(cib);
        var agents = configuration.Descendants("primitive").Concat(configuration.Descendants("template"));
        var alerts = configuration.Descendants("alert").Select(alert => alert.Text("path"));
        var credentials = configuration.Descendants("instance_attributes").Select(set => set.Parent!).Distinct()
            .SelectMany(owner => owner.Effective().Settings("instance_attributes"))
            .Where(parameter => s_fenceFileParameters.Contains(parameter.Name, StringComparer.Ordinal))
            .Select(parameter => parameter.Value?.Split(' ')[0]);
        var heuristics = (ring.Device?.Find("heuristics")?.Keys ?? []).Select(setting => setting.Value.Split(' ')[0]);
        string?[] paths = [.. agents.SelectMany(OfAgent), .. alerts, .. credentials, .. heuristics];
        return paths.OfType<string>().Where(path => path.StartsWith('/')).Distinct(StringComparer.Ordinal);
    }

    private static IEnumerable<string> OfAgent(XElement resource)
    {
        if (resource.Text("type") is not { Length: > 0 } type) return [];
        return resource.Text("class") switch
        {
            "ocf" => OfOcfAgent(resource.Text("provider"), type),
            "stonith" => [$"/usr/sbin/{type}", $"/usr/libexec/mainstay/fence/{type}"],
            "lsb" => [Path.Combine("/etc/init.d", type)],
            "systemd" => OfUnit(type),
            "service" => [Path.Combine("/etc/init.d", type), .. OfUnit(type)],
            _ => [],
        };
    }

    private static IEnumerable<string> OfOcfAgent(string? provider, string type)
    {
        yield return $"/usr/lib/ocf/resource.d/{provider}/{type}";
        if (provider is not (null or "" or "heartbeat")) yield return $"/usr/lib/ocf/lib/{provider}";
    }

    private static IEnumerable<string> OfUnit(string type)
    {
        var hasKind = Path.GetExtension(type)
            is ".service" or ".socket" or ".mount" or ".timer" or ".path" or ".target";
        var unit = hasKind ? type : type + ".service";
        var template = unit.Split('@') is [var name, _] ? $"{name}@{Path.GetExtension(unit)}" : unit;
        string[] entries = [unit, unit + ".d", template, template + ".d"];
        return s_unitFolders.SelectMany(folder => entries.Select(entry => $"{folder}/{entry}"));
    }
}

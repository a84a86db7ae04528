using System.Net;
using System.Net.NetworkInformation;
using Mainstay.Api;
using Mainstay.Hosts.Trust;

namespace Mainstay.Hosts.Calls;

/// <summary>The call that checks whether this host has what a planned service needs. It changes nothing.</summary>
public static class NeedsCall
{
    private static readonly string[] s_programFolders = ["/usr/sbin", "/usr/bin", "/usr/libexec", "/usr/local/sbin", "/usr/local/bin"];

    internal static CallKind Kind(HostPaths paths) =>
        CallKind.Reading(OwnCalls.Needs, RoutePermission.Full, request => [.. request.Needs.Select(need => Check(paths, need))]);

    /// <summary>Checks one need on this host.</summary>
    public static HostCheckResult Check(HostPaths paths, HostNeed need)
    {
        var (isMet, finding) = need.Kind switch
        {
            HostNeedKind.Path => CheckPath(need.Subject),
            HostNeedKind.Program => CheckProgram(need.Subject.Split(' ', StringSplitOptions.RemoveEmptyEntries)),
            HostNeedKind.FreeAddress => CheckAddress(need.Subject),
            HostNeedKind.NotAtBoot => CheckUnit(new HostService(paths, need.Subject)),
            _ => CheckFstab(HostFile.ReadText(paths.InEtc("fstab")) ?? "", need.Subject),
        };
        return new HostCheckResult(paths.Name, isMet, finding);
    }

    private static (bool, Message) CheckPath(string path) => Path.IsPathRooted(path) && Path.Exists(path)
        ? (true, Message.Of("need-path-exists", $"{path:path} exists."))
        : (false, Message.Of("need-path-missing", $"{path:path} does not exist: create it, or correct the path."));

    private static (bool, Message) CheckProgram(string[] names)
    {
        var candidates = names.SelectMany(name => s_programFolders.Select(folder => Path.Join(folder, Path.GetFileName(name))));
        return candidates.FirstOrDefault(File.Exists) is { } found
            ? (true, Message.Of("need-program-installed", $"{found:path} is installed."))
            : (false, Message.Of("need-program-missing", $"{Message.Join(ListStyle.Or, names):programs} is missing: install it."));
    }

    private static (bool, Message) CheckAddress(string text)
    {
        if (!IPAddress.TryParse(text, out var address))
        {
            return (false, Message.Of("need-address-invalid", $"'{text:address}' is not an IP address."));
        }

        var own = NetworkInterface.GetAllNetworkInterfaces()
            .SelectMany(device => device.GetIPProperties().UnicastAddresses, (device, entry) => (device.Name, Entry: entry))
            .ToList();
        if (own.Exists(link => link.Entry.Address.Equals(address)))
        {
            return (false, Message.Of("need-address-taken", $"This node already has {text:address}: choose a free address."));
        }

        var neighbour = own.Find(link => new IPNetwork(link.Entry.Address, link.Entry.PrefixLength).Contains(address));
        return neighbour.Name is { } name
            ? (true, Message.Of("need-address-fits", $"{text:address} lies in the network of {name:device}."))
            : (false, Message.Of("need-address-foreign", $"{text:address} lies in none of this node's networks."));
    }

    private static (bool, Message) CheckUnit(HostService unit) => unit.IsUnit && unit.IsEnabled
        ? (false, Message.Of("need-unit-enabled", $"{unit.Name:unit} starts at boot: run 'systemctl disable --now {unit.Name:_}'."))
        : (true, Message.Of("need-unit-disabled", $"{unit.Name:unit} does not start at boot."));

    private static (bool, Message) CheckFstab(string fstab, string mountPoint)
    {
        var escaped = mountPoint.TrimEnd('/').Replace(" ", @"\040", StringComparison.Ordinal);
        var isListed = fstab.Split('\n')
            .Select(line => line.Split([' ', '\t'], StringSplitOptions.RemoveEmptyEntries))
            .Any(fields => fields is [not ['#', ..], var point, ..] && point.TrimEnd('/') == escaped);
        return isListed
            ? (false, Message.Of("need-fstab-listed", $"{mountPoint:path} is in /etc/fstab: remove that line."))
            : (true, Message.Of("need-fstab-free", $"{mountPoint:path} is not in /etc/fstab."));
    }
}

using System.Xml.Linq;
using Mainstay.Hosts.Setup;
using Mainstay.Operations.Health.Readiness.Probes;
using EffectiveResource = Mainstay.Cib.EffectiveResource;
using ProtectedUnits = Mainstay.Cib.ProtectedUnits;

namespace Mainstay.Operations.Protection;

/// <summary>A service that the cluster protects already.</summary>
internal sealed class PresentService
{
    private PresentService(XDocument cib, XElement group)
    {
        Name = group.Id();
        var staged = CibTree.FindResource(cib, ServiceGroup.StageOf(Name))?.Elements("primitive").ToList() ?? [];
        Members = [.. staged.Concat(group.Elements("primitive")).Select(CibTree.Effective)];
        IsUnfinished = ServiceGroup.PinnedNode(cib, Name) is not null;
        HasStage = staged.Count > 0;
        Nodes = [.. ProtectedUnits.NodesOf(cib, Name).OfType<string>()];
        Excluded = ProtectedUnits.Split(CibTree.Effective(group).Meta(ProtectedUnits.ExcludedMeta));
    }

    public string Name { get; }

    /// <summary>The members, and before them those that an interrupted change has started beside the group.</summary>
    public List<EffectiveResource> Members { get; }

    public bool IsUnfinished { get; }

    public bool HasStage { get; }

    /// <summary>The nodes to which the service is limited. The list is empty if it may run on all.</summary>
    public List<string> Nodes { get; }

    public string[] Excluded { get; }

    public List<string> Units => [.. Members.Select(UnitOf).OfType<string>()];

    public List<string> Held => [.. Members.SelectMany(ProtectedUnits.HeldBy).Distinct(StringComparer.Ordinal)];

    public List<string> UnitsWithWatchedProcesses => [.. Members.Where(ProtectedUnits.WatchesProcesses).Select(UnitOf).OfType<string>()];

    public EffectiveResource? AddressMember => Members.Find(member => AddressChecks.AddressOf(member.Element) is not null);

    public EffectiveResource? DiskMember => Members.Find(member => member.Type == ServiceGroup.DiskAgent.Type);

    public EffectiveResource? CheckMember => Members.Find(member => AddressChecks.IsCheck(member.Element));

    public string? Ip => AddressMember?.Parameter("ip")?.Split('/')[0];

    public string? Address => AddressMember?.Parameter("cidr_netmask") is { } prefix ? $"{Ip}/{prefix}" : AddressMember?.Parameter("ip");

    /// <summary>The check, as <c>--check</c> takes it.</summary>
    public string? Check => CheckMember?.Type == ServiceGroup.CommandAgent.Type
        ? CommandCheck.Prefix + CheckMember.Parameter("command")
        : CheckMember?.Parameter("url");

    public ServiceDisk? Disk => DiskMember is { } disk
        ? new ServiceDisk(disk.Parameter("device") ?? "", disk.Parameter("directory")?.TrimEnd('/') ?? "", disk.Parameter("fstype"))
        : null;

    /// <summary>The unit of a member, or null if it is no unit.</summary>
    public static string? UnitOf(EffectiveResource member) => member.Class == "systemd" ? UnitDefinition.NameOf(member.Type!) : null;

    /// <summary>
    /// The service of a name, or else the one that has one of some units. A first protection that has not come to its units does
    /// not count.
    /// </summary>
    public static PresentService? Find(XDocument cib, string? name, IEnumerable<string> units)
    {
        var services = (CibTree.FindSection(cib, "resources")?.Elements("group") ?? [])
            .Where(group => ProtectedUnits.IsProtected(cib, group.Id()))
            .Select(group => new PresentService(cib, group))
            .Where(service => service.Units.Count > 0 || service.HasStage || service.CheckMember is not null)
            .ToList();
        if (name is not null) return services.Find(service => service.Name == name);
        return units.Select(unit => services.Find(service => service.Units.Contains(unit) || service.Held.Contains(unit)))
            .FirstOrDefault(service => service is not null);
    }

    /// <summary>Adds to a list what only an earlier one has, each behind its predecessor there.</summary>
    public static List<string> Merge(IEnumerable<string> wanted, IEnumerable<string> earlier)
    {
        var merged = wanted.ToList();
        var next = 0;
        foreach (var item in earlier)
        {
            if (!merged.Contains(item)) merged.Insert(next, item);
            next = merged.IndexOf(item) + 1;
        }

        return merged;
    }

    /// <summary>The wish with all that it leaves out, and without all that it removes. Its units must have their own names.</summary>
    public ProtectionWish Complete(ProtectionWish wish)
    {
        if (wish.Disk is { } disk && Disk is { } old && (disk with { Type = disk.Type ?? old.Type }) != old)
        {
            throw CommandFailure.Of(
                "protect-other-disk",
                $"{Name:group} has {old.Device:device} on {old.Directory:path}, and the command moves no data: "
                + $"run 'mainstay unprotect {Name:_}', move the data, and protect it again");
        }

        var keepsAddress = wish.Address is null || wish.Address == Ip;
        var address = keepsAddress && !wish.Removes(ProtectionWish.AddressWord) ? Address : wish.Address;
        var check = wish.Removes(ProtectionWish.CheckWord) ? null : CheckAt(address?.Split('/')[0]);
        return wish with
        {
            Units = [.. Merge(wish.Units, Units).Except(wish.ExcludedUnits, StringComparer.Ordinal)],
            Name = Name,
            Address = address,
            Disk = Disk ?? wish.Disk,
            Url = wish.Url ?? check,
            Without = [.. wish.Without.Union(Excluded.Except(wish.Units, StringComparer.Ordinal), StringComparer.Ordinal)],
        };
    }

    /// <summary>The check as it would be if the service had another IP address.</summary>
    public string? CheckAt(string? ip) => Check is { } check && UrlCheck.Parse(check) is not null && Ip is not null && ip is not null
        ? AddressChecks.WithHost(check, Ip, ip)
        : Check;

    /// <summary>The member that has the task of a wanted one, or null.</summary>
    public EffectiveResource? Counterpart(NewPrimitive wanted)
    {
        if (wanted.Agent == ServiceGroup.AddressAgent) return AddressMember;
        if (wanted.Agent == ServiceGroup.DiskAgent) return DiskMember;
        if (ServiceGroup.IsCheck(wanted)) return CheckMember;
        if (wanted.Agent == ServiceGroup.AnchorAgent) return Members.Find(member => ServiceGroup.IsAnchor(member.Element, Name));
        return Members.Find(member => UnitOf(member) == UnitDefinition.NameOf(wanted.Agent.Type));
    }

    /// <summary>Whether <c>protect</c> looks after a member. An administrator may have added others.</summary>
    public bool IsOwn(EffectiveResource member) =>
        member == AddressMember || member == CheckMember || UnitOf(member) is not null || ServiceGroup.IsAnchor(member.Element, Name);
}

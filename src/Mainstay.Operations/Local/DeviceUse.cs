using System.Xml.Linq;
using Mainstay.Cib;
using Mainstay.Scheduler;

namespace Mainstay.Operations.Local;

/// <summary>Which members may use which fence devices. A node cannot use a device that is banned from it.</summary>
internal sealed class DeviceUse(CibDocument cib, DateTimeOffset now)
{
    private readonly Dictionary<string, HashSet<string>> _devices = new(StringComparer.Ordinal);

    /// <summary>The members in the configuration.</summary>
    public IReadOnlyList<string> Members { get; } =
    [
        .. CibTree.Nodes(cib.Xml).Where(node => node.Text("type") != "remote")
            .Attributes("uname").Select(name => name.Value),
    ];

    /// <summary>The ids of the enabled devices that a member may use.</summary>
    public HashSet<string> DevicesOf(string member)
    {
        // The first members answer most questions, so the others are not evaluated in advance.
        if (_devices.TryGetValue(member, out var known)) return known;
        var devices = DeviceCatalog.For(cib, member, now.ToUnixTimeSeconds());
        return _devices[member] = devices.Select(device => device.Id).ToHashSet(StringComparer.Ordinal);
    }

    /// <summary>Whether a device is not banned from all members, apart from one that is lost.</summary>
    public bool HasUser(EnabledFenceDevice device, string? lost)
    {
        // A cluster that is being built gets its further members later.
        if (Members.Count < 2) return true;
        return Members.Any(member => member != lost && DevicesOf(member).Contains(device.Id));
    }
}

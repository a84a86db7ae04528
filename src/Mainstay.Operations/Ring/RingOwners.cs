using System.Net;

namespace Mainstay.Operations.Ring;

/// <summary>The owners of the addresses that the ring needs, and that therefore no resource may manage.</summary>
public static class RingOwners
{
    /// <summary>The node or arbiter that has an address; null if none has, or if this host's <c>corosync.conf</c> does not say.</summary>
    public static string? Find(OperationContext context, string address)
    {
        if (!IPAddress.TryParse(address, out var wanted) || Read(context) is not { IsExample: false } conf) return null;
        var node = conf.Nodes.FirstOrDefault(node => node.Addresses.Any(link => Has(link.Address)));
        if (node is not null) return node.NodeName;
        return conf.Device?.Find("net")?["host"] is { } arbiter && Has(arbiter) ? arbiter : null;

        bool Has(string name) => HostAddresses.Resolve(name).Contains(wanted);
    }

    private static CorosyncConf? Read(OperationContext context)
    {
        try
        {
            return CorosyncConf.Parse(File.ReadAllText(HostPaths.Of(context.Environment).CorosyncConf));
        }
        catch (Exception error) when (error is IOException or UnauthorizedAccessException or HostException)
        {
            return null;
        }
    }
}

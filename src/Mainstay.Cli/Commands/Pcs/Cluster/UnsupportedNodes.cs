using System.Xml.Linq;
using Mainstay.Cib;

namespace Mainstay.Cli.Commands.Pcs.Cluster;

/// <summary><c>cluster node add-remote</c> and <c>add-guest</c>: refused, with what to do instead.</summary>
internal static class UnsupportedNodes
{
    /// <summary><c>cluster node add-remote NODE [ADDRESS]</c>.</summary>
    public static int AddRemote(PcsSession session, IReadOnlyList<string> args) =>
        args is [var node, ..] ? Refuse(node, UnsupportedKind.RemoteNode, "") : throw new UsageFailure();

    /// <summary><c>cluster node add-guest NODE RESOURCE</c>.</summary>
    public static int AddGuest(PcsSession session, IReadOnlyList<string> args) =>
        args is [var node, var resource, ..] ? Refuse(resource, UnsupportedKind.GuestNode, node) : throw new UsageFailure();

    private static int Refuse(string resource, UnsupportedKind kind, string node) => throw new CommandFailure(
        new UnsupportedResource(resource, kind, new XElement("nvpair", new XAttribute("value", node))).Message);
}

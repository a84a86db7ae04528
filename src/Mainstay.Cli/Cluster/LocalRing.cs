using Mainstay.Ring.Client;

namespace Mainstay.Cli.Cluster;

/// <summary>The ring daemon of this host.</summary>
internal static class LocalRing
{
    /// <summary>The daemon's socket: the option, else the environment, else the default.</summary>
    public static string SocketPath(ToolContext context, string? option) =>
        option ?? context.Environment(RingClient.SocketVariable) ?? RingClient.DefaultSocketPath;
}

using System.Net.Sockets;
using System.Text;

namespace Mainstay.Operations.Quorum;

/// <summary>What a <see cref="QuorumDaemon"/> has answered.</summary>
/// <param name="IsAccepted">Whether the daemon has carried the request out.</param>
/// <param name="Text">The daemon's own text, which is meant for people.</param>
public sealed record QuorumDaemonAnswer(bool IsAccepted, string Text);

/// <summary>The control socket of this host's quorum device or arbiter. Corosync's daemons answer on it too.</summary>
/// <param name="SocketPath">The path of the socket.</param>
public sealed record QuorumDaemon(string SocketPath)
{
    private const int TimeoutMs = 30_000;

    /// <summary>Finds Mainstay's daemon, or Corosync's if only that one runs.</summary>
    /// <param name="paths">The files of this host.</param>
    /// <param name="kind"><c>qdevice</c> or <c>qnetd</c>.</param>
    public static QuorumDaemon Find(HostPaths paths, string kind)
    {
        var own = new HostService(paths, "mainstay-" + kind).SocketPath;
        var ofCorosync = $"/run/corosync-{kind}/corosync-{kind}.sock";
        var usesCorosync = paths.AreUsual && !File.Exists(own) && File.Exists(ofCorosync);
        return new QuorumDaemon(usesCorosync ? ofCorosync : own);
    }

    /// <summary>Asks for the daemon's status.</summary>
    public QuorumDaemonAnswer Status(bool isVerbose) => Ask(isVerbose ? "status verbose" : "status");

    /// <summary>Asks an arbiter for its clients: those of one cluster, or all.</summary>
    public QuorumDaemonAnswer ListClients(bool isVerbose, string? cluster)
    {
        var request = isVerbose ? "list verbose" : "list";
        if (cluster is null) return Ask(request);
        var escaped = cluster
            .Replace("\\", "\\\\", StringComparison.Ordinal)
            .Replace("\"", "\\\"", StringComparison.Ordinal);
        return Ask($"{request} cluster \"{escaped}\"");
    }

    /// <summary>Asks an arbiter for the names of the clusters that use it.</summary>
    /// <exception cref="HostException">The arbiter does not answer.</exception>
    public List<string> ListClusters()
    {
        try
        {
            if (Ask(ArbiterLink.ClustersRequest) is { IsAccepted: true } names)
            {
                return [.. names.Text.Split('\n', StringSplitOptions.RemoveEmptyEntries).Select(name => Uri.UnescapeDataString(name))];
            }

            // Corosync's arbiter and those of earlier releases have only the list for people.
            var list = ListClients(isVerbose: false, cluster: null);
            if (!list.IsAccepted) throw new IOException(list.Text.Trim());
            var lines = list.Text.Split('\n').Select(line => line.Split('"'));
            return [.. lines.Where(parts => parts is ["Cluster ", _, ..]).Select(parts => parts[1])];
        }
        catch (Exception error) when (error is SocketException or IOException)
        {
            throw new HostException(Message.Of(
                "arbiter-use-unknown",
                $"the arbiter does not say whether clusters use it ({error.Message:reason}): use --force to stop it anyway"));
        }
    }

    /// <summary>Asks the daemon to end.</summary>
    public QuorumDaemonAnswer ShutDown() => Ask("shutdown");

    private QuorumDaemonAnswer Ask(string request)
    {
        using var socket = new Socket(AddressFamily.Unix, SocketType.Stream, ProtocolType.Unspecified);
        socket.ReceiveTimeout = TimeoutMs;
        socket.Connect(new UnixDomainSocketEndPoint(SocketPath));
        socket.Send(Encoding.UTF8.GetBytes(request + "\n"));
        using var reader = new StreamReader(new NetworkStream(socket));
        var parts = reader.ReadToEnd().Split('\n', 2);
        return new QuorumDaemonAnswer(parts[0] == "OK", parts[^1]);
    }
}

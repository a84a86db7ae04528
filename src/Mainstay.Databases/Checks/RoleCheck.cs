using System.Net;
using System.Net.Sockets;
using Mainstay.Agents.Processes;

namespace Mainstay.Databases.Checks;

/// <summary>Offers the role of the server to load balancers, for as long as the resource has a port for that.</summary>
internal sealed class RoleCheck(KeeperFiles files) : IDisposable
{
    private volatile Observation? _last;
    private CheckListener? _listener;

    /// <summary>Takes the result of a cycle. Returns why the port is not open, or null.</summary>
    public Message? Update(int? port, RoleFacts facts, ProcessIdentity? server)
    {
        _last = new Observation(facts, server);
        if (_listener?.Port == port) return null;
        Dispose();
        if (port is not { } wanted) return null;
        try
        {
            _listener = new CheckListener(new IPEndPoint(Socket.OSSupportsIPv6 ? IPAddress.IPv6Any : IPAddress.Any, wanted), Answer);
            return null;
        }
        catch (SocketException error)
        {
            return Message.Of(
                "keeper-check-port",
                $"it cannot open TCP port {wanted:port} for load balancers ({error.Message:reason}): change check_port");
        }
    }

    public void Dispose()
    {
        _listener?.Dispose();
        _listener = null;
    }

    /// <summary>A demotion and a crash show at once, also while the keeper's thread is busy with them.</summary>
    private string Answer(string requestLine)
    {
        var (facts, server) = _last!;
        var hasChanged = server is not { } process || !ProcessTable.IsAlive(process) || (facts.IsPrimary && !File.Exists(files.Promoted));
        return RoleAnswer.To(requestLine, hasChanged ? new RoleFacts(facts.Time) : facts, Environment.TickCount64);
    }

    private sealed record Observation(RoleFacts Facts, ProcessIdentity? Server);
}

using System.Diagnostics;

namespace Mainstay.Databases.Servers;

/// <summary>Verifies this node's server as the other nodes would. Nobody else looks at the certificate of a standby.</summary>
/// <param name="connect">Makes a verified session with this node's own address.</param>
internal sealed class OwnCertificate(Func<SqlSession> connect)
{
    private const string RefusalCode = "database-certificate-refused";

    private static readonly TimeSpan s_pause = TimeSpan.FromMinutes(1);

    private long? _accepted;

    public static KeeperException Refusal(string name, string authorities) => new(Message.Of(
        "database-certificate-refused",
        $"the certificate of {name:address} is out of date, lacks that name, or is not from {authorities:path}"));

    /// <summary>The server may have another certificate now.</summary>
    public void Forget() => _accepted = null;

    public ServerConcern? Concern()
    {
        if (_accepted is { } time && Stopwatch.GetElapsedTime(time) < s_pause) return null;
        try
        {
            using var session = connect();
            session.Run("SELECT 1");
        }
        catch (KeeperException refusal) when (refusal.Reason.Code == RefusalCode)
        {
            return new ServerConcern(ConcernKind.ServesDifferently, Message.Of(
                "database-certificate-unfit", $"no standby could connect, because {refusal.Reason:reason}: renew it, and reload"));
        }
        catch (Exception error) when (KeeperException.IsExpected(error))
        {
            // The certificate comes before the login, which a server need not allow from its own host.
        }

        _accepted = Stopwatch.GetTimestamp();
        return null;
    }
}

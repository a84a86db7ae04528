using Mainstay.Operations.Hosts;
using Mainstay.Ring.Client;

namespace Mainstay.Operations.Ring;

/// <summary>Questions to the ring daemon of this host.</summary>
public sealed class RingQuestions(HostSession session)
{
    /// <summary>Whether a quorum device is registered at this host's ring daemon and polls in time.</summary>
    public bool HasLivingDevice()
    {
        try
        {
            var votes = Ask(ring => ring.Votes.GetAsync(ring.Identity.LocalNodeId, CancellationToken.None));
            return votes.Flags.HasFlag(RingVoteFlags.DeviceAlive);
        }
        catch (CommandFailure)
        {
            return false;
        }
    }

    /// <summary>Makes a request, and waits until the daemon has accepted it.</summary>
    public void Tell(Func<RingClient, Task> request) => Ask(async ring =>
    {
        await request(ring);
        return true;
    });

    /// <summary>Asks, and waits for the answer.</summary>
    public T Ask<T>(Func<RingClient, Task<T>> question)
    {
        try
        {
            return AskAsync().GetAwaiter().GetResult();
        }
        catch (RingException) when (session.Peers.Local.IsRemoteHost)
        {
            throw CommandFailure.Of("quorum-on-remote-host", "A remote node has no ring and no vote: run this command on a member");
        }
        catch (RingException e)
        {
            throw CommandFailure.Of(
                "quorum-status-unavailable",
                $"Unable to get quorum status: {e.Message:reason}; start the cluster on this host with 'mainstay "
                + $"cluster start'");
        }

        async Task<T> AskAsync()
        {
            var socket = session.Context.Environment(RingClient.SocketVariable) ?? RingClient.DefaultSocketPath;
            await using var ring = await RingClient.ConnectAsync(socket, session.Context.Cancellation);
            return await question(ring);
        }
    }
}

using Mainstay.Ring.Client;

namespace Mainstay.Operations;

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

    /// <summary>
    /// The members that this host reaches by none but the given links. One that has just been added gets a moment to come up.
    /// </summary>
    public List<string> ReachedOnlyBy(List<int> links)
    {
        List<string> lost = [];
        Waiting.Until(TimeSpan.FromSeconds(5), () =>
        {
            var (identity, status) = Ask(
                static async ring => (ring.Identity, await ring.Administration.GetLinksAsync(CancellationToken.None)));
            lost = [.. status.Links.Where(link => link.IsConnected && link.NodeId != identity.LocalNodeId).GroupBy(link => link.NodeId)
                .Where(node => node.All(link => links.Contains(link.Link))).Select(node => $"node {node.Key}")];
            return lost.Count == 0;
        });
        return lost;
    }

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
            var socket = session.Environment(RingClient.SocketVariable) ?? RingClient.DefaultSocketPath;
            await using var ring = await RingClient.ConnectAsync(socket, session.Cancellation);
            return await question(ring);
        }
    }
}

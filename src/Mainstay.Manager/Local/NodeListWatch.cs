using Mainstay.Manager.Core;
using Mainstay.Ring.Client;

namespace Mainstay.Manager.Local;

/// <summary>
/// Tracks the ring's node list across reloads. It opens its own connections, because a connection receives the list
/// when it is opened.
/// </summary>
internal static class NodeListWatch
{
    // With Corosync, the list is polled at this interval.
    private static readonly TimeSpan s_interval = TimeSpan.FromSeconds(10);

    /// <summary>Reports the node list whenever it changes.</summary>
    public static async Task RunAsync(
        RingSession session,
        IReadOnlyList<ListedNode> known,
        Action<IReadOnlyList<ListedNode>> changed,
        Func<IRing, Task> read,
        CancellationToken stopping)
    {
        while (true)
        {
            try
            {
                await using var watching = await session.ConnectAsync(stopping);
                var track = watching is RingClient own
                    ? await own.Map.TrackAsync("nodelist.", isPrefix: true, RingMapChangeKinds.All, stopping)
                    : null;
                await using (var fresh = await session.ConnectAsync(stopping))
                {
                    List<ListedNode> nodes = [.. fresh.Identity.Nodes.Select(node => new ListedNode(node.NodeId, node.Name, node.Votes))];
                    if (!nodes.SequenceEqual(known)) changed(known = nodes);
                    await read(fresh);
                }

                var next = track is null ? Task.Delay(s_interval, stopping) : track.Changes.WaitToReadAsync(stopping).AsTask();
                await await Task.WhenAny(next, watching.Events.ReadAllAsync(stopping).CountAsync(stopping).AsTask());
            }
            catch (Exception error) when (error is RingException or IOException)
            {
                await Task.Delay(TimeSpan.FromSeconds(1), stopping);
            }
        }
    }
}

using Mainstay.Ring.Core.Map;
using Mainstay.Ring.Core.Messages;
using Mainstay.Ring.Core.Services;
using Mainstay.Totem;

namespace Mainstay.Ring.Core;

/// <content>Requests of administrators and of the quorum device: services cmap, cfg and votequorum.</content>
public sealed partial class RingCore
{
    /// <summary>
    /// How long clients may take to answer a shutdown request if <c>cfg.shutdown_timeout</c> is not set.
    /// </summary>
    private const uint ShutdownTimeoutDefault = 5000;

    private readonly SortedSet<int> _shutdownWatchers = [];
    private ShutdownRequest? _shutdown;
    private int? _registeringClient;
    private int? _deviceClient;

    /// <summary>The configuration map: keys of the file and of the node, and what clients put there.</summary>
    public KeyMap Map => _map.Keys;

    /// <summary>All groups of the ring with their members, ascending by name.</summary>
    public IEnumerable<KeyValuePair<ReadOnlyMemory<byte>, IReadOnlyList<GroupProcess>>> Groups =>
        _groups.Groups.Select(g => new KeyValuePair<ReadOnlyMemory<byte>, IReadOnlyList<GroupProcess>>(g.Name, [.. g.Members]));

    /// <summary>All nodes that votequorum has ever heard of, ascending.</summary>
    public IEnumerable<(uint NodeId, VoteViewState State)> KnownVoters =>
        _votes.Nodes.Select(node => (node.Id, (VoteViewState)node.State));

    /// <summary>The members of a group, ascending. The list changes with the group.</summary>
    public IReadOnlyList<GroupProcess> MembersOf(ReadOnlySpan<byte> group) => _groups.Find(group)?.Members ?? [];

    /// <summary>Brings keys that count messages up to date; call it before the map is read.</summary>
    public void RefreshMap() => _map.PublishTraffic(_traffic);

    /// <summary>Whether a client tracks a key that only <see cref="RefreshMap"/> changes.</summary>
    public bool NeedsMapRefresh => Map.IsTrackedBelow("runtime.services.");

    /// <summary>
    /// Returns a node's votequorum state, or <see langword="null"/> if it is unknown. Id 0 means this node.
    /// </summary>
    public VoteNodeView? VotesOf(uint nodeId) => _options.Quorum.IsEnabled ? _votes.View(nodeId) : null;

    /// <summary>Sets expected votes on all members.</summary>
    /// <returns>Whether the value is accepted. If not, <paramref name="problem"/> gives the reason.</returns>
    public bool TrySetExpectedVotes(Instant now, uint value, RingOutbox outbox, out string problem)
    {
        var accepted = _votes.TrySetExpected(value, out problem);
        Drain(now, outbox);
        return accepted;
    }

    /// <summary>Sets the votes of one node on all members; node 0 is this one.</summary>
    public VoteResult SetVotes(Instant now, uint nodeId, uint votes, RingOutbox outbox) =>
        Drained(now, _votes.SetVotes(nodeId == 0 ? Self.Value : nodeId, votes), outbox);

    /// <summary>Cancels wait_for_all on all members (<c>quorum.cancel_wait_for_all</c>).</summary>
    public void CancelWaitForAll(Instant now, RingOutbox outbox)
    {
        _votes.CancelWaitForAll();
        Drain(now, outbox);
    }

    /// <summary>Lets the expected votes leave out those of the quorum device, or ends that (<c>runtime.waive_quorum_device</c>).</summary>
    public void WaiveDevice(Instant now, bool isWaived, RingOutbox outbox)
    {
        _votes.WaiveDevice(isWaived);
        Drain(now, outbox);
    }

    /// <summary>
    /// Registers a quorum device. If the request is accepted, <see cref="RingOutputKind.DeviceRegistered"/> reports the
    /// outcome later. If the device is already registered here, no output follows and <paramref name="isPending"/> is
    /// false.
    /// </summary>
    public VoteResult RegisterDevice(Instant now, int client, string name, RingOutbox outbox, out bool isPending)
    {
        var wasRegistered = _votes.View(0)?.Flags.HasFlag(VoteViewFlags.DeviceRegistered) ?? false;
        var result = _votes.Register(name);
        isPending = result == VoteResult.Accepted && !wasRegistered;
        if (isPending) _registeringClient = client;
        else if (result == VoteResult.Accepted) _deviceClient = client;
        return Drained(now, result, outbox);
    }

    /// <summary>Unregisters the quorum device.</summary>
    public VoteResult UnregisterDevice(Instant now, string name, RingOutbox outbox) => Drained(now, _votes.Unregister(name), outbox);

    /// <summary>Renames the quorum device.</summary>
    public VoteResult RenameDevice(Instant now, string oldName, string newName, RingOutbox outbox) =>
        Drained(now, _votes.Rename(oldName, newName), outbox);

    /// <summary>
    /// Handles a poll, by which the quorum device reports that it is alive and whether it votes for this node.
    /// </summary>
    /// <param name="now">The time.</param>
    /// <param name="name">Name of the device.</param>
    /// <param name="castsVote">Whether it votes for this node.</param>
    /// <param name="ring">The ring that the device decided on, as last reported to it.</param>
    /// <param name="outbox">Receives outputs.</param>
    public VoteResult PollDevice(Instant now, string name, bool castsVote, RingId ring, RingOutbox outbox) =>
        Drained(now, _votes.Poll(name, castsVote, ring == _totem.InstalledRing), outbox);

    /// <summary>Whether the device's vote alone makes a node quorate.</summary>
    public VoteResult SetDeviceMasterWins(Instant now, string name, bool allows, RingOutbox outbox) =>
        Drained(now, _votes.SetMasterWins(name, allows), outbox);

    /// <summary>Asks all nodes to read their configuration files again.</summary>
    public void RequestReload(Instant now, RingOutbox outbox)
    {
        var buffer = new byte[CfgFunction.ReloadSize];
        CfgFunction.WriteReload(buffer, Self.Value);
        _requests.Enqueue(buffer);
        Drain(now, outbox);
    }

    /// <summary>Forms a new ring, as after a token loss (<c>runtime.force_gather</c>).</summary>
    public void ForceGather(Instant now, RingOutbox outbox)
    {
        _totem.ForceGather(now, outbox.Network);
        Drain(now, outbox);
    }

    /// <summary>Terminates the daemon of a member, which may be this node.</summary>
    /// <returns>Whether the node is a member.</returns>
    public bool TryKill(Instant now, uint nodeId, string reason, RingOutbox outbox)
    {
        if (!_totem.Membership.Contains(new NodeId(nodeId))) return false;
        var buffer = new byte[CfgKillNode.Size];
        new CfgKillNode(nodeId, reason).Write(buffer);
        _requests.Enqueue(buffer);
        Drain(now, outbox);
        return true;
    }

    /// <summary>
    /// A client wants to be asked before this node goes down by request. It is also asked about a request that is under
    /// way.
    /// </summary>
    public void WatchShutdown(int client, RingOutbox outbox)
    {
        if (!_shutdownWatchers.Add(client) || _shutdown is not { } request) return;
        request.Ask(client);
        outbox.Add(
            new RingOutput { Kind = RingOutputKind.ShutdownAsked, Client = client, Number = (uint)request.Kind });
    }

    /// <summary>Unsubscribes a client from shutdown requests. This counts as consent to a pending request.</summary>
    public void StopWatchingShutdown(Instant now, int client, RingOutbox outbox)
    {
        _shutdownWatchers.Remove(client);
        AnswerShutdown(now, client, agrees: true, outbox);
    }

    /// <summary>
    /// Requests a shutdown of this node. Watchers receive <see cref="RingOutputKind.ShutdownAsked"/>, and the requester
    /// receives <see cref="RingOutputKind.ShutdownDecided"/>.
    /// </summary>
    /// <returns>Whether the request is taken; only one can be under way.</returns>
    public bool RequestShutdown(Instant now, int client, ShutdownKind kind, RingOutbox outbox)
    {
        if (_shutdown is not null) return false;
        List<int> watchers = [.. _shutdownWatchers.Where(watcher => watcher != client)];
        foreach (var watcher in watchers)
        {
            outbox.Add(new RingOutput { Kind = RingOutputKind.ShutdownAsked, Client = watcher, Number = (uint)kind });
        }

        IEnumerable<int> asked = kind == ShutdownKind.Immediate ? [] : watchers;
        _shutdown = new ShutdownRequest(client, kind, asked, now + TimeSpan.FromMilliseconds(ShutdownTimeout()));
        DecideShutdown(now, outbox);
        return true;
    }

    /// <summary>Records a watcher's answer. An unexpected answer is ignored.</summary>
    public void AnswerShutdown(Instant now, int client, bool agrees, RingOutbox outbox)
    {
        _shutdown?.Answer(client, agrees);
        DecideShutdown(now, outbox);
    }

    private uint ShutdownTimeout() =>
        Map.TryGet("cfg.shutdown_timeout", out var value) && value.Type == Configuration.CmapValueType.UInt32 && value.Number > 0
            ? (uint)value.Number
            : ShutdownTimeoutDefault;

    private void ForgetAdministrator(Instant now, int client, RingOutbox outbox)
    {
        Map.Forget(client);
        _shutdownWatchers.Remove(client);
        if (_registeringClient == client) _registeringClient = null;
        if (_deviceClient == client) _deviceClient = null;
        if (_shutdown is null) return;
        _shutdown.Forget(client);
        DecideShutdown(now, outbox);
    }

    private void DecideShutdown(Instant now, RingOutbox outbox)
    {
        if (_shutdown is not { Outcome: not ShutdownOutcome.Pending } decided) return;
        _shutdown = null;
        if (decided.Requester >= 0)
        {
            outbox.Add(new RingOutput
            {
                Kind = RingOutputKind.ShutdownDecided,
                Client = decided.Requester,
                Number = (uint)decided.Outcome,
            });
        }

        if (decided.Outcome != ShutdownOutcome.GoesDown) return;
        if (!IsOpen)
        {
            // Without a working ring, the shutdown cannot be announced.
            Terminate(outbox, "shutdown was requested", isFailure: false);
            return;
        }

        var buffer = new byte[CfgFunction.ShutdownSize];
        CfgFunction.WriteShutdown(buffer);
        _requests.Enqueue(buffer);
        _shutdownDeadline = now + _options.Totem.Token;
        Drain(now, outbox);
    }

    private VoteResult Drained(Instant now, VoteResult result, RingOutbox outbox)
    {
        Drain(now, outbox);
        return result;
    }

    // Sends the new membership to the device, because synchronisation waits for its poll.
    private void AskDevice(RingOutbox outbox)
    {
        if (_deviceClient is not { } client) return;
        outbox.Add(new RingOutput { Kind = RingOutputKind.DevicePollWanted, Client = client, Quorum = View() });
    }

    private void ReportRegistration(RingOutbox outbox)
    {
        if (_votes.Registration is not { } result) return;
        _votes.Registration = null;
        if (_registeringClient is not { } client) return;
        _registeringClient = null;
        if (result == VoteResult.Accepted) _deviceClient = client;
        outbox.Add(new RingOutput { Kind = RingOutputKind.DeviceRegistered, Client = client, Number = (uint)result });
    }
}

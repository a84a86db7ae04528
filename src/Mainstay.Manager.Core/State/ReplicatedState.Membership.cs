namespace Mainstay.Manager.Core;

/// <content>Membership and quorum (spec/manager.md sections 12 and 15).</content>
internal sealed partial class ReplicatedState
{
    /// <summary>Removes departed members. Every member calls this at the same position of the agreed order.</summary>
    public void ApplyDepartures(IReadOnlyList<Departure> departures, List<Effect> effects)
    {
        Data.Position++;
        Data.MembershipCount++;
        Data.Quorum.IsCurrent = false;
        Data.Durability.IsActive = false;
        foreach (var departure in departures)
        {
            Data.MemberOrder.Remove(departure.NodeId);
            if (!Data.Nodes.TryGetValue(departure.NodeId, out var node)) continue;
            node.IsMember = false;
            node.IsFenced = false;
            node.PeerSince = 0;
            node.IsManagerLost = departure.Reason == DepartureReason.ProcessDown && !node.IsExpectedDown;
            if (departure.Reason == DepartureReason.NodeDown) node.RingSince = 0;
            DoubtMigrationsFrom(node);
            var scores = Data.AllSpeakRelease5 && node.IsManagerLost ? PrimaryScores.Of(node) : null;
            ForgetAttributes(node);
            node.KeptScores = scores;
            DropInFlight(node.Id, effects);
            LoseOwner(node.Id, effects);
            ForgetFencer(node.Id);
            DropQueueOf(node);
            effects.Add(new Noted(TraceTopic.Node, DepartureText(node, departure.Reason), node.Name)
            {
                Level = node.IsExpectedDown ? TraceLevel.Information : TraceLevel.Warning,
            });
        }

        ReviewMigrations();
        StatusChanged();
        Trigger();
    }

    /// <summary>
    /// Completes an exchange, after which all members hold this state. Members that keep their state call this, and the
    /// others get the result by snapshot. Those others contribute the histories of their own executors (spec/manager.md
    /// section 12 point 3).
    /// </summary>
    /// <param name="round">The exchange, with all its hellos.</param>
    /// <param name="keptDigest">Digest of the state that is kept.</param>
    /// <param name="effects">Receives the effects.</param>
    public void ApplyExchange(ExchangeRound round, string keptDigest, List<Effect> effects)
    {
        var hellos = round.Hellos.Values.ToList();
        Data.Position++;
        Data.MembershipCount++;
        Data.Lineage = round.Nonce;
        var spokeRelease5 = Data.AllSpeakRelease5;
        Data.AllSpeakRelease5 = hellos.TrueForAll(hello => hello.Protocol >= HelloCommand.Release5Protocol);
        if (!Data.AllSpeakRelease5) ForgetWhatRelease4Lacks(effects);
        Data.Quorum.IsCurrent = false;
        Data.Durability.IsActive = false;
        ResetTerm(hellos, round);
        if (!Data.AllSpeakRelease5) PrimaryScores.ForgetAll(this);
        FencingHistories.Merge(Data, hellos, others: hellos.Where(hello => !IsKeeper(hello, keptDigest)));
        AdoptOrphanedDeviceRuns(round);
        var present = new SortedSet<uint>(hellos.Select(hello => hello.NodeId));
        Data.MemberOrder.RemoveAll(id => !present.Contains(id));
        var newcomers = new List<NodeRecord>();
        foreach (var hello in hellos)
        {
            var node = NodeFor(hello.NodeId);
            if (IsKeeper(hello, keptDigest) && node.IsMember) continue;
            Integrate(hello, node, effects);
            newcomers.Add(node);
        }

        if (hellos.All(hello => hello.Protocol >= HelloCommand.Release4Protocol)) ForgetSupersededNodes();
        SettleOutsiderAttributes(hellos);
        MergeCopies(hellos, newcomers, effects);
        MergeMigrations(hellos, newcomers, spokeRelease5, effects);
        foreach (var command in round.Since) Repeat(command, newcomers, effects);
        ReviewMigrations();
        newcomers.ForEach(DoubtMigrationsTo);
        if (newcomers.Count > 0 && hellos.All(hello => hello.Protocol >= HelloCommand.Release4Protocol))
        {
            UnrecordedArrivals.ForgetStopped(this, _configuration.Section("resources"), _configuration.Section("rsc_defaults"));
            foreach (var node in newcomers) ForgetLostConnections(node, round.Hellos[node.Id]);
            ForgetUnmatchedMigrations();
        }

        foreach (var id in present)
        {
            if (!Data.MemberOrder.Contains(id)) Data.MemberOrder.Add(id);
        }

        foreach (var node in Data.Nodes.Values)
        {
            var isGone = node is { IsMember: true, Remote: null } && !present.Contains(node.Id);
            CoreInvariant.Check(!isGone, "a member that is gone has departed");
        }

        StatusChanged();
        Trigger();
    }

    /// <summary>Whether the name of a former ring node now belongs to a member with another id, or to a remote node.</summary>
    public bool IsSuperseded(NodeRecord node)
    {
        if (node is not { Remote: null, IsMember: false }) return false;
        var isRemoteNow = node.IsExpectedDown && FindRemote(node.Name) is not null;
        return isRemoteNow
            || RingNodes.Any(other => other.IsMember && string.Equals(other.Name, node.Name, StringComparison.OrdinalIgnoreCase));
    }

    /// <summary>Fencing and the scheduler find nodes by name, and would take the old record for the present node.</summary>
    private void ForgetSupersededNodes()
    {
        foreach (var node in RingNodes.Where(IsSuperseded).ToList())
        {
            EndCopiesOn(node);
            Data.Nodes.Remove(node.Id);
            _ringNodes = null;
            ForgetMigrated();
        }
    }

    private static bool IsKeeper(HelloCommand hello, string keptDigest) =>
        hello.IsLive && string.Equals(hello.Digest, keptDigest, StringComparison.Ordinal);

    private static Message DepartureText(NodeRecord node, DepartureReason reason) => reason switch
    {
        _ when node.IsExpectedDown => Message.Of("event-node-left", $"Node {node.Name:node} has left as expected"),
        DepartureReason.NodeDown => Message.Of("event-node-lost", $"Node {node.Name:node} is lost: it left the ring"),
        DepartureReason.ProcessDown =>
            Message.Of("event-manager-ended", $"The manager of node {node.Name:node} ended unexpectedly"),
        _ => Message.Of("event-manager-left", $"The manager of node {node.Name:node} left without permission"),
    };

    /// <summary>
    /// Applies a command again for the new members, because it was delivered after they had composed their hellos.
    /// </summary>
    private void Repeat(Command command, List<NodeRecord> newcomers, List<Effect> effects)
    {
        foreach (var node in newcomers)
        {
            switch (command)
            {
                case ResultCommand result when result.NodeId == node.Id:
                    ApplyResult(result, effects);
                    break;
                case AttributeCommand { Change: var change } attribute when change.AllNodes || IsMeant(node, change):
                    ApplyAttribute(attribute with { Request = "", Change = change with { AllNodes = false, Node = node.Name } }, effects);
                    break;
                case CleanupCommand cleanup when IsMeant(node, cleanup.Node):
                    ApplyCleanup(cleanup with { Request = "", Node = node.Name }, effects);
                    break;
                default:
                    RepeatRemote(command, node, effects);
                    break;
            }
        }
    }

    private void Integrate(HelloCommand hello, NodeRecord node, List<Effect> effects)
    {
        var keptScores = node.Incarnation == hello.Incarnation ? null : node.KeptScores;
        node.Name = hello.NodeName;
        node.Incarnation = hello.Incarnation;
        node.IsManagerLost = false;
        node.IsExpectedDown = false;
        node.IsFenced = false;
        node.IsRival = null;
        node.HasJoinedSinceQuorum = Data.AllSpeakRelease5 ? true : null;
        WithdrawFencing(node, effects);
        if (!node.IsMember)
        {
            node.IsMember = true;
            node.PeerSince = hello.Seconds;
            if (node.RingSince == 0) node.RingSince = hello.Seconds;
            var joined = Message.Of("event-node-joined", $"Node {node.Name:node} has joined");
            effects.Add(new Noted(TraceTopic.Node, joined, node.Name));
        }

        // The coordinator resets its engine after an exchange, so no plan waits for these actions.
        DropInFlight(node.Id, effects: null);
        DropQueueOf(node);
        ForgetAttributes(node);
        node.History.Clear();

        // A manager that has just started has no history, so all its resources are probed again.
        foreach (var (name, value) in keptScores ?? []) node.Attributes[name] = value;
        foreach (var (name, value) in hello.Attributes) node.Attributes[name] = value;
        foreach (var (resource, history) in hello.History) node.History[resource] = history;
        ForgetMigrated();
        foreach (var action in hello.Pending) Data.InFlight[action.TransitionKey] = action;
        IntegrateConnections(hello, effects);
    }

    private void ApplyQuorum(QuorumCommand command, List<Effect> effects)
    {
        // Ignore a quorum report for an earlier membership.
        if (command.MembershipCount != Data.MembershipCount) return;
        ExtendFencingToLostRuns(command);
        var quorum = Data.Quorum;
        var hadQuorum = quorum.IsQuorate;
        var wasCurrent = quorum.IsCurrent;
        var isChanged = hadQuorum != command.IsQuorate || !quorum.RingMembers.SequenceEqual(command.RingMembers);
        quorum.IsCurrent = true;
        quorum.IsQuorate = command.IsQuorate;
        quorum.WasQuorate |= command.IsQuorate;
        quorum.RingMembers = [.. command.RingMembers];
        quorum.Votes = command.Votes;
        quorum.ExpectedVotes = command.ExpectedVotes;
        quorum.Needed = command.Quorum;
        quorum.AwaitsManagers = command.AwaitsManagers;
        quorum.ListedVotes = command.ListedVotes;
        if (hadQuorum != command.IsQuorate)
        {
            var text = command.IsQuorate
                ? Message.Of("event-quorum-gained", "The partition has quorum")
                : Message.Of("event-quorum-lost", "The partition has no quorum");
            effects.Add(new Noted(TraceTopic.Quorum, text, Subject: $"{command.Votes} of {command.ExpectedVotes} votes")
            {
                Level = command.IsQuorate ? TraceLevel.Information : TraceLevel.Warning,
            });
        }

        foreach (var node in command.IsQuorate ? RingNodes : []) node.HasJoinedSinceQuorum = null;
        UpdateRingMembership(command);
        foreach (var id in command.Rivals ?? []) DoubtRival(id, effects);
        EndCopiesWithoutFencing();
        PrimaryScores.FollowQuorum(this);
        DateOwnerLosses(command.Seconds);
        if (isChanged || !wasCurrent)
        {
            StatusChanged();
            Trigger();
            TryFencingAgain();
        }

        UpdateTerm(command, effects);
    }

    /// <summary>A member of 0.4.0 drops the fields that it does not know, and the digests would differ.</summary>
    private void ForgetWhatRelease4Lacks(List<Effect> effects)
    {
        EndRounds(effects);
        foreach (var node in Data.Nodes.Values)
        {
            node.IsRival = null;
            node.HasJoinedSinceQuorum = null;
            node.Remote?.LostStandIns = null;
            node.Remote?.HasLeftServices = null;
        }

        foreach (var operation in Data.Fencing.Values) operation.HasTargetJoined = null;
        Data.Untraced = null;
    }

    private void DoubtRival(uint id, List<Effect> effects)
    {
        if (Data.Nodes.GetValueOrDefault(id) is not { IsMember: false, IsExpectedDown: true } node) return;
        node.IsExpectedDown = false;
        node.IsRival = true;
        var text = Message.Of(
            "event-rival-fenced-again",
            $"Node {node.Name:node} must be fenced again: it may have had the quorum device's vote, and may run services");
        effects.Add(new Noted(TraceTopic.Fencing, text, node.Name) { Level = TraceLevel.Warning });
    }

    private void UpdateRingMembership(QuorumCommand command)
    {
        // A ring node whose manager was never seen gets no record, because that manager may have died and left
        // resources running. Start-up fencing handles the node.
        foreach (var id in command.RingMembers)
        {
            if (Data.Nodes.TryGetValue(id, out var node) && node.RingSince == 0) node.RingSince = command.Seconds;
        }

        foreach (var node in Data.Nodes.Values)
        {
            if (!command.RingMembers.Contains(node.Id) && !node.IsMember) node.RingSince = 0;
        }
    }

    private NodeRecord NodeFor(uint id)
    {
        if (Data.Nodes.TryGetValue(id, out var node)) return node;
        node = new NodeRecord { Id = id, Name = NodeName(id), IsExpectedDown = true };
        Data.Nodes[id] = node;
        _ringNodes = null;
        return node;
    }

    private void DropInFlight(uint nodeId, List<Effect>? effects)
    {
        List<string>? dropped = null;
        foreach (var (key, action) in Data.InFlight)
        {
            if (action.NodeId == nodeId) (dropped ??= []).Add(key);
        }

        foreach (var key in dropped ?? [])
        {
            Data.InFlight.Remove(key);
            effects?.Add(new ActionDropped(key));
        }
    }
}

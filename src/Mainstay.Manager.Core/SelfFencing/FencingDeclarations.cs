namespace Mainstay.Manager.Core;

/// <summary>
/// Remembers which nodes were declared fenced. Such a node may still run, for example a virtual machine that was paused
/// together with its watchdog. Its resources may run elsewhere by now, so it resets itself when it learns of the
/// declaration. The declarations are stored with the promises, because the managers may restart before the node wakes.
/// </summary>
internal sealed class FencingDeclarations(
    IReplicaContext replica, WatchdogFeeding feeder, WatchdogLease lease, PromiseBook promises)
{
    private const int FencedExitCode = 100;

    /// <summary>By node, the run of its manager that was declared powered off or reset and has not joined since.</summary>
    private readonly SortedDictionary<uint, string> _declaredFenced = [];

    /// <summary>By node, the run of its manager that joined last. Managers that restart before a fencing know it only from disk.</summary>
    private readonly SortedDictionary<uint, string> _lastRuns = [];

    /// <inheritdoc cref="DeclarationFacts.OrderedAt"/>
    private readonly SortedDictionary<uint, long> _declaredAt = [];

    /// <inheritdoc cref="DeclarationFacts.Witnessed"/>
    private readonly SortedSet<uint> _witnessed = [];

    /// <inheritdoc cref="DeclarationFacts.Outlived"/>
    private long _outlived;

    /// <summary>The declarations for this node's hello; null if there are none.</summary>
    public SortedDictionary<uint, string>? ForHello => _declaredFenced.Count > 0 ? _declaredFenced : null;

    /// <summary>The rest of what this node's hello says about declarations; null if there is nothing.</summary>
    public DeclarationFacts? FactsForHello => _declaredAt.Count > 0 || _outlived != 0 || feeder.HasInheritedServices
        ? new DeclarationFacts(_declaredAt, _witnessed, _outlived, feeder.HasInheritedServices)
        : null;

    /// <summary>
    /// The promises with a lease of the nodes that were declared fenced, and are back on the ring without having joined. Such a node
    /// may have woken with its services and without a manager that could reset it. Renewals would keep it up for ever.
    /// </summary>
    public IEnumerable<WatchdogPromise> ReturnedLeases => replica is { State: not null, RingQuorum: { IsQuorate: true } quorum }
        ? promises.All.Where(promise =>
            promise.Lease is not null && _declaredFenced.ContainsKey(promise.NodeId) && quorum.Members.Contains(promise.NodeId))
        : [];

    private uint Self => replica.Identity.NodeId;

    private bool HasArmedNode => promises.All.Any(promise => promise.Status == WatchdogStatus.Armed);

    /// <summary>Loads the declarations that an earlier manager has stored.</summary>
    public void Load(StoredPromises stored)
    {
        foreach (var (id, incarnation) in stored.LastRuns?.AsEnumerable() ?? []) _lastRuns[id] = incarnation;
        foreach (var (id, seconds) in stored.FencedAt?.AsEnumerable() ?? []) _declaredAt[id] = seconds;
        _outlived = stored.Outlived;
        if (stored.Fenced is null) return;
        foreach (var (id, incarnation) in stored.Fenced) _declaredFenced[id] = incarnation;
    }

    /// <summary>Adds a copy of the declarations to what is about to be stored.</summary>
    public StoredPromises AddTo(StoredPromises stored) => stored with
    {
        Fenced = _declaredFenced.Count == 0 ? null : new SortedDictionary<uint, string>(_declaredFenced),
        LastRuns = HasArmedNode ? new SortedDictionary<uint, string>(_lastRuns) : null,
        FencedAt = _declaredAt.Count == 0 ? null : new SortedDictionary<uint, long>(_declaredAt),
        Outlived = _outlived,
    };

    /// <summary>This node has lost quorum or the ring, so a node that it has declared fenced may have joined the others.</summary>
    public void EndWitness() => _witnessed.Clear();

    /// <summary>Handles a fencing operation that has reported success.</summary>
    public void NoteFenced(FenceFinished finished, CoreOutbox outbox)
    {
        var entry = finished.Entry;
        if (finished.Incarnation != replica.Identity.Incarnation)
        {
            // A node that is only cut off from its storage is expected to keep running.
            if (finished.IsFabric || replica.State?.FindNode(entry.Target) is not { Remote: null } node) return;

            if (node.Incarnation == finished.Incarnation) Declare(node, entry.Requested);
            return;
        }

        var by = entry.Delegate ?? "another node";
        var panics = replica.State is { } state && replica.Options(state).Choice("fencing-reaction") == "panic";
        if (panics || (!finished.IsFabric && !feeder.IsAtRest))
        {
            ResetThisHost($"This node was fenced ({entry.Action}) by {by} but still runs; it resets now.", outbox);
            return;
        }

        outbox.Add(new EndProcess(FencedExitCode, $"This node was fenced ({entry.Action}) by {by} but still runs; it stops here."));
    }

    /// <summary>
    /// Whether an exchange has a participant that was declared fenced and still has resources. That node resets. The others leave the
    /// exchange open until it is gone: if they took its history, they would restart the healthy copies of its resources, too.
    /// </summary>
    public bool AwaitsFencedNode(ExchangeChoice choice, IReadOnlyCollection<HelloCommand> hellos, CoreOutbox outbox)
    {
        if (hellos.Any(hello => hello.Protocol < HelloCommand.SharedPromisesProtocol)) return false;
        var judges = TrustedDeclarers(choice, hellos);

        // Only a second copy is worth a reset. A witness that has just woken may have ended a wait that proves nothing.
        var mayRunTwice = hellos.Count(hello => hello.IsBusy) > 1;
        var witnesses = mayRunTwice && hellos.All(hello => hello.Protocol >= HelloCommand.Release5Protocol) ? hellos : [];
        var isAwaiting = false;
        foreach (var hello in hellos)
        {
            if (!hello.IsBusy) continue;

            // If each side has fenced the other, the terms do not tell which declaration is the later one.
            var isOutranked = !choice.Keepers.Contains(hello.NodeId)
                && judges.Exists(judge => HasFenced(judge, hello) && !HasFencedBack(hello, judge, hellos));
            if (!isOutranked && !witnesses.Any(witness => Convicts(witness, hello))) continue;
            isAwaiting = true;
            if (hello.NodeId == Self)
            {
                ResetThisHost("This node was declared fenced while it was away, but its resources still run; it resets now.", outbox);
                continue;
            }

            var text = Message.Of(
                "event-fenced-node-resets",
                $"Node {hello.NodeName:node} was declared fenced, but its resources still run: it resets now");
            outbox.Add(new Trace(TraceTopic.Fencing, text, hello.NodeName) { Level = TraceLevel.Error });
        }

        return isAwaiting;
    }

    /// <summary>Adopts the valid declarations, except those about the nodes that have now joined.</summary>
    public void Adopt(ExchangeChoice choice, IReadOnlyCollection<HelloCommand> hellos)
    {
        var before = _declaredFenced.ToList();
        if (!choice.Keepers.Contains(Self)) before.ForEach(declaration => Forget(declaration.Key));
        foreach (var judge in TrustedDeclarers(choice, hellos))
        {
            foreach (var (id, incarnation) in judge.Fenced ?? [])
            {
                if (_declaredFenced.TryAdd(id, incarnation) && OrderedAt(judge, id) is { } seconds) _declaredAt[id] = seconds;
            }
        }

        foreach (var hello in hellos) Forget(hello.NodeId);
        if (!before.SequenceEqual(_declaredFenced)) promises.RequestWrite();
        NoteOutlived(hellos);
        foreach (var hello in hellos) NoteRun(hello);
    }

    /// <summary>Resets this host without waiting for its watchdog.</summary>
    public void ResetThisHost(string reason, CoreOutbox outbox)
    {
        lease.Condemn();
        outbox.Add(new ResetHost(reason));
        outbox.Add(new EndProcess(FencedExitCode, reason));
    }

    /// <summary>Saves or restores the declarations.</summary>
    public void Keep(Checkpoint checkpoint)
    {
        checkpoint.Keep(_declaredFenced);
        checkpoint.Keep(_lastRuns);
        checkpoint.Keep(_declaredAt);
        checkpoint.Keep(_witnessed);
        checkpoint.Keep(ref _outlived);
    }

    /// <summary>
    /// The members whose declarations count, the donor first. The donor's disk may have missed one, so all members of the newest term
    /// are asked. A member of an older term may not know that the node has joined since. Earlier releases ask only the donor.
    /// </summary>
    private static List<HelloCommand> TrustedDeclarers(ExchangeChoice choice, IReadOnlyCollection<HelloCommand> hellos)
    {
        var donor = choice.Donor;
        if (hellos.Any(hello => hello.Protocol < HelloCommand.Release4Protocol)) return [donor];
        return [donor, .. hellos.Where(hello => hello.NodeId != donor.NodeId && hello.Term == donor.Term)];
    }

    /// <summary>
    /// Whether a member's declaration counts whatever the terms are. The member has had quorum ever since, so the accused node has
    /// had none. With a quorum device that node can still have the higher term, from a time before the declaration.
    /// </summary>
    private static bool Convicts(HelloCommand witness, HelloCommand accused)
    {
        if (witness.Declarations?.Witnessed.Contains(accused.NodeId) != true) return false;
        if (accused.IsLive && accused.Digest == witness.Digest) return false;

        // A declaration of the accused node is no evidence here. It outlasts a reset, which would then be repeated for ever.
        if (!HasFenced(witness, accused) && accused.Declarations is not { HasInheritedServices: true }) return false;

        // The witness may itself have been paused. The accused node has then joined the others, or has fenced the witness later.
        var orderedAt = OrderedAt(witness, accused.NodeId);
        if (orderedAt <= accused.Declarations?.Outlived) return false;
        if (accused.Fenced?.ContainsKey(witness.NodeId) != true) return true;
        return witness.IsBusy && orderedAt > OrderedAt(accused, witness.NodeId);
    }

    private static long? OrderedAt(HelloCommand judge, uint target) =>
        judge.Declarations?.OrderedAt.TryGetValue(target, out var seconds) == true ? seconds : null;

    private static bool HasFenced(HelloCommand judge, HelloCommand target) =>
        judge.Fenced?.GetValueOrDefault(target.NodeId) == target.Incarnation;

    /// <summary>
    /// Whether the accused node has also fenced the declaring node. That node keeps its declarations across the
    /// resulting reboot, so any of its incarnations counts.
    /// </summary>
    private static bool HasFencedBack(HelloCommand accused, HelloCommand judge, IReadOnlyCollection<HelloCommand> hellos) =>
        hellos.All(hello => hello.Protocol >= HelloCommand.Release4Protocol)
            ? accused.Fenced?.ContainsKey(judge.NodeId) == true
            : HasFenced(accused, judge);

    private void Declare(NodeRecord node, long orderedAt)
    {
        // A state that has never seen the node does not know its manager, and must not replace a stored declaration.
        if (node.Incarnation.Length > 0) _declaredFenced[node.Id] = node.Incarnation;
        else if (_lastRuns.TryGetValue(node.Id, out var lastRun)) _declaredFenced.TryAdd(node.Id, lastRun);
        else return;
        promises.RequestWrite();
        if (!replica.WithdrawsPromises) return;
        _declaredAt[node.Id] = orderedAt;
        if (replica.RingQuorum is { IsQuorate: true }) _witnessed.Add(node.Id);
    }

    private void Forget(uint nodeId)
    {
        _declaredFenced.Remove(nodeId);
        _declaredAt.Remove(nodeId);
        _witnessed.Remove(nodeId);
    }

    private void NoteOutlived(IReadOnlyCollection<HelloCommand> hellos)
    {
        if (!replica.WithdrawsPromises || hellos.Max(hello => OrderedAt(hello, Self)) is not { } seconds) return;

        // Only an exchange with a witness replaces a later time, which may stem from a wrong clock.
        var isWitnessed = hellos.Any(hello => hello.Declarations?.Witnessed.Contains(Self) == true);
        _outlived = isWitnessed ? seconds : Math.Max(_outlived, seconds);
        promises.RequestWrite();
    }

    private void NoteRun(HelloCommand hello)
    {
        if (hello.NodeId == Self || _lastRuns.GetValueOrDefault(hello.NodeId) == hello.Incarnation) return;
        _lastRuns[hello.NodeId] = hello.Incarnation;
        if (HasArmedNode) promises.RequestWrite();
    }
}

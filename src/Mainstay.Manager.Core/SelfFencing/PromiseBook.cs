namespace Mainstay.Manager.Core;

/// <summary>
/// The latest watchdog promise of each node. The promises are kept on disk, so that a restarted manager neither forgets
/// a lost node's promise nor invents one. A node may rely on a weaker promise of its own only when every future quorum
/// includes a node that has stored it. Until then the stricter promise applies.
/// </summary>
/// <param name="self">This node.</param>
internal sealed class PromiseBook(uint self)
{
    private const long RetryMs = 5000;

    private readonly SortedDictionary<uint, WatchdogPromise> _promises = [];

    /// <summary>The generation of each node's promise that is on this node's disk.</summary>
    private readonly SortedDictionary<uint, long> _onDisk = [];

    /// <summary>The generations in the write that is under way.</summary>
    private readonly SortedDictionary<uint, long> _writing = [];

    /// <summary>The generation of this node's promise that each other node has on its disk.</summary>
    private readonly SortedDictionary<uint, long> _storedBy = [];
    private int _bindingMs;
    private LeaseTerms? _lease;
    private LeaseTerms? _leaseWriting;
    private LeaseTerms? _leaseOnDisk;
    private bool _isLeaseStored;
    private bool _isBroken;
    private bool _isUntold;
    private long _ticket;
    private bool _isChanged;
    private bool _isWriting;
    private long _writeAtMs;
    private long _leaseRetryAtMs;

    /// <summary>The shortest promise of this node that another node may still count on; 0 for none.</summary>
    public int OwedMs => _bindingMs;

    /// <summary>The promise by which this node feeds its watchdog: the one that it owes, unless that cannot be kept.</summary>
    public int BindingMs => _isBroken ? Own?.AfterPulseMs ?? 0 : _bindingMs;

    /// <summary>The lease by which this node feeds its watchdog; null for none. Every quorum knows of it.</summary>
    public LeaseTerms? Lease => _lease;

    /// <summary>The same, or the lease that a restarted manager could still find on the disk. The promise must name it.</summary>
    public LeaseTerms? PossibleLease => _lease ?? _leaseWriting ?? _leaseOnDisk;

    /// <summary>The lease that a restarted manager is sure to find on the disk; null for none.</summary>
    public LeaseTerms? StoredLease => _isLeaseStored ? _leaseOnDisk : null;

    /// <summary>Whether this node's watchdog cannot keep the promise that the node owes.</summary>
    public bool IsBroken { get => _isBroken; set => _isBroken = value; }

    /// <summary>Whether this node has met no other manager since every quorum learnt of its last withdrawal.</summary>
    public bool IsUntold { get => _isUntold; set => _isUntold = value; }

    /// <summary>This node's latest promise; null if it has made none.</summary>
    public WatchdogPromise? Own => _promises.GetValueOrDefault(self);

    /// <summary>All promises, ascending by node id.</summary>
    public IReadOnlyCollection<WatchdogPromise> All => _promises.Values;

    /// <summary>When <see cref="TryBeginWrite"/> is due; the maximum for never.</summary>
    public long NextWriteMs
    {
        get
        {
            if (_isWriting) return long.MaxValue;
            if (_isChanged) return _writeAtMs;
            return _lease == StoredLease ? long.MaxValue : _leaseRetryAtMs;
        }
    }

    /// <summary>Whether the disk lacks a change.</summary>
    public bool IsUnwritten => _isChanged || _isWriting;

    public WatchdogPromise? Find(string node) =>
        _promises.Values.FirstOrDefault(promise => promise.Node.Equals(node, StringComparison.OrdinalIgnoreCase));

    /// <summary>The generations on this node's disk, as reported to the other nodes.</summary>
    public SortedDictionary<uint, long> OnDisk() => new(_onDisk);

    /// <summary>Loads the promises that an earlier manager has stored.</summary>
    public void Load(StoredPromises stored)
    {
        _bindingMs = stored.BindingMs;
        _lease = stored.Lease;
        _leaseOnDisk = stored.Lease;
        _isLeaseStored = stored.Lease is not null;
        foreach (var promise in stored.Nodes)
        {
            _promises[promise.NodeId] = promise;
            _onDisk[promise.NodeId] = promise.Generation;
        }
    }

    /// <summary>Takes a promise that another node has made or passed on, unless a newer one is known.</summary>
    /// <returns>Whether the promise was news.</returns>
    public bool Merge(WatchdogPromise promise)
    {
        if (_promises.TryGetValue(promise.NodeId, out var known) && !Supersedes(promise, known)) return false;

        // A disk from a backup can name a lease that the others no longer allow for.
        var isOwn = promise.NodeId == self && promise.Status == WatchdogStatus.Armed;
        if (isOwn && promise.Lease?.Terms != _lease) UseLease(null);
        foreach (var other in _promises.Values.ToList())
        {
            // The node had another id before.
            if (other.Node.Equals(promise.Node, StringComparison.OrdinalIgnoreCase)) _promises.Remove(other.NodeId);
        }

        _promises[promise.NodeId] = promise;
        _isChanged = true;
        return true;
    }

    /// <summary>Records a node's current promise. Returns the entry if it has changed, otherwise null.</summary>
    public WatchdogPromise? Revise(WatchdogPromise current)
    {
        var known = _promises.GetValueOrDefault(current.NodeId);
        var promise = current with { Generation = known?.Generation ?? 0 };
        if (promise == known) return null;
        promise = promise with { Generation = promise.Generation + 1 };
        Merge(promise);
        return promise;
    }

    /// <summary>
    /// Ends a node's promise. Any member may do that, because it only makes the cluster wait. The entry takes the generation
    /// that the node itself would give its withdrawal, and outranks any other promise of that generation.
    /// </summary>
    /// <returns>The new entry; null if the node has promised nothing.</returns>
    public WatchdogPromise? Withdraw(uint nodeId, Message reason)
    {
        if (_promises.GetValueOrDefault(nodeId) is not { Status: WatchdogStatus.Armed } known) return null;
        var promise = new WatchdogPromise(nodeId, known.Node, known.Generation + 1, WatchdogStatus.Unavailable, 0, reason.Text)
        {
            Reason = reason,
            IsWithdrawn = true,
        };
        Merge(promise);
        return promise;
    }

    /// <summary>The node has been removed. A host that is added under its name has promised nothing.</summary>
    public void Forget(uint nodeId) => _isChanged |= nodeId != self && _promises.Remove(nodeId);

    /// <summary>A stricter promise of this node binds it at once.</summary>
    public void Tighten(int downWithinMs)
    {
        if (downWithinMs > 0 && (_bindingMs == 0 || downWithinMs < _bindingMs)) Bind(downWithinMs);
    }

    /// <summary>From now on only this node's latest promise binds it.</summary>
    public void Relax()
    {
        Bind(Own?.AfterPulseMs ?? 0);
        _isBroken = false;
    }

    /// <summary>Begins or ends the feeding by a lease.</summary>
    public void UseLease(LeaseTerms? terms)
    {
        _isChanged |= terms != _lease;
        _lease = terms;
    }

    /// <summary>Records which generation of this node's promise another node has stored.</summary>
    public void NoteStored(uint nodeId, long generation) => _storedBy[nodeId] = generation;

    /// <summary>Whether the node has this node's latest promise on its disk.</summary>
    public bool IsStoredBy(uint nodeId)
    {
        var generation = nodeId == self ? _onDisk.GetValueOrDefault(self) : _storedBy.GetValueOrDefault(nodeId);
        return generation >= Own?.Generation;
    }

    /// <summary>Whether another node has stored what this node's withdrawal would tell it.</summary>
    public bool HasStoredWithdrawal(uint nodeId) =>
        Own is { Status: WatchdogStatus.Armed } own ? _storedBy.GetValueOrDefault(nodeId) > own.Generation : IsStoredBy(nodeId);

    /// <summary>Something else that is stored with the promises has changed.</summary>
    public void RequestWrite() => _isChanged = true;

    /// <summary>The write that is due now; null if there is none.</summary>
    public StorePromises? TryBeginWrite(long nowMs)
    {
        if (NextWriteMs > nowMs) return null;
        _isChanged = false;
        _isWriting = true;
        _writing.Clear();
        foreach (var promise in _promises.Values) _writing[promise.NodeId] = promise.Generation;
        _leaseWriting = _lease;
        return new StorePromises(++_ticket, new StoredPromises([.. _promises.Values], _bindingMs) { Lease = _lease });
    }

    /// <summary>The write has ended. A failed one is repeated later.</summary>
    public void EndWrite(PromisesStoredInput result, long nowMs)
    {
        if (result.Ticket != _ticket) return;
        var isSuccess = result.Error is null;
        _isWriting = false;
        _isLeaseStored = isSuccess && !result.IsRemoved && _leaseWriting is not null;

        // After a failure, either file may be on the disk.
        _leaseOnDisk = isSuccess ? _leaseWriting : _leaseWriting ?? _leaseOnDisk;
        _leaseWriting = null;
        _leaseRetryAtMs = nowMs + RetryMs;
        if (!isSuccess)
        {
            _isChanged = true;
            _writeAtMs = nowMs + RetryMs;
            return;
        }

        foreach (var (nodeId, generation) in _writing) _onDisk[nodeId] = generation;
    }

    /// <summary>Saves or restores the fields.</summary>
    public void Keep(Checkpoint checkpoint)
    {
        checkpoint.Keep(_promises);
        checkpoint.Keep(_onDisk);
        checkpoint.Keep(_writing);
        checkpoint.Keep(_storedBy);
        checkpoint.Keep(ref _bindingMs);
        checkpoint.Keep(ref _lease);
        checkpoint.Keep(ref _leaseWriting);
        checkpoint.Keep(ref _leaseOnDisk);
        checkpoint.Keep(ref _isBroken);
        checkpoint.Keep(ref _isUntold);
        checkpoint.Keep(ref _ticket);
        checkpoint.Keep(ref _isChanged);
        checkpoint.Keep(ref _isWriting);
        checkpoint.Keep(ref _writeAtMs);
        checkpoint.Keep(ref _isLeaseStored);
        checkpoint.Keep(ref _leaseRetryAtMs);
    }

    /// <summary>A node that has lost its disk can use a generation twice. Then the weaker promise is the safe one.</summary>
    private static bool Supersedes(WatchdogPromise promise, WatchdogPromise known) =>
        promise.Generation == known.Generation ? Weakness(promise) > Weakness(known) : promise.Generation > known.Generation;

    /// <summary>An earlier release passes a promise on without its lease. That copy must not replace the whole one.</summary>
    private static long Weakness(WatchdogPromise promise) =>
        promise.Status == WatchdogStatus.Armed ? promise.DownWithinMs + (promise.Lease is null ? 0L : 1L) : long.MaxValue;

    private void Bind(int downWithinMs)
    {
        _isChanged |= downWithinMs != _bindingMs;
        _bindingMs = downWithinMs;
    }
}

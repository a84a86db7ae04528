namespace Mainstay.Agents.Addresses;

/// <summary>The address of a running resource, and what the kernel has reported about it. Any thread may use it.</summary>
internal sealed class HeldAddress(HostAddress address, string linkName)
{
    /// <summary>Two reports that are this close have the same cause.</summary>
    private static readonly TimeSpan Coincidence = TimeSpan.FromSeconds(1);

    /// <summary>An address that goes more often than this within the period has a fault that the cluster must report.</summary>
    private const int RestorationsMax = 5;

    private static readonly TimeSpan RestorationPeriod = TimeSpan.FromMinutes(1);

    private readonly Lock _gate = new();
    private readonly List<TimeSpan> _restoredAt = [];
    private bool _wasManagedAtDeletion;
    private TimeSpan? _deletedAt;
    private TimeSpan? _linkDisturbedAt;
    private TimeSpan? _primaryDeletedAt;

    public HostAddress Address { get; } = address;

    /// <summary>An interface that is created again keeps its name, but not its index.</summary>
    public string LinkName { get; } = linkName;

    /// <summary>When a monitor first saw the present fault. Only the resource's actions use it, and those never overlap.</summary>
    public TimeSpan? FaultSince { get; set; }

    /// <summary>Whether the address went with the primary address of its network.</summary>
    public bool WentWithPrimary
    {
        get
        {
            lock (_gate) return _primaryDeletedAt >= _deletedAt - Coincidence;
        }
    }

    /// <summary>
    /// Whether the address was lost after a given time, and should come back. An administrator who deletes only this address while
    /// the cluster does not manage it may be moving it to another host.
    /// </summary>
    public bool MayBeRestored(TimeSpan lostAfter, bool isManaged, TimeSpan now)
    {
        lock (_gate)
        {
            var isSideEffect = WentWithPrimary || _linkDisturbedAt >= _deletedAt - Coincidence;
            var isTooOften = _restoredAt.Count == RestorationsMax && now - _restoredAt[0] < RestorationPeriod;
            return _deletedAt >= lostAfter && !isTooOften && (isSideEffect || (isManaged && _wasManagedAtDeletion));
        }
    }

    public void NoteRestoration(TimeSpan now)
    {
        lock (_gate)
        {
            if (_restoredAt.Count == RestorationsMax) _restoredAt.RemoveAt(0);
            _restoredAt.Add(now);
        }
    }

    /// <summary>Leaves the lost address to the host that has taken it, even if that host stops answering.</summary>
    public void Yield()
    {
        lock (_gate) _deletedAt = null;
    }

    /// <summary>Takes a report of an interface, and returns whether the monitor should look.</summary>
    public bool NoteLink(HostLink link, TimeSpan now)
    {
        if (link.Index != Address.LinkIndex || link.HasCarrier) return false;
        lock (_gate) _linkDisturbedAt = now;
        return true;
    }

    /// <summary>Takes the report of a deleted address, and returns whether the monitor should look.</summary>
    public bool NoteDeletion(HostAddress deleted, bool isOfResource, bool isManaged, TimeSpan now)
    {
        if (deleted.LinkIndex != Address.LinkIndex) return false;
        var isOwn = deleted.Address.Equals(Address.Address);
        lock (_gate)
        {
            if (isOwn) (_deletedAt, _wasManagedAtDeletion) = (now, isManaged);
            else if (deleted.IsPrimary && deleted.IsNeighbourOf(Address)) _primaryDeletedAt = now;
            else if (!isOfResource) _linkDisturbedAt = now;
        }

        return isOwn;
    }
}

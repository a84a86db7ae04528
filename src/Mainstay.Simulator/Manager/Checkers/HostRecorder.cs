namespace Mainstay.Simulator.Manager.Checkers;

/// <summary>
/// Keeps a <see cref="HostLedger"/>. No event says that a host works again, so the recorder keeps looking while anything is amiss.
/// </summary>
internal abstract class HostRecorder : ManagerChecker
{
    private const int LookPeriodMs = 250;

    private bool _isLookDue;

    protected HostLedger Ledger => field ??= new HostLedger(Cluster, Works);

    /// <summary>Whether the grounds of a host can change without an event.</summary>
    protected virtual bool IsAmiss => Ledger.HasOpenEntries;

    public override void Recovered() => Ledger.Clear();

    public override void ConditionChanged() => Look();

    public override void FencingOrdered(SimHost target)
    {
        Look();
        Ledger.NoteFencingOrder(target);
    }

    /// <summary>Brings the ledger up to date.</summary>
    protected void Look()
    {
        Ledger.Review();
        Observe();
        if (_isLookDue || !IsAmiss) return;
        _isLookDue = true;
        Cluster.At(LookPeriodMs, () =>
        {
            _isLookDue = false;
            Look();
        });
    }

    /// <summary>Notes a fault that counts until the host has booted again.</summary>
    protected void Fail(SimHost host)
    {
        Ledger.NoteFaultUntilBoot(host);
        Look();
    }

    /// <summary>Notes the grounds that the hosts have now.</summary>
    protected abstract void Observe();

    /// <summary>Whether a host works, and the cluster has had the chance to notice that.</summary>
    protected abstract bool Works(SimHost host);
}

using System.Text.Json.Serialization;

namespace Mainstay.Manager.Core;

/// <summary>How far a live migration has come.</summary>
internal enum MigrationPhase
{
    /// <summary>The agent on the source is not known to have ended, so it may still put the service on the target.</summary>
    Sending,

    /// <summary><c>migrate_to</c> has succeeded, and <c>migrate_from</c> is due.</summary>
    Sent,

    /// <summary><c>migrate_from</c> has succeeded. Only the stop on the source is due.</summary>
    Arrived,

    /// <summary>The migration has failed or was given up. The service must be stopped at each end that is not settled.</summary>
    Broken,
}

/// <summary>What is known of the target of a migration that has not arrived.</summary>
internal enum MigrationTarget
{
    /// <summary>The service may be there, in part or in full.</summary>
    MayHold,

    /// <summary>The service was stopped there while the source could still deliver it.</summary>
    StoppedEarly,

    /// <summary>A device has fenced the node while the source could still deliver.</summary>
    FencedEarly,

    /// <summary>
    /// The node has reset itself, and may have received the service after its boot. Nothing resets a node that has no manager,
    /// so it must join, or an administrator must confirm that it is down.
    /// </summary>
    OutOfReach,

    /// <summary>The node's own history tells the truth again.</summary>
    Settled,
}

/// <summary>
/// An unfinished live migration of a service or a connection. It lasts from the dispatch of <c>migrate_to</c> until the history
/// of each end can be read without the other. Until then <see cref="MigrationHistories"/> derives both from this record, which
/// nothing that erases a history touches.
/// </summary>
internal sealed class Migration
{
    /// <summary>The <c>migrate_to</c> as it was dispatched.</summary>
    public InFlightAction Order { get; set; } = new();

    public string Source { get; set; } = "";

    public string Target { get; set; } = "";

    public MigrationPhase Phase { get; set; }

    /// <summary>The result of <c>migrate_to</c>; null while there is none.</summary>
    public OperationRecord? Departure { get; set; }

    /// <summary>The result of <c>migrate_from</c>; null while there is none.</summary>
    public OperationRecord? Arrival { get; set; }

    /// <summary>Whether the cluster has ever ceased to wait for the result of <c>migrate_to</c>.</summary>
    public bool WasUnanswered { get; set; }

    /// <summary>
    /// Whether the migration is known only from a state that was given up. It may have ended long ago, so probes decide where
    /// the service is, and nothing is stopped for it.
    /// </summary>
    public bool IsHearsay { get; set; }

    /// <summary>Whether the source must be probed, because its agent was killed without saying what it had done.</summary>
    public bool IsSourceProbeDue { get; set; }

    /// <summary>Whether the source's own history tells the truth again.</summary>
    public bool IsSourceSettled { get; set; }

    public MigrationTarget TargetState { get; set; }

    /// <summary>Whether the target was away while the source could deliver. Its watchdog may not guard what has arrived.</summary>
    public bool IsTargetUnguarded { get; set; }

    /// <summary>Whether the agent on the source is known to have ended without delivering the service.</summary>
    public bool IsUndelivered { get; set; }

    /// <summary>The actions and fencings on the target that began while the source could deliver. They prove nothing.</summary>
    public List<string> EarlyAttempts { get; set; } = [];

    [JsonIgnore]
    public string Resource => Order.ResourceId;

    [JsonIgnore]
    public bool IsConnection => Order.IsConnection;

    /// <summary>Whether other copies with the same id may run beside this one, as those of an anonymous clone do.</summary>
    [JsonIgnore]
    public bool IsShared => Order.Attribute("CRM_meta_clone") is not null && InstanceName.Base(Resource) == Resource;

    /// <summary>Whether the source may still put the service on the target. The first half for a connection moves nothing.</summary>
    [JsonIgnore]
    public bool MayDeliver => Phase == MigrationPhase.Sending && !IsConnection;

    /// <summary>Whether the service may be on the target, although no result of that node shows it.</summary>
    [JsonIgnore]
    public bool IsTargetInDoubt => !IsConnection && Phase != MigrationPhase.Arrived && TargetState != MigrationTarget.Settled;

    /// <summary>Whether the source may have delivered the service, and no agent on the target has answered since.</summary>
    [JsonIgnore]
    public bool IsDeliveryUnconfirmed => !IsConnection && !IsUndelivered && Arrival is not { Status: 0 };

    [JsonIgnore]
    public bool IsOver => Phase switch
    {
        MigrationPhase.Arrived => IsSourceSettled,
        MigrationPhase.Broken => IsConnection || (IsSourceSettled && TargetState == MigrationTarget.Settled),
        _ => false,
    };

    /// <summary>The agent on the source has reported its success.</summary>
    public void Deliver()
    {
        // The cluster may have begun to recover the service meanwhile, so a late success is not taken up.
        Phase = WasUnanswered && !IsHearsay ? MigrationPhase.Broken : MigrationPhase.Sent;
        IsHearsay = false;
        if (TargetState != MigrationTarget.OutOfReach) TargetState = MigrationTarget.MayHold;
    }

    /// <summary>Gives the migration up. An agent that was still sending has ended, and may have delivered the service.</summary>
    public void Break()
    {
        Phase = MigrationPhase.Broken;
        IsSourceSettled |= IsHearsay;
        if (TargetState is MigrationTarget.StoppedEarly or MigrationTarget.FencedEarly) TargetState = MigrationTarget.MayHold;
    }

    /// <summary>The agent on the source has ended without delivering the service, so a fencing of the target counts after all.</summary>
    public void BreakUndelivered()
    {
        if (TargetState is MigrationTarget.FencedEarly or MigrationTarget.OutOfReach) TargetState = MigrationTarget.Settled;
        IsUndelivered = true;
        IsTargetUnguarded = false;
        EarlyAttempts.Clear();
        Break();
    }

    /// <summary>The source has been stopped, started or fenced.</summary>
    public void SettleSource()
    {
        IsSourceSettled = true;
        if (Phase != MigrationPhase.Arrived) Break();
    }

    /// <summary>The target has been fenced.</summary>
    /// <param name="id">The fencing operation.</param>
    /// <param name="isSelfReset">Whether the node was to reset itself.</param>
    public void FenceTarget(string id, bool isSelfReset)
    {
        var isEarly = MayDeliver;
        if (!isEarly) Phase = MigrationPhase.Broken;
        if (TargetState == MigrationTarget.Settled) return;
        if (isSelfReset && (isEarly || IsTargetUnguarded)) TargetState = MigrationTarget.OutOfReach;
        else if (isEarly) TargetState = MigrationTarget.FencedEarly;
        else if (!EarlyAttempts.Contains(id)) TargetState = MigrationTarget.Settled;
    }

    /// <summary>The target is known to run nothing. Only a later success of the source would disprove that.</summary>
    public void SettleTarget()
    {
        TargetState = MigrationTarget.Settled;
        if (!MayDeliver) Phase = MigrationPhase.Broken;
    }

    /// <summary>The target is a member, so the service can be stopped there, and its watchdog is armed.</summary>
    public void ReachTarget()
    {
        IsTargetUnguarded = false;
        if (TargetState is MigrationTarget.FencedEarly or MigrationTarget.OutOfReach) TargetState = MigrationTarget.MayHold;
    }

    public void NoteEarlyAttempt(string id)
    {
        if (!EarlyAttempts.Contains(id)) EarlyAttempts.Add(id);
    }
}

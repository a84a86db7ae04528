using Mainstay.Cib;

namespace Mainstay.Manager.Core;

/// <summary>
/// Read-only access to a core between inputs. Every result is a copy or immutable, so reads need not be recorded.
/// </summary>
public interface IManagerViews
{
    /// <summary>The current mode of this replica.</summary>
    ReplicaMode Mode { get; }

    /// <summary>Whether this node is a member of a cluster in which nothing runs and nothing is due.</summary>
    bool IsIdle { get; }

    /// <summary>
    /// Whether this node is a member with quorum, and no node can be fencing it. Such a node may go on although it cannot
    /// read the disks through which sbd would tell it to reset.
    /// </summary>
    bool IsUndisputedMember { get; }

    /// <summary>Whether remote nodes may only read the status and set their own attributes (<c>remote-node-access</c>).</summary>
    bool LimitsRemoteNodes { get; }

    /// <summary>The version of the CIB, which changes with its status too.</summary>
    CibVersion CibVersion { get; }

    /// <summary>How far this node is with stopping its resources.</summary>
    ShutdownProgress GetShutdownProgress();

    /// <summary>Whether each listed node is fenced, or being fenced. It is empty until this manager has joined.</summary>
    IReadOnlyDictionary<string, TargetFencing> GetFencingByNode();

    /// <summary>The CIB with its status; before the first join the configuration found on disk.</summary>
    CibDocument GetCib();

    /// <summary>
    /// The CIB with the edits that the coordinator makes before it plans. Its configuration is not the stored one, and must never
    /// be written back.
    /// </summary>
    CibDocument GetPredictionCib();

    /// <summary>
    /// The CIB without the probes that found nothing, which are most of a large cluster's status. It shows where
    /// resources run, but a plan made from it would probe again.
    /// </summary>
    CibDocument GetBriefCib();

    /// <summary>
    /// The options, the defaults and the nodes with their attributes. With an id, also that resource, the group or clone around it,
    /// and their histories. The result may have more than that. It is unfit for a plan, and for a write of whole sections.
    /// </summary>
    CibDocument GetCibExcerpt(string? resource);

    /// <summary>
    /// The current configuration, without status; null before there is any. It is not a copy and must not be changed.
    /// </summary>
    CibDocument? GetConfiguration();

    /// <summary>
    /// The CIB with the private attributes, for access checks. A user may see a private attribute if allowed to read a
    /// transient attribute of the same name and node.
    /// </summary>
    CibDocument GetCibWithPrivateAttributes();

    /// <summary>Run-time state.</summary>
    CoreStatus GetStatus();

    /// <summary>Transient and private attributes, by name, then node.</summary>
    IReadOnlyList<AttributeView> GetAttributes();

    /// <summary>Fencing operations, newest first, pending ones on top.</summary>
    IReadOnlyList<FencingEntry> GetFencingHistory();

    /// <summary>
    /// Whether a device may still act after its delay and its queue. A merge may have dropped the operation meanwhile, the
    /// target may have joined, and an unfencing must not undo a later fencing.
    /// </summary>
    bool IsFencingStillWanted(string fenceId);
}

using System.Globalization;
using System.Text.Json.Serialization;
using Mainstay.Cib;

namespace Mainstay.Manager.Core;

/// <summary>What the cluster knows of a node (spec/manager.md sections 7 and 12).</summary>
internal sealed class NodeRecord
{
    public uint Id { get; set; }

    public string Name { get; set; } = "";

    /// <summary>
    /// The incarnation of the manager that joined last. A new incarnation has lost its predecessor's state.
    /// </summary>
    public string Incarnation { get; set; } = "";

    /// <summary>Since when it is on the ring (seconds since 1970), 0 if it is not.</summary>
    public long RingSince { get; set; }

    /// <summary>Since when its manager is in the group (seconds since 1970), 0 if it is not.</summary>
    public long PeerSince { get; set; }

    /// <summary>Its manager has joined with the replicated state.</summary>
    public bool IsMember { get; set; }

    /// <summary>Whether the node is expected to be down, because it was fenced or has shut down cleanly.</summary>
    public bool IsExpectedDown { get; set; }

    /// <summary>Whether the node was fenced and the ring has not noticed its loss yet. It is treated as down.</summary>
    public bool IsFenced { get; set; }

    /// <summary>True from its <see cref="QuorumCommand.Rivals"/> entry until it is fenced or has joined; otherwise null.</summary>
    public bool? IsRival { get; set; }

    /// <summary>True from its join until the next report of quorum; otherwise null. See <see cref="FrozenPlaces"/>.</summary>
    public bool? HasJoinedSinceQuorum { get; set; }

    /// <summary>Its manager went away while the node stayed on the ring.</summary>
    public bool IsManagerLost { get; set; }

    /// <summary>
    /// The self-fencing time that the node last promised (<see cref="PulseCommand"/>). It is 0 without a watchdog, and
    /// null before the first report.
    /// </summary>
    public int? SelfResetMs { get; set; }

    /// <summary>Transient attributes by name.</summary>
    public OrdinalMap<NodeAttribute> Attributes { get; set; } = [];

    /// <summary>The scores that wait for the node's next manager (<see cref="PrimaryScores"/>); null for none.</summary>
    public OrdinalMap<NodeAttribute>? KeptScores { get; set; }

    /// <summary>Whether a shutdown was requested. The node's resources must leave it first.</summary>
    [JsonIgnore]
    public bool IsShuttingDown =>
        IsMember && Attributes.TryGetValue("shutdown", out var since) && since.Value is { Length: > 0 } and not "0";

    /// <summary>Whether a transient attribute puts the node into maintenance, which the configuration does not show.</summary>
    [JsonIgnore]
    public bool HasTransientMaintenance => CibBoolean.IsTrue(Attributes.GetValueOrDefault("maintenance")?.Value);

    /// <summary>
    /// The live migrations from this node that the target's history does not show yet, by resource id; null for none.
    /// Only the rules of 0.4.0 use this, instead of <see cref="StateSnapshot.Migrations"/>.
    /// </summary>
    public OrdinalMap<InFlightAction>? OpenMigrations { get; set; }

    /// <summary>Operation history by resource id.</summary>
    public OrdinalMap<ResourceHistory> History { get; set; } = [];

    /// <summary>
    /// The additional state of a remote or guest node; null for a ring node. A remote or guest node counts as a member
    /// while a member holds a connection to it.
    /// </summary>
    public RemoteRecord? Remote { get; set; }

    /// <summary>The node's id in the CIB: the number of a ring node, and the name of any other.</summary>
    [JsonIgnore]
    public string CibId => Remote is null ? Id.ToString(CultureInfo.InvariantCulture) : Name;
}

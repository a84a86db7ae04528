using System.Globalization;
using System.Text.Json.Serialization;

namespace Mainstay.Manager.Core;

/// <summary>What the cluster knows of a node (spec/manager.md sections 7 and 12).</summary>
internal sealed class NodeRecord
{
    public uint Id { get; set; }

    public string Name { get; set; } = "";

    /// <summary>Run of the manager that joined last; a new one has forgotten everything.</summary>
    public string Incarnation { get; set; } = "";

    /// <summary>Since when it is on the ring (seconds since 1970), 0 if it is not.</summary>
    public long RingSince { get; set; }

    /// <summary>Since when its manager is in the group (seconds since 1970), 0 if it is not.</summary>
    public long PeerSince { get; set; }

    /// <summary>Its manager has joined with the replicated state.</summary>
    public bool IsMember { get; set; }

    /// <summary>Its leaving is known: it was fenced or has shut down in order.</summary>
    public bool IsExpectedDown { get; set; }

    /// <summary>It was fenced, and the ring has not missed it yet: nobody counts on it.</summary>
    public bool IsFenced { get; set; }

    /// <summary>Its manager went away while the node stayed on the ring.</summary>
    public bool IsManagerLost { get; set; }

    /// <summary>
    /// What it last promised about being down by itself (<see cref="PulseCommand"/>); 0: no watchdog; null: it has said nothing yet.
    /// </summary>
    public int? SelfResetMs { get; set; }

    /// <summary>Transient attributes by name.</summary>
    public OrdinalMap<NodeAttribute> Attributes { get; set; } = [];

    /// <summary>It is asked to shut down: its resources are to leave it first.</summary>
    [JsonIgnore]
    public bool IsShuttingDown =>
        IsMember && Attributes.TryGetValue("shutdown", out var since) && since.Value is { Length: > 0 } and not "0";

    /// <summary>Live migrations from it of which the target's history says nothing yet, by resource id; null for none.</summary>
    public OrdinalMap<InFlightAction>? OpenMigrations { get; set; }

    /// <summary>Operation history by resource id.</summary>
    public OrdinalMap<ResourceHistory> History { get; set; } = [];

    /// <summary>
    /// What is special about a remote or guest node; null for a node of the ring. Such a node counts as a member while a member
    /// holds a connection to it.
    /// </summary>
    public RemoteRecord? Remote { get; set; }

    /// <summary>The node's id in the CIB: the number of a ring node, and the name of any other.</summary>
    [JsonIgnore]
    public string CibId => Remote is null ? Id.ToString(CultureInfo.InvariantCulture) : Name;
}

using Mainstay.Cib;

namespace Mainstay.Manager.Core;

/// <summary>Gives the parts of a <see cref="ManagerCore"/> read access to it, and lets them send commands.</summary>
internal interface IReplicaContext
{
    ManagerIdentity Identity { get; }

    /// <summary>The time of the input that is being handled.</summary>
    CoreTime Now { get; }

    ReplicaMode Mode { get; }

    /// <summary>The replicated state; null until this node has joined for the first time.</summary>
    ReplicatedState? State { get; }

    /// <summary>The nodes whose managers are in the process group. Only the core changes this set.</summary>
    SortedSet<uint> Group { get; }

    /// <summary>The ring's node list. Only the core changes it.</summary>
    SortedDictionary<uint, ListedNode> Directory { get; }

    /// <summary>The ring's latest report of quorum; null while there is none.</summary>
    RingQuorum? RingQuorum { get; }

    /// <summary>Whether the ring's configuration has a quorum device.</summary>
    bool HasQuorumDevice { get; }

    /// <summary>The protocol of this core. It is older if the core emulates a member of an earlier release.</summary>
    int Protocol { get; }

    /// <summary>Whether the protocol lets the members store each other's watchdog promises.</summary>
    bool SharesPromises { get; }

    /// <summary>Whether the protocol withdraws a promise before it is broken. A core that emulates release 0.4.0 does not.</summary>
    bool WithdrawsPromises => Protocol >= HelloCommand.Release5Protocol;

    /// <summary>The cluster properties that are in force now.</summary>
    ClusterOptionValues Options(ReplicatedState state);

    /// <summary>The name of a node for messages.</summary>
    string NameOf(uint id);

    /// <summary>A value that no manager has used before.</summary>
    string NextNonce();

    /// <summary>Multicasts a command in agreed order.</summary>
    void Send(Command command, CoreOutbox outbox);
}

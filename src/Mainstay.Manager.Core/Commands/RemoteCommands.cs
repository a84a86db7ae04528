namespace Mainstay.Manager.Core;

/// <summary>What a successful action of a connection resource means for its node (spec/remote.md section 7).</summary>
internal enum ConnectionChange
{
    /// <summary>The member has connected. Nothing is known of what runs on the node.</summary>
    Opened,

    /// <summary>The member has taken the connection over from another one, and the node's monitors run on.</summary>
    TakenOver,

    /// <summary>The member has stopped the connection.</summary>
    Closed,

    /// <summary>The daemon has ended during a maintenance, and has left its resources running.</summary>
    Released,

    /// <summary>The member has stopped its connection after the daemon has told it of the new owner.</summary>
    HandedOver,
}

/// <summary>What the cluster knows of an open connection.</summary>
/// <param name="Container">The resource that runs a guest node; null for a remote node.</param>
/// <param name="Daemon">The facts that the daemon has reported about itself.</param>
/// <param name="SelfResetMs">The time within which the host resets itself when it has lost the cluster; 0 if it does not.</param>
internal sealed record ConnectionFacts(string? Container, RemoteDaemonFacts Daemon, int SelfResetMs);

/// <summary>
/// A result of a connection resource that also changes the state of its node. Both are one command, so that no plan sees one
/// without the other.
/// </summary>
internal sealed record ConnectionResultCommand(ResultCommand Result, ConnectionChange Change, ConnectionFacts? Facts) : Command
{
    /// <inheritdoc cref="RemoteOpenedInput.Running"/>
    public IReadOnlyList<string>? Running { get; init; }
}

/// <summary>A member has lost its connection to a remote node without having stopped it.</summary>
internal sealed record ConnectionLostCommand(string Node, uint Owner) : Command;

/// <summary>The daemon of a remote node that has shut down cleanly listens again.</summary>
internal sealed record RemoteBackCommand(string Node) : Command;

/// <summary>The owner of remote nodes is about to extend their reset times (<see cref="HelloCommand.Release4Protocol"/>).</summary>
/// <param name="Nonce">Each member repeats it in a <see cref="PresentCommand"/> when it has applied this command.</param>
/// <param name="Nodes">The remote nodes.</param>
/// <param name="ResetMs">Their new time. If all members speak release 0.5.0, it can be 0, which ends the promises.</param>
internal sealed record LongerPromiseCommand(string Nonce, List<string> Nodes, int ResetMs) : Command;

/// <summary>A plan has stopped the machine of a guest node, which stands for its fencing.</summary>
/// <param name="Node">The guest node.</param>
/// <param name="Base">
/// The position from which the plan was made. A guest that has connected since is not affected.
/// </param>
internal sealed record GuestFencedCommand(string Node, long Base) : Command;

/// <summary>Remote nodes enter or leave maintenance.</summary>
internal sealed record RemoteMaintenanceCommand(List<string> Entering, List<string> Leaving) : Command;

/// <summary>An open connection, as its owner describes it in a hello.</summary>
/// <param name="Node">The remote node.</param>
/// <param name="Facts">What is known of the connection.</param>
/// <param name="Pending">The actions that the daemon has not answered yet.</param>
/// <param name="Attributes">The node's transient attributes as the owner knows them.</param>
internal sealed record HeldConnection(
    string Node, ConnectionFacts Facts, List<InFlightAction> Pending, OrdinalMap<NodeAttribute> Attributes);

namespace Mainstay.Manager.Core;

/// <summary>One attempt to reach the daemon of a remote node, and the connection that comes of it.</summary>
/// <param name="Node">The name of the remote node, which is also the id of its connection resource.</param>
/// <param name="Number">
/// Increases with every attempt of this manager, so that late events of an earlier attempt are recognised.
/// </param>
public readonly record struct RemoteSession(string Node, long Number);

/// <summary>The facts that a remote daemon reports when it is connected.</summary>
/// <param name="Description">The program and its version, for people.</param>
public sealed record RemoteDaemonFacts(string Description)
{
    /// <summary>How long the daemon has been running. It is null for Pacemaker before 2.1.6.</summary>
    public long? UptimeSeconds { get; init; }

    /// <summary>Whether the node joins in standby; null if it has no start state.</summary>
    public bool? StartsInStandby { get; init; }
}

/// <summary>What a remote daemon can signal without further data.</summary>
public enum RemoteSignal
{
    /// <summary>The daemon has answered a poke, or listens again after a shutdown.</summary>
    Alive,

    /// <summary>Another client has completed a handshake with the daemon.</summary>
    NewClient,

    /// <summary>The daemon wants to end, and asks the cluster to stop its resources.</summary>
    ShutdownRequest,
}

/// <summary>An event on a connection to a remote node.</summary>
public abstract record RemoteInput(RemoteSession Session) : CoreInput;

/// <summary>The daemon has accepted this member, and has passed the check of its watchdog.</summary>
public sealed record RemoteOpenedInput(RemoteSession Session, RemoteDaemonFacts Daemon) : RemoteInput(Session)
{
    /// <summary>The resources that the daemon has left running; null for none, and if it is no daemon of Mainstay 0.5.0.</summary>
    public IReadOnlyList<string>? Running { get; init; }
}

/// <summary>The connection has ended, or has not come about.</summary>
/// <param name="Session">The connection.</param>
/// <param name="Reason">The reason, as readable text.</param>
/// <param name="IsRefusal">Another attempt would fail too: a key is missing or wrong, or the daemon has refused.</param>
public sealed record RemoteClosedInput(RemoteSession Session, string Reason, bool IsRefusal) : RemoteInput(Session);

/// <summary>A signal of the daemon.</summary>
public sealed record RemoteSignalInput(RemoteSession Session, RemoteSignal Signal) : RemoteInput(Session);

/// <summary>An action has ended on the remote node, or a recurring one has a new result.</summary>
/// <param name="Session">The connection.</param>
/// <param name="Outcome">The result.</param>
/// <param name="Parameters">The action's parameters if another member has ordered it; otherwise null.</param>
public sealed record RemoteResultInput(RemoteSession Session, ActionOutcome Outcome, IReadOnlyDictionary<string, string>? Parameters)
    : RemoteInput(Session);

/// <summary>An instruction for a connection to a remote node.</summary>
public abstract record RemoteOutput(RemoteSession Session) : CoreOutput;

/// <summary>Connect once. The answer is <see cref="RemoteOpenedInput"/> or <see cref="RemoteClosedInput"/>.</summary>
/// <param name="Session">The new connection.</param>
/// <param name="Server">A host name or an address.</param>
/// <param name="Port">The port as configured; null for the default.</param>
/// <param name="WatchdogMs">The time within which the host must promise to reset itself; 0 for none, and null for a guest.</param>
public sealed record OpenRemote(RemoteSession Session, string Server, string? Port, int? WatchdogMs) : RemoteOutput(Session);

/// <summary>
/// Signal <see cref="RemoteSignal.Alive"/> when the port accepts connections again. There must be no handshake, because that would
/// fail the connection of any other member.
/// </summary>
public sealed record AwaitRemote(RemoteSession Session, string Server, string? Port) : RemoteOutput(Session);

/// <summary>End the connection or the attempt, and report no further events of it.</summary>
public sealed record CloseRemote(RemoteSession Session) : RemoteOutput(Session);

/// <summary>Allow the daemon a longer time for the reset that it has promised. It may keep the shorter one.</summary>
public sealed record ExtendRemotePromise(RemoteSession Session, int WatchdogMs) : RemoteOutput(Session);

/// <summary>Ask the daemon for a sign of life.</summary>
public sealed record PokeRemote(RemoteSession Session) : RemoteOutput(Session);

/// <summary>Tell the daemon whether the cluster stops its resources before it ends.</summary>
public sealed record AnswerRemoteShutdown(RemoteSession Session, bool IsAccepted) : RemoteOutput(Session);

/// <summary>A <see cref="RunAction"/>, <see cref="CancelAction"/> or <see cref="ForgetResource"/> for the remote node.</summary>
public sealed record RemoteOrder(RemoteSession Session, CoreOutput Order) : RemoteOutput(Session);

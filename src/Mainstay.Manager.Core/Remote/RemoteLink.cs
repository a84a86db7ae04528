using System.Text.Json.Serialization;

namespace Mainstay.Manager.Core;

/// <summary>The phase of a member's connection to a remote node.</summary>
internal enum LinkPhase
{
    /// <summary>An attempt to connect is under way.</summary>
    Connecting,

    /// <summary>An attempt has failed, and the next one is due later.</summary>
    Pausing,

    /// <summary>The member is connected.</summary>
    Open,

    /// <summary>The member is connected, and expects another member to take over.</summary>
    HandingOver,

    /// <summary>Another member has connected. This member forwards results until its connection is stopped.</summary>
    HandedOver,

    /// <summary>The daemon has shut down cleanly, and the member waits for it to listen again.</summary>
    AwaitingDaemon,

    /// <summary>The node has no owner. The member connects only to answer the questions that keep the node's watchdog fed.</summary>
    StandingIn,
}

/// <summary>The answer to a daemon's shutdown request.</summary>
internal enum ShutdownAnswer
{
    /// <summary>The daemon has not asked.</summary>
    None,

    /// <summary>The cluster stops the node's resources, and then the connection.</summary>
    Accepted,

    /// <summary>The node is in maintenance, so the daemon ends at once.</summary>
    Declined,

    /// <summary>The request will be declined when all members have recorded that the node's promise ends.</summary>
    Deferred,
}

/// <summary>One member's connection to a remote node, as data.</summary>
internal sealed class RemoteLink
{
    public RemoteSession Session { get; set; }

    public LinkPhase Phase { get; set; }

    /// <summary>The <c>start</c> or <c>migrate_from</c> that has made the connection, or the <c>stop</c> that has ended it.</summary>
    /// <remarks>A stand-in has no such action, and keeps only the daemon's address here.</remarks>
    public required RunAction Start { get; init; }

    /// <summary>When the start runs out of time, or when the wait for the daemon ends.</summary>
    public long LimitMs { get; set; }

    /// <summary>The time until which a planned takeover by another member is expected.</summary>
    public long TakeoverUntilMs { get; set; }

    /// <summary>When the next attempt to connect begins.</summary>
    public long RetryMs { get; set; }

    /// <summary>Why the last attempt has failed.</summary>
    public string Problem { get; set; } = "the host does not answer";

    /// <summary>The time within which the host must promise to reset itself; 0 for none.</summary>
    public int SelfResetMs { get; set; }

    /// <summary>What is known of the open connection; null before it is open.</summary>
    public ConnectionFacts? Facts { get; set; }

    /// <summary>The number of the remote node in the replicated state.</summary>
    public uint NodeId { get; set; }

    public ShutdownAnswer Shutdown { get; set; }

    /// <summary>The recurring monitors of the connection resource.</summary>
    public List<LinkMonitor> Monitors { get; set; } = [];

    /// <summary>The time under which the link is in the list of deadlines; null if it is not.</summary>
    public long? ListedMs { get; set; }

    public bool IsConnected => Phase is LinkPhase.Open or LinkPhase.HandingOver or LinkPhase.HandedOver;

    /// <summary>The resource that runs the guest; null for a remote node.</summary>
    public string? Container => Parameter("CRM_meta_container");

    public string Server => Parameter("server") ?? Parameter("addr") ?? Session.Node;

    public string? Port => Parameter("port");

    /// <summary>When something is due next; null if nothing is.</summary>
    public long? NextDueMs => Phase switch
    {
        LinkPhase.Connecting or LinkPhase.AwaitingDaemon => LimitMs,
        LinkPhase.Pausing => RetryMs,
        LinkPhase.StandingIn => RetryMs > 0 ? RetryMs : null,
        _ => Monitors.Count == 0 ? null : Monitors.Min(monitor => monitor.DueMs),
    };

    private string? Parameter(string name) => Start.Parameters.GetValueOrDefault(name) is { Length: > 0 } value ? value : null;
}

/// <summary>A recurring monitor of a connection. Each run is a poke.</summary>
internal sealed class LinkMonitor
{
    /// <summary>The key of the action; empty for the pokes that watch a hand-over.</summary>
    public required string TransitionKey { get; init; }

    /// <summary>Whether a plan has ordered it, and wants its results.</summary>
    [JsonIgnore]
    public bool IsPlanned => TransitionKey.Length > 0;

    public required int IntervalMs { get; init; }

    public required int TimeoutMs { get; init; }

    /// <summary>When the next poke is sent, or when the present one runs out of time.</summary>
    public long DueMs { get; set; }

    public bool AwaitsAnswer { get; set; }

    /// <summary>Whether the timeout of the current poke was extended, because this manager was busy.</summary>
    public bool IsExtended { get; set; }

    /// <summary>Whether the first success was reported. Later successes are not reported.</summary>
    public bool HasSucceeded { get; set; }
}

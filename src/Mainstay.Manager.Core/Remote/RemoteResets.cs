using System.Globalization;

namespace Mainstay.Manager.Core;

/// <summary>
/// Waits for remote nodes to reset themselves (spec/remote.md section 12). When it is connected, such a node promises
/// to be down within a given time after losing the cluster. Every member closes its connection to the node when the
/// wait begins.
/// </summary>
internal sealed class RemoteResets
{
    /// <summary>
    /// The least time to request if the cluster property is set to automatic. The node also loses the cluster when its
    /// owner is lost, so the time must be long enough to fence that member and to connect again.
    /// </summary>
    public const int AutomaticMs = 60_000;

    /// <summary>
    /// A margin, because the members close their connections at slightly different times.
    /// </summary>
    private const int MarginMs = 2000;

    /// <summary>The part of a promise that the daemon keeps for its watchdog, and the time to connect again.</summary>
    private const int ReconnectionMs = 20_000;

    /// <summary>The attribute of an action that replaces <see cref="AutomaticMs"/>.</summary>
    private const string AutomaticAttribute = "CRM_meta_automatic_reset_ms";

    private readonly OrdinalMap<Wait> _waits = [];

    public long DeadlineMs => _waits.Count == 0 ? long.MaxValue : _waits.Values.Min(wait => wait.DueMs);

    /// <summary>The time within which a remote node must promise to reset itself; 0 if the cluster does not count on it.</summary>
    /// <param name="state">The state of the cluster.</param>
    /// <param name="node">The remote node.</param>
    /// <param name="attributes">The attributes of the action that opens its connection.</param>
    public static int PromiseMs(ReplicatedState state, string node, IReadOnlyDictionary<string, string> attributes)
    {
        if (!SelfFencing.IsInForce(state)) return 0;

        // Every member computes the renewal of a promise for the replicated state, so all releases must read the list alike.
        // This is safe, because SelfFencing.WaitFor counts on no promise of a node that is not really listed.
        var isRenewal = state.FindRemote(node)?.Remote?.Facts is { SelfResetMs: > 0 };
        var configuration = state.Configuration;
        var isListed = isRenewal ? SelfFencing.IsListedLiterally(configuration, node) : SelfFencing.IsListed(configuration, node);
        if (!isListed) return 0;
        if (ConfiguredMs(state) is { } configuredMs) return configuredMs;
        var text = attributes.GetValueOrDefault(AutomaticAttribute);
        return int.TryParse(text, NumberStyles.None, CultureInfo.InvariantCulture, out var automaticMs) ? automaticMs : AutomaticMs;
    }

    /// <summary>
    /// Lengthens the automatic promises that a dispatch asks for, if the cluster needs that long to replace a lost owner.
    /// Otherwise every loss of a member would reset the healthy nodes that it was connected to.
    /// </summary>
    public static void AllowForTakeover(DispatchCommand dispatch, long takeoverMs)
    {
        var neededMs = AutomaticMsFor(takeoverMs);
        if (neededMs <= AutomaticMs) return;
        foreach (var action in dispatch.Actions.Where(action => action.OpensConnection))
        {
            action.Attributes[AutomaticAttribute] = neededMs.ToString(CultureInfo.InvariantCulture);
        }
    }

    /// <summary>The time that a new connection would ask for now; 0 if the cluster does not count on watchdogs.</summary>
    public static int WantedMs(ReplicatedState state, long takeoverMs)
    {
        if (!SelfFencing.IsInForce(state)) return 0;
        return ConfiguredMs(state) ?? AutomaticMsFor(takeoverMs);
    }

    /// <summary>Marks a dispatch that would otherwise renew the promise of a node which is no longer listed.</summary>
    public static DispatchCommand MarkUnlisted(ReplicatedState state, DispatchCommand dispatch)
    {
        if (!dispatch.Actions.Exists(RenewsWrongly)) return dispatch;
        return dispatch with { FollowsReferences = true };

        bool RenewsWrongly(InFlightAction action) =>
            action.OpensConnection
            && PromiseMs(state, action.ResourceId, action.Attributes) > 0
            && !SelfFencing.IsListed(state.Configuration, action.ResourceId);
    }

    /// <summary>How long to wait for a node; null if it has promised nothing.</summary>
    public static long? WaitMs(RemoteRecord remote) =>
        remote.Facts is { SelfResetMs: > 0 and var promisedMs } ? SelfFencingBounds.WaitMs(promisedMs) + MarginMs : null;

    /// <summary>
    /// Whether the wait must follow the fencing of a lost owner or stand-in, which may still keep the node from resetting itself.
    /// </summary>
    public static bool MustAwaitOwner(ReplicatedState state, string target) =>
        state.FindRemote(target)?.Remote is { } remote
        && (remote.LostStandIns ?? []).Append(remote.LastOwner)
            .Any(member => state.Data.Nodes.GetValueOrDefault(member) is { IsMember: false, IsExpectedDown: false });

    /// <summary>Whether a node would reset itself if the manager of another member hung unnoticed.</summary>
    public static bool DependsOnOthers(ReplicatedState state, uint self) => state.Data.AllSpeakRelease5
        && state.RemoteNodes.Any(node => node.Remote is { Facts.SelfResetMs: > 0, IsUp: true } remote && remote.Owner != self);

    public void Begin(FencingOperation operation, FenceAttempt attempt, long nowMs) =>
        _waits[operation.Id] = new Wait(attempt.Number, nowMs + attempt.TimeoutMs);

    /// <summary>Ends the waits whose time is over, and returns their results.</summary>
    public List<FenceDoneCommand> TakeOver(CoreTime now)
    {
        var results = new List<FenceDoneCommand>();
        foreach (var (id, wait) in _waits.Where(pair => pair.Value.DueMs <= now.MonotonicMs).ToList())
        {
            _waits.Remove(id);
            results.Add(new FenceDoneCommand(id, wait.Attempt, IsSuccess: true, IsUnanswered: false, "") { Time = now.WallMs });
        }

        return results;
    }

    public void Clear() => _waits.Clear();

    /// <summary>Saves or restores the waits.</summary>
    public void Keep(Checkpoint checkpoint) => checkpoint.Keep(_waits);

    private static int? ConfiguredMs(ReplicatedState state) =>
        SelfFencing.Option(state.TimelessOptions) is > 0 and var option ? (int)Math.Min(option, int.MaxValue / 2) : null;

    private static int AutomaticMsFor(long takeoverMs) => (int)Math.Clamp(takeoverMs + ReconnectionMs, AutomaticMs, int.MaxValue / 2);

    internal sealed record Wait(int Attempt, long DueMs);
}

using Mainstay.Cib;

namespace Mainstay.Manager.Core;

/// <content>
/// No plan replaces a lost owner during a maintenance, so a node with a watchdog would reset itself. The coordinator therefore stands
/// in: it connects, and the shell answers the daemon's questions. A stand-in runs no action and leaves no history.
/// </content>
internal sealed partial class RemoteLinks
{
    private const int StandInRetryMs = 3000;

    private static readonly string[] s_addressParameters = ["server", "addr", "port"];

    /// <summary>Begins and ends this member's connections as a stand-in.</summary>
    /// <param name="state">The state if this member is the coordinator; otherwise null.</param>
    /// <param name="outbox">Receives the outputs.</param>
    public void ReviewStandIns(ReplicatedState? state, CoreOutbox outbox)
    {
        if (_links.Count > 0)
        {
            var needless = _links.Values.Where(link => link.Phase == LinkPhase.StandingIn && !NeedsStandIn(state, link.Session.Node));
            foreach (var link in needless.ToList()) Remove(link, outbox);
        }

        if (state is null) return;
        foreach (var node in state.RemoteNodes.Where(node => node.Remote is { Owner: 0, IsInMaintenance: not null }))
        {
            if (!_links.ContainsKey(node.Name) && NeedsStandIn(state, node.Name)) BeginStandIn(state, node, outbox);
        }
    }

    private static bool NeedsStandIn(ReplicatedState? state, string node) =>
        state is { Data: { AllSpeakRelease5: true, Quorum.IsQuorate: true } }
        && state.FindRemote(node)?.Remote is { IsInMaintenance: not null, IsUp: true, Owner: 0, Facts.SelfResetMs: > 0 } remote
        && (remote.IsInMaintenance == true || HasLeftConnection(state.Data.Nodes.GetValueOrDefault(remote.LastOwner), node))
        && state.ConfiguredRemotes.Contains(node)
        && !state.IsBeingFenced(node)
        && !state.Data.InFlight.Values.Any(action => action.OpensConnection && action.ResourceId == node);

    /// <summary>The connection of an owner that has stopped during the maintenance stays blocked until that owner returns.</summary>
    private static bool HasLeftConnection(NodeRecord? owner, string connection) =>
        owner is { IsMember: false, IsExpectedDown: true }
        && owner.History.GetValueOrDefault(connection) is { } history
        && !LocalRest.IsStopped(history);

    /// <summary>An owner that was only cut off for a while must not take the stand-in's arrival for a failure.</summary>
    private bool ExpectsStandIn(RemoteLink link) => context.WithdrawsPromises && link.SelfResetMs > 0 && IsInMaintenance(link);

    private void BeginStandIn(ReplicatedState state, NodeRecord node, CoreOutbox outbox)
    {
        var connection = EffectiveResource.Of(state.ConfiguredRemotes.Find(node.Name)!.Definition);
        var address = new SmallMap<string>();
        foreach (var name in s_addressParameters)
        {
            if (connection.Parameter(name) is { } value) address[name] = value;
        }

        var start = new RunAction
        {
            CallId = 0,
            TransitionKey = "",
            ResourceId = node.Name,
            Class = "ocf",
            Provider = "pacemaker",
            Type = "remote",
            Name = "start",
            Parameters = address,
        };
        var link = new RemoteLink { Start = start, Phase = LinkPhase.StandingIn, SelfResetMs = node.Remote!.Facts!.SelfResetMs };
        _links[node.Name] = link;
        DialAsStandIn(link, outbox);
        var text = Message.Of(
            "event-remote-stand-in",
            $"{node.Name:node} has lost its owner during a maintenance. This node connects, so that its watchdog does not reset it");
        outbox.Add(new Trace(TraceTopic.Node, text, node.Name));
    }

    private void DialAsStandIn(RemoteLink link, CoreOutbox outbox)
    {
        link.Session = new RemoteSession(link.Start.ResourceId, ++_lastSession);
        link.RetryMs = 0;
        Schedule(link);
        outbox.Add(new OpenRemote(link.Session, link.Server, link.Port, link.SelfResetMs));
    }
}

using System.Globalization;

namespace Mainstay.Manager.Core;

/// <content>The actions that this member passes on to remote nodes, and their results.</content>
internal sealed partial class RemoteLinks
{
    /// <summary>Pacemaker marks results that no plan has asked for with this coordinator.</summary>
    private const string NoCoordinator = "xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx";

    private string ShutdownTime => context.Now.EpochSeconds.ToString(CultureInfo.InvariantCulture);

    /// <summary>Passes an action on to its node. It fails at once if this member has no connection to that node.</summary>
    public void Route(InFlightAction action, CoreOutbox outbox)
    {
        var link = _links.GetValueOrDefault(action.RemoteName);
        var isHeld = link is not null && IsHeld(link);
        var executor = isHeld ? _executors[action.RemoteName] : NewExecutor(action.NodeId);
        if (!isHeld && context.State?.FindRemote(action.RemoteName) is { } record) executor.ContinueAfter(record.History);

        context.Observe(action);
        var orders = new CoreOutbox();
        if (executor.Supersede(action, context.Now.WallMs) is { } superseded) context.Send(superseded, outbox);
        if (executor.Start(action, context.Now.WallMs, orders) is { } result) context.Send(result, outbox);
        if (isHeld)
        {
            PassOn(link!, orders, outbox);
            return;
        }

        FailUnanswered(executor, action, RemoteResults.NotConnected, outbox);
        context.StopObserving(action.NodeId);
    }

    /// <summary>A history on a remote node was erased, so its daemon forgets the resource.</summary>
    public void Forget(string node, string resource, CoreOutbox outbox)
    {
        if (_links.GetValueOrDefault(node) is not { } link || !IsHeld(link)) return;
        var orders = new CoreOutbox();
        _executors[node].Forget(resource, orders);
        PassOn(link, orders, outbox);
    }

    /// <summary>Forgets the last failure of a resource on a remote node, so that no hello brings it back.</summary>
    public void ForgetFailure(string node, string resource) => _executors.GetValueOrDefault(node)?.ForgetFailure(resource);

    /// <summary>The open connections for this member's hello; null if there are none.</summary>
    public List<HeldConnection>? ForHello()
    {
        var held = _links.Values
            .Where(IsHeld)
            .Select(link => new HeldConnection(link.Session.Node, link.Facts!, PlannedActionsOf(link), AttributesOf(link)))
            .ToList();
        return held.Count > 0 ? held : null;
    }

    private List<InFlightAction> PlannedActionsOf(RemoteLink link) =>
        [.. _executors[link.Session.Node].Pending.Where(action => !OwnCopies.IsOwnProbe(action.TransitionKey))];

    /// <summary>
    /// Whether this member serves a node. A member that has connected for a takeover may be lost before it reports
    /// that.
    /// </summary>
    private bool IsHeld(RemoteLink link) => link.Phase == LinkPhase.HandedOver
        ? context.State?.FindRemote(link.Session.Node)?.Remote?.Owner == context.Identity.NodeId
        : link.IsConnected;

    /// <summary>Fails an action for lack of a connection.</summary>
    private void FailUnanswered(LocalExecutor executor, InFlightAction action, RemoteResult result, CoreOutbox outbox)
    {
        if (context.State?.FindRemote(action.RemoteName) is { } node) result = UnconfirmedCopies.Unanswered(node, action, result);
        context.Finish(executor, Outcome(action.TransitionKey, result) with { RestartParameters = null }, outbox);
    }

    private static void PassOn(RemoteLink link, CoreOutbox orders, CoreOutbox outbox)
    {
        foreach (var order in orders.Items) outbox.Add(new RemoteOrder(link.Session, order));
    }

    private OrdinalMap<NodeAttribute> AttributesOf(RemoteLink link)
    {
        var attributes = new OrdinalMap<NodeAttribute>();
        foreach (var (name, value) in context.State?.FindRemote(link.Session.Node)?.Attributes ?? []) attributes[name] = value;

        // The request may have come while this member was away from the ring, and the daemon does not repeat it.
        if (link.Shutdown == ShutdownAnswer.Accepted) attributes.TryAdd("shutdown", new NodeAttribute(ShutdownTime, IsPrivate: false));
        return attributes;
    }

    private LocalExecutor NewExecutor(uint nodeId) => new(context.Identity.NodeName, nodeId) { IsRemote = true };

    private void TakeResult(RemoteLink link, RemoteResultInput result, CoreOutbox outbox)
    {
        var executor = _executors[link.Session.Node];
        if (executor.ResumeReload(result.Outcome) is { } reload)
        {
            outbox.Add(new RemoteOrder(link.Session, reload));
            return;
        }

        var key = result.Outcome.TransitionKey;
        if (result.Parameters is { } parameters && executor.Complete(key, parameters) is { } inherited) context.Observe(inherited);

        // The remote host's clock is not trusted: failures expire by this time, and results on two nodes are ordered by it.
        context.Finish(executor, result.Outcome with { LastChange = context.Now.EpochSeconds }, outbox);
    }

    private InFlightAction UnplannedStop(RemoteLink link)
    {
        var attributes = new SmallMap<string>();
        foreach (var (name, value) in link.Start.Parameters) attributes[name] = value;
        return new InFlightAction
        {
            TransitionKey = new TransitionKey((int)(link.Session.Number % int.MaxValue), -1, 0, NoCoordinator).ToString(),
            NodeId = context.Identity.NodeId,
            Key = $"{link.Session.Node}_stop_0",
            ResourceId = link.Session.Node,
            Class = link.Start.Class,
            Provider = link.Start.Provider,
            Type = link.Start.Type,
            Task = "stop",
            Attributes = attributes,
        };
    }
}

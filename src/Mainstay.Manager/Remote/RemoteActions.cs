using System.Xml.Linq;
using Mainstay.Agents;
using Mainstay.Manager.Core;
using Mainstay.Manager.Local;
using Mainstay.RemoteProtocol;
using CoreCancel = Mainstay.Manager.Core.CancelAction;

namespace Mainstay.Manager.Remote;

/// <summary>
/// The resource actions on one connection. A daemon handles requests in their order, so none waits for the reply to the one before.
/// </summary>
/// <param name="session">The connection.</param>
/// <param name="services">What all connections share.</param>
/// <param name="nextNumber">Gives the number for a request.</param>
/// <param name="send">Sends a request with its number. It returns false if the request is too large.</param>
internal sealed class RemoteActions(RemoteSession session, RemoteServices services, Func<int> nextNumber, Func<XElement, int, bool> send)
{
    private static readonly TimeSpan s_metadataPatience = TimeSpan.FromSeconds(1);
    private static readonly TimeSpan s_metadataGlance = TimeSpan.FromMilliseconds(10);
    private static readonly AgentId s_unknownAgent = new(AgentStandard.Unknown, "", "");

    private readonly Lock _gate = new();
    private readonly Dictionary<string, AgentId> _registered = new(StringComparer.Ordinal);

    /// <summary>The actions that the daemon has not confirmed yet, by the numbers of their requests.</summary>
    private readonly Dictionary<int, ResourceAction> _unconfirmed = [];

    /// <summary>The actions of this member that can still have a result, by their transition keys.</summary>
    private readonly Dictionary<string, ResourceAction> _ordered = new(StringComparer.Ordinal);

    /// <summary>The transition keys of the actions that have no result yet.</summary>
    private readonly HashSet<string> _unanswered = new(StringComparer.Ordinal);

    /// <summary>
    /// The agents whose meta-data has timed out. The reader waits in full only once for each, because it must also read
    /// the pokes.
    /// </summary>
    private readonly HashSet<AgentId> _slowAgents = [];

    /// <summary>Passes on an order of the core.</summary>
    public void Order(CoreOutput order)
    {
        lock (_gate)
        {
            switch (order)
            {
                case RunAction run: Run(ExecutorActions.Of(run)); break;
                case CoreCancel cancel: Send(ExecutorMessages.Cancel(cancel.ResourceId, cancel.Name, cancel.IntervalMs)); break;
                case ForgetResource forget: Forget(forget.ResourceId); break;
                default: throw new InvalidOperationException($"no way to carry out {order.GetType().Name} on a remote node");
            }
        }
    }

    /// <summary>
    /// Handles a reply. The daemon sends no result for a refused action, so this method reports the failure.
    /// </summary>
    public void TakeReply(XElement reply)
    {
        lock (_gate)
        {
            if (!_unconfirmed.Remove(reply.Count(ExecutorMessages.NumberName), out var action)) return;
            if (reply.Number("lrmd_rc") is < 0 and var code) Refuse(action, $"The remote daemon refused the action with code {code}");
        }
    }

    /// <summary>Passes a result on to the core.</summary>
    /// <returns>Whether this member has asked for it: it is the first result of an ordered action, or its cancellation.</returns>
    public async Task<bool> TakeResultAsync(XElement notification)
    {
        var result = ExecutorMessages.ReadResult(notification, s_unknownAgent);

        // Pacemaker reports "pending" while systemd is still starting a unit. The real result follows.
        if (result.Status == ExecutionStatus.Pending) return true;
        ResourceAction? action;
        bool isFirst;
        lock (_gate)
        {
            isFirst = _unanswered.Remove(result.Action.Tag);
            action = _ordered.GetValueOrDefault(result.Action.Tag);
            if (action?.IsRecurring == false || result.Status == ExecutionStatus.Cancelled) _ordered.Remove(result.Action.Tag);
        }

        var metadata = action is null ? null : await FindMetadataAsync(action.Agent).ConfigureAwait(false);
        var parameters = action is null ? result.Parameters : null;

        // Pacemaker's daemon and those of earlier releases pass an agent's words on as they are.
        var known = action?.Parameters ?? result.Parameters;
        result = result with { ExitReason = SecretVeil.Of(known, known).HideReason(result.ExitReason) };
        var outcome = ExecutorActions.OutcomeOf(result, metadata);
        if (action?.Name == "meta-data" && ExecutorMessages.ReadReloadAction(notification) is { } reload)
        {
            outcome = outcome with { ReloadAction = reload };
        }

        services.Loop.Post(new RemoteResultInput(session, outcome, parameters));
        return isFirst || (action is not null && result.Status == ExecutionStatus.Cancelled);
    }

    private void Send(XElement request) => send(request, nextNumber());

    private void Run(ResourceAction action)
    {
        if (_registered.GetValueOrDefault(action.ResourceId) != action.Agent)
        {
            Send(ExecutorMessages.Register(action.ResourceId, action.Agent));
            _registered[action.ResourceId] = action.Agent;
        }

        // The daemon goes on with a recurring action that it has, under the new key.
        var replaced = action.IsRecurring ? _ordered.Values.FirstOrDefault(earlier => earlier.Key == action.Key) : null;
        if (replaced is not null) Drop(replaced);

        var number = nextNumber();
        _ordered[action.Tag] = action;
        _unanswered.Add(action.Tag);
        _unconfirmed[number] = action;
        if (!send(ExecutorMessages.Execute(action), number)) Refuse(action, "The action's parameters are too large for a remote node");
    }

    private void Drop(ResourceAction action)
    {
        _ordered.Remove(action.Tag);
        _unanswered.Remove(action.Tag);
    }

    private void Refuse(ResourceAction action, string reason)
    {
        Drop(action);
        _registered.Remove(action.ResourceId);
        var outcome = new ActionOutcome
        {
            TransitionKey = action.Tag,
            ExitCode = OcfExitCode.Generic,
            Status = (int)ExecutionStatus.Error,
            ExitReason = reason,
        };
        services.Loop.Post(new RemoteResultInput(session, outcome, Parameters: null));
    }

    private void Forget(string resource)
    {
        var actions = _ordered.Values.Where(action => action.ResourceId == resource).ToList();
        foreach (var action in actions.Where(action => action.IsRecurring))
        {
            Send(ExecutorMessages.Cancel(resource, action.Name, action.IntervalMs));
        }

        // The daemon would drop the results of any other actions together with the resource.
        if (!actions.TrueForAll(action => action.IsRecurring)) return;
        _registered.Remove(resource);
        Send(ExecutorMessages.Unregister(resource));
    }

    /// <summary>This member's agent of the same name tells which parameters can be reloaded. It need not be installed.</summary>
    private async Task<AgentMetadata?> FindMetadataAsync(AgentId agent)
    {
        if (agent.Standard != AgentStandard.Ocf) return null;
        try
        {
            var fetch = services.Catalog.GetMetadataAsync(agent, refresh: false, CancellationToken.None);
            return await fetch.WaitAsync(_slowAgents.Contains(agent) ? s_metadataGlance : s_metadataPatience).ConfigureAwait(false);
        }
        catch (TimeoutException)
        {
            _slowAgents.Add(agent);
            return null;
        }
    }
}

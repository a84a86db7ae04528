using Mainstay.Api;
using Mainstay.Hosts.Trust;
using Mainstay.Node.Api;

namespace Mainstay.Node;

/// <summary>Every request passes here with its route before it is served.</summary>
internal sealed class Gate(Auditor auditor)
{
    /// <summary>
    /// Why the caller is refused; null for one who is let in. The refusal of a known caller gets an audit entry. That
    /// of a stranger gets none, because anybody could then push the real entries out of the log.
    /// </summary>
    /// <param name="route">What is asked for.</param>
    /// <param name="caller">Who asks; null for a stranger.</param>
    /// <param name="source">The caller's address.</param>
    /// <param name="action">The request in words, without secrets.</param>
    public ApiReport? Refuse(NodeRoute route, Principal? caller, string source, string action)
    {
        var refusal = AccessDecision.Refuse(caller, route.Permission, action);
        if (refusal is not null && caller is not null) auditor.Add(caller.Name, source, action, refusal.Code);
        return refusal;
    }
}

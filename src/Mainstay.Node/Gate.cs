using Mainstay.Api;
using Mainstay.Hosts.Trust;
using Mainstay.Node.Api;

namespace Mainstay.Node;

/// <summary>The access check that every request passes before it is served.</summary>
internal sealed class Gate(Auditor auditor)
{
    /// <summary>
    /// Returns why the caller is refused, or null if access is granted. Only refusals of authenticated callers are
    /// audited, because otherwise anybody could push the real entries out of the log.
    /// </summary>
    /// <param name="route">The requested route.</param>
    /// <param name="caller">The caller, or null if it is not authenticated.</param>
    /// <param name="source">The caller's address.</param>
    /// <param name="action">The request in words, without secrets.</param>
    public ApiReport? Refuse(NodeRoute route, Principal? caller, string source, string action)
    {
        var refusal = AccessDecision.Refuse(caller, route.Permission, action);
        if (refusal is not null && caller is not null) auditor.Add(caller.Name, source, action, refusal.Code);
        return refusal;
    }
}

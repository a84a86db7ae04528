using Mainstay.Cib;
using Mainstay.Manager.Api;
using Mainstay.Manager.Core;
using Mainstay.Reports;

namespace Mainstay.Manager.Remote.Proxy;

/// <summary>
/// The remote node on whose behalf the proxy acts. Every request runs as an unprivileged user with the node's name,
/// regardless of which user runs the tool (spec/remote.md section 9).
/// </summary>
/// <param name="Node">The remote node.</param>
/// <param name="IsGuest">Whether it is a guest or a bundle's replica.</param>
/// <param name="Tools">What its tools understand.</param>
/// <param name="Services">What all connections share.</param>
internal sealed record ProxyContext(string Node, bool IsGuest, ToolGeneration Tools, RemoteServices Services)
{
    /// <summary>The answer to all that <c>remote-node-access=limited</c> forbids.</summary>
    public static readonly Refused Forbidden = new(AnswerCodes.Permission, Message.Of(
        "remote-access-limited",
        "Permission denied: remote-node-access is 'limited', so a remote node may only read the status and set its own attributes."));

    private static readonly TimeSpan s_requestLimit = TimeSpan.FromMinutes(10);

    public ManagerLoop Loop => Services.Loop;

    /// <summary>The member that holds the connection.</summary>
    public string Owner => Services.Identity.NodeName;

    public bool IsOwnName(string? node) => string.Equals(node, Node, StringComparison.OrdinalIgnoreCase);

    /// <summary>Whether the node may only read the status and set its own attributes.</summary>
    public Task<bool> IsLimitedAsync() => Loop.QueryAsync(static core => core.LimitsRemoteNodes);

    /// <summary>What the access control lists let the node see.</summary>
    public Task<CallerView> ViewAsync(Func<IManagerViews, CibDocument> read, bool withPrivate = false) =>
        CallerView.OfAsync(Loop, new ApiCaller(Node, [], IsPrivileged: false), read, withPrivate);

    /// <summary>The node's view for a query that needs only the nodes of the CIB.</summary>
    public Task<CallerView> ViewNodesAsync(bool withPrivate = false) =>
        ViewAsync(static core => core.GetCibExcerpt(resource: null), withPrivate);

    /// <summary>Makes a request of the core, which applies the access control lists.</summary>
    public async Task<RequestAnswer> AskAsync(Func<long, Request> make, CancellationToken ended)
    {
        using var limit = CancellationTokenSource.CreateLinkedTokenSource(ended);
        limit.CancelAfter(s_requestLimit);
        return await Loop.RequestAsync(id => make(id) with { User = new RequestUser(Node, []) }, limit.Token).ConfigureAwait(false);
    }
}

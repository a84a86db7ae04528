using Mainstay.Api;
using Mainstay.Hosts;
using Mainstay.Hosts.Trust;
using Mainstay.Node.Api;
using Mainstay.Reports;
using Microsoft.AspNetCore.Http;
using Yarp.ReverseProxy.Forwarder;

namespace Mainstay.Node;

/// <summary>
/// Serves <c>/ui/</c> by forwarding the requests of signed-in users to the web interface's process
/// (docs/internals/adr/0007-web-interface.md).
/// </summary>
internal sealed class WebProxyEndpoint(
    WebProcess process, Callers callers, Gate gate, EventFeeds feeds, IHttpForwarder forwarder, AgentSettings settings, OpenIdSignIn openId)
{
    /// <summary>The root path of the web interface, which is the same as pcsd's.</summary>
    public const string Root = "/ui/";

    /// <summary>The one page that needs no session.</summary>
    public const string SignIn = Root + "sign-in";

    // Only the node's own scripts may run, even if content is injected into a page. Inline styles are allowed because
    // the components use style attributes.
    private const string Policy = "default-src 'self'; style-src 'self' 'unsafe-inline'; img-src 'self' data:; object-src 'none'; "
        + "base-uri 'self'; form-action 'self'; frame-ancestors 'none'";

    private static readonly string[] s_open = [Root + "assets/", Root + "_content/"];

    private static readonly NodeRoute s_signIn = new("GET " + SignIn, RoutePermission.Anybody, RouteEffect.Reads);

    // The interface has no rights of its own: it makes each change through the API, with the user's session.
    private static readonly NodeRoute s_pages =
        new("GET " + Root, RoutePermission.OfScope(ApiScopes.Read), RouteEffect.Reads);

    /// <summary>Its routes: the page for signing in with its styles and scripts, and all other pages.</summary>
    public static IReadOnlyList<NodeRoute> Routes => [s_signIn, .. OpenIdSignIn.Routes, s_pages];

    /// <summary>Whether a path is the interface's.</summary>
    public static bool Owns(string path) => path is "/" or "/ui" || path.StartsWith(Root, StringComparison.Ordinal);

    /// <summary>Answers one request.</summary>
    public async Task HandleAsync(HttpContext context, CancellationToken stopping)
    {
        var (path, headers) = (context.Request.Path.Value!, context.Response.Headers);
        (headers.ContentSecurityPolicy, headers.XContentTypeOptions, headers["Referrer-Policy"]) = (Policy, "nosniff", "same-origin");
        try
        {
            if (string.Equals(settings["PCSD_DISABLE_GUI"], "true", StringComparison.OrdinalIgnoreCase))
            {
                throw new ApiException(ApiCodes.NotFound, Message.Of(
                    "web-interface-disabled", "the web interface is switched off by PCSD_DISABLE_GUI"));
            }

            if (OpenIdSignIn.Owns(context.Request))
            {
                await openId.HandleAsync(context);
                return;
            }

            if (path == SignIn) context.Request.Headers[OpenIdProvider.OfferHeader] = openId.IsOffered ? "yes" : null;
            if (context.Request.Method != "GET" || context.Request.Headers.Upgrade.Count > 0) Callers.RefuseOtherSites(context);
            var isOpen = context.Request.Method == "GET" && !path.Contains('%', StringComparison.Ordinal)
                && (path == SignIn || Array.Exists(s_open, folder => path.StartsWith(folder, StringComparison.Ordinal)));
            var caller = isOpen ? null : await callers.FindAsync(context);
            var action = $"{context.Request.Method} {path}";
            if (gate.Refuse(isOpen ? s_signIn : s_pages, caller?.Principal, caller?.Source ?? "", action) is not null)
            {
                context.Response.Redirect(SignInBefore(context.Request));
                return;
            }

            // The state is read while the process starts and the page is put together.
            if (caller is not null && context.Request.Headers["Sec-Fetch-Dest"] == "document") _ = feeds.PrepareAsync(caller.View);
            if (path.Length < Root.Length) context.Response.Redirect(Root);
            else await ForwardAsync(context, stopping);
        }
        catch (Exception error) when (error is ApiException or HostException)
        {
            context.Response.StatusCode = error is ApiException refusal ? ApiCodes.StatusOf(refusal.Problem.Code) : 503;
            context.Response.ContentType = "text/plain; charset=utf-8";
            await context.Response.WriteAsync(error.Message + "\n", context.RequestAborted);
        }
    }

    // Links from alerts and tickets name a page. The browser checks that name, and goes there after the sign-in.
    private static string SignInBefore(HttpRequest request)
    {
        var path = request.Path.Value!;
        if (path.Length <= Root.Length || request.Headers["Sec-Fetch-Dest"] != "document") return SignIn;
        return $"{SignIn}?next={Uri.EscapeDataString(path[Root.Length..] + request.QueryString.Value)}";
    }

    private async Task ForwardAsync(HttpContext context, CancellationToken stopping)
    {
        var connection = await process.EnterAsync();
        try
        {
            await forwarder.SendAsync(
                context, "http://localhost", connection, ForwarderRequestConfig.Empty, HttpTransformer.Default, stopping);
        }
        finally
        {
            process.Leave();
        }
    }
}

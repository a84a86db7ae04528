using System.Net;
using System.Text;
using Mainstay.Hosts;
using Mainstay.Hosts.Calls;
using Mainstay.Hosts.Trust;
using Mainstay.Node.Api;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Http.Features;

namespace Mainstay.Node;

/// <summary>From a request to its answer: who calls, with which rights, and what (spec/pcsd-protocol.md sections 1, 2 and 4.1).</summary>
internal sealed class NodeRoutes(
    LocalHost host, CallTable calls, IAccounts accounts, LoginThrottle throttle, Auditor auditor, TimeProvider clock)
{
    private const int LoginSizeMax = 16 << 10;
    private const int CallSizeMax = 64 << 20;
    private const string Remote = "/remote/";
    private readonly IssuedTokens _tokens = new(host.Paths, clock);

    /// <summary>Answers one request.</summary>
    public async Task HandleAsync(HttpContext context)
    {
        var (status, body) = await AnswerAsync(context);
        var (response, content) = (context.Response, Encoding.UTF8.GetBytes(body));
        (response.StatusCode, response.ContentLength) = (status, content.Length);
        response.ContentType ??= "text/plain; charset=utf-8";
        (response.Headers.CacheControl, response.Headers.XContentTypeOptions) = ("no-store", "nosniff");
        await response.Body.WriteAsync(content, context.RequestAborted);
    }

    /// <summary>The caller's address; null on the local socket.</summary>
    public static IPAddress? Source(HttpContext context) =>
        context.Connection.RemoteIpAddress is { IsIPv4MappedToIPv6: true } mapped ? mapped.MapToIPv4() : context.Connection.RemoteIpAddress;

    private static async Task<HostCall> ReadAsync(HttpContext context, string name, int sizeMax, string? query)
    {
        context.Features.GetRequiredFeature<IHttpMaxRequestBodySizeFeature>().MaxRequestBodySize = sizeMax;
        using var form = new MemoryStream();
        form.Write(Encoding.UTF8.GetBytes(query?.TrimStart('?') + "&"));
        await context.Request.Body.CopyToAsync(form, context.RequestAborted);
        return HostCall.FromForm(name, form.ToArray());
    }

    // Not the framework's reader: pcs sends base64 unescaped, and pcsd repeats names.
    private static string? Cookie(HttpContext context, string name) => string.Join(';', context.Request.Headers.Cookie.ToArray()).Split(';')
        .Select(part => part.Split('=', 2, StringSplitOptions.TrimEntries))
        .FirstOrDefault(pair => pair[0] == name && pair is [_, not ""])?[1];

    private async Task<(int Status, string Body)> AnswerAsync(HttpContext context)
    {
        if (context.Request.Method is not ("GET" or "POST")) return (405, "Method Not Allowed");
        var path = context.Request.Path.Value ?? "";
        var name = path == "/capabilities" ? path[1..] : path.StartsWith(Remote, StringComparison.Ordinal) ? path[Remote.Length..] : path;
        try
        {
            if (path == "/metrics") return await MetricsAsync(context);
            if (name is "auth" or "mainstay_join")
            {
                return await LogInAsync(context, await ReadAsync(context, name, LoginSizeMax, query: null));
            }

            if (Caller(context) is not var (user, rights)) return (401, """{"notauthorized":"true"}""");
            var origin = context.Request.Headers[HostCall.OriginHeader] is [{ } escaped] ? Uri.UnescapeDataString(escaped) : null;
            var call = await ReadAsync(context, name, CallSizeMax, context.Request.QueryString.Value) with
            {
                Rights = rights,
                Origin = origin,
            };
            if (calls.IsChange(name) || name == RelayedCommands.Route) Log(context, $"{user} asks for {name}");
            return (200,
                await Background.RunAsync(() => name == RelayedCommands.Route ? RelayedCommands.Run(host, call) : calls.Serve(call)));
        }
        catch (HostException error)
        {
            if (error.Layer != HostLayer.Version) Log(context, $"{name}: {error.Message}");
            return (error.Layer switch { HostLayer.Version => 404, HostLayer.Permission => 403, _ => 400 }, error.Message);
        }
        catch (BadHttpRequestException error)
        {
            return (error.StatusCode, error.Message);
        }
        catch (Exception error) when (!context.RequestAborted.IsCancellationRequested)
        {
            Log(context, $"{name}: {error}");
            return (500, "Internal Server Error");
        }
    }

    /// <summary>The tool reads them, so that this daemon stays small and knows no scheduler.</summary>
    private async Task<(int Status, string Body)> MetricsAsync(HttpContext context)
    {
        if (context.Request.Headers.Authorization.ToString().Split(' ', 2) is not [var scheme, var token]
            || !scheme.Equals("Bearer", StringComparison.OrdinalIgnoreCase) || !_tokens.ReadsMetrics(token.Trim()))
        {
            context.Response.Headers.WWWAuthenticate = "Bearer";
            return (401, "Metrics take the token that 'mainstay metrics enable FOLDER' makes on a node\n");
        }

        var text = await Background.RunAsync(() => host.Tool("metrics").OrFail("Reading the metrics"));
        context.Response.ContentType = "application/openmetrics-text; version=1.0.0; charset=utf-8";
        return (200, text);
    }

    /// <summary>Groups are looked up at every request, so that leaving one counts at once.</summary>
    private (string User, HostRights Rights)? Caller(HttpContext context)
    {
        if (_tokens.UserOf(Cookie(context, "token")) is not { } user) return null;
        if (user != HostPermissions.Superuser)
        {
            var groups = accounts.GroupsOf(user);
            return groups.Contains(HostPermissions.Group, StringComparer.Ordinal)
                ? (user, HostPermissions.Of(host.Paths, user, groups))
                : null;
        }

        user = Cookie(context, "CIB_user") ?? user;
        var told = Cookie(context, "CIB_user_groups") is { } text ? HostCall.Decode(Uri.UnescapeDataString(text), "CIB_user_groups") : [];
        return (user, HostPermissions.Of(host.Paths, user, Encoding.UTF8.GetString(told).Split(' ')));
    }

    /// <summary>A refusal is an empty answer, as pcs expects it.</summary>
    private async Task<(int Status, string Body)> LogInAsync(HttpContext context, HostCall call)
    {
        var (isJoin, source) = (call.Name != "auth", Source(context)!);
        var who = isJoin ? $"host '{call.Required("name")}' by invitation" : $"user '{call.Required("username")}'";
        if (throttle.Admit(source) is not { } wait)
        {
            Log(context, $"login of {who} not tried: too many have failed");
            return (429, "Too many failed logins from this address: try again in a minute");
        }

        await Task.Delay(wait, clock, context.RequestAborted);
        var token = await Background.RunAsync(() => isJoin ? Join(call, source) : Authenticate(call));
        if (token is not null) throttle.Succeeded(source);
        Log(context, token is null ? $"failed login of {who}" : $"login of {who}");
        return (200, token ?? "");
    }

    private string? Authenticate(HostCall call) =>
        accounts.LogIn(call.Required("username"), call["password"] ?? "") is { } user ? _tokens.Issue(user) : null;

    private string? Join(HostCall call, IPAddress source)
    {
        var guest = KnownHost.Of(call.Required("name"), call.Data);
        if (!_tokens.Redeem(call.Required("invitation"))) return null;
        new KnownHosts(host.Paths.AgentDir).Change(
            [HostAddresses.Resolve(guest.Address).Count > 0 ? guest : guest with { Address = source.ToString() }]);
        return _tokens.Issue(HostPermissions.Superuser);
    }

    private void Log(HttpContext context, string message) => auditor.Log($"{Source(context)}: {message}");
}

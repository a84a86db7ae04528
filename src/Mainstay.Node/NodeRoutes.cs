using System.Net;
using System.Text;
using Mainstay.Api;
using Mainstay.Hosts;
using Mainstay.Hosts.Calls;
using Mainstay.Hosts.Trust;
using Mainstay.Node.Api;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Http.Features;

namespace Mainstay.Node;

/// <summary>pcsd's routes and Mainstay's further calls (spec/pcsd-protocol.md sections 1 and 2).</summary>
internal sealed class NodeRoutes(
    CallTable calls, PcsdCallers callers, PcsdLogins logins, MetricsEndpoint metrics, Gate gate, Auditor auditor)
{
    private const int LoginSizeMax = 16 << 10;
    private const int CallSizeMax = 64 << 20;
    private const string Remote = "/remote/";
    private const string NotAuthorized = """{"notauthorized":"true"}""";

    /// <summary>All routes that this class serves.</summary>
    public IEnumerable<NodeRoute> Routes => [MetricsEndpoint.Route, .. PcsdLogins.Routes, .. calls.Routes];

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

    private static bool WantsReasons(HttpContext context) => context.Request.Headers.ContainsKey(HostReason.Header);

    private static void SendReason(HttpContext context, HostException failure)
    {
        if (!WantsReasons(context)) return;
        foreach (var (name, value) in HostReason.Headers(failure)) context.Response.Headers[name] = value;
    }

    private static async Task<HostCall> ReadAsync(HttpContext context, string name, int sizeMax, string? query)
    {
        context.Features.GetRequiredFeature<IHttpMaxRequestBodySizeFeature>().MaxRequestBodySize = sizeMax;
        using var form = new MemoryStream();
        form.Write(Encoding.UTF8.GetBytes(query?.TrimStart('?') + "&"));
        await context.Request.Body.CopyToAsync(form, context.RequestAborted);
        return HostCall.FromForm(name, form.ToArray());
    }

    private async Task<(int Status, string Body)> AnswerAsync(HttpContext context)
    {
        if (context.Request.Method is not ("GET" or "POST")) return (405, "Method Not Allowed");
        var path = context.Request.Path.Value ?? "";
        var name = path == "/capabilities" ? path[1..] : path.StartsWith(Remote, StringComparison.Ordinal) ? path[Remote.Length..] : path;
        try
        {
            if (name == MetricsEndpoint.Route.Name) return await metrics.AnswerAsync(context);
            if (PcsdLogins.Routes.FirstOrDefault(route => route.Name == name) is { } login)
            {
                if (gate.Refuse(login, caller: null, $"{Source(context)}", name) is not null)
                {
                    return (401, NotAuthorized);
                }
                var form = await ReadAsync(context, name, LoginSizeMax, query: null);
                return await logins.AnswerAsync(form, Source(context)!, context.RequestAborted);
            }

            return await CallAsync(context, name);
        }
        catch (HostException error)
        {
            if (error.Layer != HostLayer.Version) Log(context, $"{name}: {error.Message}");
            SendReason(context, error);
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

    private async Task<(int Status, string Body)> CallAsync(HttpContext context, string name)
    {
        var source = $"{Source(context)}";
        var caller = await callers.FindAsync(context);
        if (calls.RouteOf(name) is not { } route)
        {
            return caller is null ? (401, NotAuthorized) : (404, "Unknown Request");
        }

        // The body of an unauthenticated request is not read.
        var call = caller is null
            ? HostCall.Of(name)
            : await ReadAsync(context, name, CallSizeMax, context.Request.QueryString.Value);
        var origin = context.Request.Headers[HostCall.OriginHeader] is [{ } escaped]
            ? Uri.UnescapeDataString(escaped)
            : null;
        call = call with { Caller = caller, Origin = origin, IsPlain = !WantsReasons(context) };
        return await Background.RunAsync(() => Serve(context, route, call, source));
    }

    private (int Status, string Body) Serve(HttpContext context, NodeRoute route, HostCall call, string source)
    {
        var action = calls.Describe(call);
        if (gate.Refuse(route, call.Caller, source, action) is { } refusal)
        {
            if (refusal.Code == ApiCodes.NotSignedIn) return (401, NotAuthorized);
            var denial = HostCall.Denial(refusal);
            SendReason(context, denial);
            return (403, denial.Message);
        }

        // The first audit entry is written before the change begins, because the node may go down before it ends.
        var isChange = route.Effect == RouteEffect.Changes;
        if (isChange) Audit(TaskStates.Running);
        try
        {
            var answer = calls.Answer(call);
            if (isChange) Audit(answer.HasFailed ? TaskStates.Failed : TaskStates.Succeeded);
            return (200, answer.Body);
        }
        catch (HostException error) when (error.Layer == HostLayer.Permission)
        {
            // The permission that a call needs can depend on its parameters.
            Audit(error.Code ?? AccessDecision.PermissionDenied);
            throw;
        }
        catch when (isChange)
        {
            Audit(TaskStates.Failed);
            throw;
        }

        void Audit(string outcome) => auditor.Add(call.Caller?.Name ?? "", source, action, outcome);
    }

    private void Log(HttpContext context, string message) => auditor.Log($"{Source(context)}: {message}");
}

using System.Text;
using Mainstay.Api;
using Mainstay.Hosts;
using Mainstay.Hosts.Trust;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Http.Features;

namespace Mainstay.Node.Api;

/// <summary>
/// <c>/api/v1</c>: from a request to its operation, with the caller's scope checked and changes written to the audit log.
/// </summary>
internal sealed class ApiEndpoint(
    HostPaths paths, Callers callers, EventFeeds feeds, Gate gate, Auditor auditor, TimeProvider clock,
    CancellationToken stopping)
{
    private const int BodySizeMax = 16 << 20;
    private const int SignInSizeMax = 16 << 10;
    private const int WaitSecondsMax = 300;
    private readonly Credentials _credentials = new(paths, clock);
    private readonly TaskBoard _tasks = new(paths, auditor, clock);
    private readonly OtherClusters _clusters = new(paths, clock);

    /// <summary>The route of an operation.</summary>
    public static NodeRoute RouteOf(ApiOperation operation) => new(
        $"{operation.Method} {ApiOperation.Root}{operation.Path}",
        operation.Scope is { } scope ? RoutePermission.OfScope(scope) : RoutePermission.Anybody,
        operation.IsChange ? RouteEffect.Changes : RouteEffect.Reads);

    /// <summary>Whether a path is the API's. pcsd's own calls below the same root end in their version.</summary>
    public static bool Owns(string path) => path.StartsWith(ApiOperation.Root + "/", StringComparison.Ordinal)
        && (!path.EndsWith("/v1", StringComparison.Ordinal) || ApiOperation.All.Any(one => one.Matches(Segments(path))));

    /// <summary>Answers with JSON.</summary>
    public static Task WriteAsync(HttpContext context, int status, string json)
    {
        (context.Response.StatusCode, context.Response.ContentType) = (status, "application/json; charset=utf-8");
        if (status == 401) context.Response.Headers.WWWAuthenticate = "Bearer";
        return context.Response.WriteAsync(json + "\n", context.RequestAborted);
    }

    /// <summary>Answers one request.</summary>
    public async Task HandleAsync(HttpContext context)
    {
        (context.Response.Headers.CacheControl, context.Response.Headers.XContentTypeOptions) = ("no-store", "nosniff");
        try
        {
            await RouteAsync(context);
        }
        catch (Exception error) when (!context.RequestAborted.IsCancellationRequested)
        {
            var problem = error switch
            {
                ApiException refusal => refusal.Problem,
                BadHttpRequestException or DecoderFallbackException or InvalidDataException =>
                    new ApiException(ApiCodes.InvalidRequest, error.Message).Problem,
                HostException => new ApiException(ApiCodes.Internal, error.Message).Problem,
                _ => new ApiException(ApiCodes.Internal, "the node agent has failed: its log says why").Problem,
            };
            if (problem.Code == ApiCodes.Internal) auditor.Log($"{context.Request.Path}: {error}");
            if (!context.Response.HasStarted) await WriteAsync(context, ApiCodes.StatusOf(problem.Code), ContractJson.Write(problem));
        }
    }

    private static string[] Segments(string path) => path[(ApiOperation.Root.Length + 1)..].Split('/');

    private static async Task<T> ReadAsync<T>(HttpContext context)
    {
        using var reader = new StreamReader(context.Request.Body, new UTF8Encoding(false, throwOnInvalidBytes: true));
        return ContractJson.Read<T>(await reader.ReadToEndAsync(context.RequestAborted));
    }

    private static Dictionary<string, string> Arguments(HttpContext context, ApiOperation operation, string[] segments)
    {
        var arguments = context.Request.Query.ToDictionary(pair => pair.Key, pair => pair.Value.ToString(), StringComparer.Ordinal);
        if (arguments.Keys.Except(operation.Query, StringComparer.Ordinal).FirstOrDefault() is { } other)
        {
            throw new ApiException(ApiCodes.InvalidRequest, $"{operation.Path} has no parameter '{other}'", ("option", other));
        }

        // The server leaves an escaped slash as it is.
        if (operation.Path.Contains('{', StringComparison.Ordinal))
        {
            arguments["name"] = segments[1].Replace("%2F", "/", StringComparison.OrdinalIgnoreCase);
        }

        return arguments;
    }

    private static TimeSpan Patience(Dictionary<string, string> arguments) =>
        int.TryParse(arguments.GetValueOrDefault("wait", "0"), out var seconds) && seconds is >= 0 and <= WaitSecondsMax
            ? TimeSpan.FromSeconds(seconds)
            : throw new ApiException(ApiCodes.InvalidRequest, $"'wait' takes 0 to {WaitSecondsMax} seconds", ("option", "wait"));

    private async Task RouteAsync(HttpContext context)
    {
        var (method, segments) = (context.Request.Method, Segments(context.Request.Path.Value!));
        var operation = ApiOperation.All.FirstOrDefault(one => one.Method == method && one.Matches(segments)) ?? throw new ApiException(
            ApiCodes.NotFound, $"there is no {method} {context.Request.Path}: {ApiOperation.Root}/openapi.json lists the operations");
        context.Features.GetRequiredFeature<IHttpMaxRequestBodySizeFeature>().MaxRequestBodySize = operation.Scope is null
            ? SignInSizeMax
            : BodySizeMax;
        if (method != "GET") Callers.RefuseOtherSites(context);
        var caller = operation.Scope is null ? null : await callers.FindAsync(context);
        var action = $"{method} {context.Request.Path}";
        if (gate.Refuse(RouteOf(operation), caller?.Principal, caller?.Source ?? "", action) is { } refusal)
        {
            throw new ApiException([refusal]);
        }

        if (operation.Name == "signIn" && context.Request.HasFormContentType)
        {
            await callers.SignInByFormAsync(context);
        }
        else if (operation.Scope is null)
        {
            await WriteAsync(context, 200, operation.Name == "signIn"
                ? ContractJson.Write(await callers.SignInAsync(context, await ReadAsync<SignInRequest>(context)))
                : OpenApiText.Make(NodeServer.Version));
        }
        else
        {
            await ServeAsync(context, caller!, operation, Arguments(context, operation, segments));
        }
    }

    private async Task ServeAsync(HttpContext context, Caller caller, ApiOperation operation, Dictionary<string, string> arguments)
    {
        var order = new WorkOrder(operation.Name, arguments, caller.View.User, caller.View.Scopes);
        if (operation.Name == "events")
        {
            using var end = CancellationTokenSource.CreateLinkedTokenSource(context.RequestAborted, stopping);
            await feeds.StreamAsync(context.Response, order, () => callers.Find(context)?.View.Role == caller.View.Role, end.Token);
            return;
        }

        // A task tells the log itself what it is and how it ends.
        var action = $"{operation.Method} {context.Request.Path}";
        try
        {
            var (json, detail) = await AnswerAsync(context, caller, order, arguments);
            if (operation.IsChange && operation.Name != "start")
            {
                auditor.Add(caller, $"{action} {detail}".TrimEnd(), TaskStates.Succeeded);
            }
            await WriteAsync(context, operation.Name == "start" ? 202 : 200, json);
        }
        catch (ApiException refusal)
            when (operation.IsChange || refusal.Problem.Code is ApiCodes.ScopeMissing or ApiCodes.AclDenied)
        {
            var commands = refusal.Problem.Reports.Select(report => report.Parameters.GetValueOrDefault("command")).OfType<string>();
            auditor.Add(caller, $"{action} {commands.FirstOrDefault()}".TrimEnd(), refusal.Problem.Code);
            throw;
        }
        catch (HostException) when (operation.IsChange)
        {
            auditor.Add(caller, action, TaskStates.Failed);
            throw;
        }
    }

    private async Task<(string Json, string? Detail)> AnswerAsync(
        HttpContext context, Caller caller, WorkOrder order, Dictionary<string, string> arguments)
    {
        var (name, aborted) = (arguments.GetValueOrDefault("name", ""), context.RequestAborted);
        static (string, string?) Plain<T>(T value) => (ContractJson.Write(value), null);
        async Task<(string, string?)> SharedAsync(string? detail = null, TokenView? token = null) =>
            (ContractJson.Write(new SharedChange(await Background.RunAsync(_credentials.Book.Share), token)), detail);
        switch (order.Operation)
        {
            case "session": return Plain(caller.View);
            case "signOut":
                if (!caller.Credential.IsSession)
                {
                    throw new ApiException(ApiCodes.InvalidRequest, "a token is no session: delete it at /tokens");
                }

                _credentials.Remove(caller.Credential);
                return await SharedAsync();
            case "preview":
                return (await Worker.AskAsync(paths, order with { Change = await ReadAsync<ChangeRequest>(context) }, aborted), null);
            case "start":
                var patience = Patience(arguments);
                var id = await _tasks.StartAsync(caller, order with { Change = await ReadAsync<ChangeRequest>(context) });
                context.Response.Headers.Location = $"{ApiOperation.Root}/tasks/{id}";
                return Plain(await _tasks.WaitAsync(caller, id, patience, aborted));
            case "tasks": return Plain(_tasks.Of(caller));
            case "task": return Plain(await _tasks.WaitAsync(caller, name, Patience(arguments), aborted));
            case "keep" or "takeBack": return Plain(await _tasks.DecideAsync(caller, name, keeps: order.Operation == "keep", aborted));
            case "tokens": return Plain(_credentials.Tokens);
            case "addToken":
                var token = _credentials.AddToken(await ReadAsync<TokenRequest>(context), caller.View.User, caller.View.Scopes);
                return await SharedAsync($"{token.Name}: {string.Join(", ", token.Scopes)}", token);
            case "removeToken":
                _credentials.RemoveToken(name);
                return await SharedAsync();
            case "roles": return Plain(_credentials.Roles);
            case "setRole":
                var (holder, role) = await ReadAsync<RoleView>(context);
                foreach (var scope in ApiScopes.Of(role)) ApiScopes.Demand(caller.View.Scopes, scope, $"giving the role {role}");
                _credentials.SetRole(holder, role);
                return await SharedAsync($"{holder}: {role}");
            case "removeRole":
                // Its holders fall back to the role of a group or to the permissions of pcsd, which may be the widest.
                foreach (var scope in ApiScopes.All) ApiScopes.Demand(caller.View.Scopes, scope, "deleting a role");
                _credentials.SetRole(name, role: null);
                return await SharedAsync();
            case "audit": return Plain(await Background.RunAsync(new AuditLog(paths, clock).OfCluster));
            case "clusters": return Plain(await _clusters.SummariseAsync(order with { Operation = "state" }, aborted));
            case "addCluster":
                var link = await ReadAsync<ClusterLink>(context);
                await _clusters.AddAsync(link, aborted);
                return await SharedAsync(link.Name);
            case "removeCluster":
                _clusters.Remove(name);
                return await SharedAsync();
            default: return (await Worker.AskAsync(paths, order, aborted), null);
        }
    }
}

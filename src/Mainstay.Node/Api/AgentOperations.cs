using Mainstay.Api;
using Mainstay.Hosts;
using Mainstay.Hosts.Trust;
using Mainstay.Reports;
using Microsoft.AspNetCore.Http;

namespace Mainstay.Node.Api;

/// <summary>
/// The operations that the node agent answers without a worker: sessions, tokens, roles and the like.
/// </summary>
internal sealed class AgentOperations(
    HostPaths paths, Callers callers, TaskBoard tasks, OtherClusters clusters, Func<string, bool> isUnderAcls, TimeProvider clock)
{
    // A test compares these names with the operations whose execution is ApiExecution.Agent.
    private static readonly Dictionary<string, Handler> s_handlers = new(StringComparer.Ordinal)
    {
        ["openapi"] = (_, _) => Task.FromResult(new ApiAnswer(OpenApiText.Make(NodeServer.Version))),
        ["signIn"] = (agent, request) => agent.SignInAsync(request),
        ["session"] = (_, request) => Task.FromResult(ApiAnswer.Of(request.Caller.View)),
        ["signOut"] = (agent, request) => agent.SignOutAsync(request),
        ["tasks"] = (agent, request) => Task.FromResult(agent.ListTasks(request)),
        ["task"] = (agent, request) => agent.FollowTaskAsync(request),
        ["answer"] = (agent, request) => agent.AnswerQuestionAsync(request),
        ["keep"] = (agent, request) => agent.EndTrialAsync(request, keeps: true),
        ["takeBack"] = (agent, request) => agent.EndTrialAsync(request, keeps: false),
        ["tokens"] = (agent, _) => Task.FromResult(ApiAnswer.Of(agent._credentials.Tokens)),
        ["addToken"] = (agent, request) => agent.AddTokenAsync(request),
        ["removeToken"] = (agent, request) => agent.RemoveTokenAsync(request),
        ["roles"] = (agent, _) => Task.FromResult(ApiAnswer.Of(agent._credentials.Roles)),
        ["setRole"] = (agent, request) => agent.SetRoleAsync(request),
        ["removeRole"] = (agent, request) => agent.RemoveRoleAsync(request),
        ["openId"] = (agent, _) => Task.FromResult(ApiAnswer.Of(agent._openId.Masked)),
        ["setOpenId"] = (agent, request) => agent.SetOpenIdAsync(request),
        ["removeOpenId"] = (agent, _) => agent.RemoveOpenIdAsync(),
        ["acknowledgements"] = (agent, _) => Task.FromResult(ApiAnswer.Of(agent._acknowledgements.All)),
        ["acknowledge"] = (agent, request) => agent.AcknowledgeAsync(request),
        ["audit"] = (agent, _) => agent.ReadAuditAsync(),
        ["clusters"] = (agent, request) => agent.ListClustersAsync(request),
        ["addCluster"] = (agent, request) => agent.AddClusterAsync(request),
        ["removeCluster"] = (agent, request) => agent.RemoveClusterAsync(request),
    };

    private readonly Credentials _credentials = new(paths, clock);
    private readonly AuditLog _audit = new(paths, clock);
    private readonly OpenIdSettings _openId = new(paths, clock);
    private readonly Acknowledgements _acknowledgements = new(paths, clock);

    private delegate Task<ApiAnswer> Handler(AgentOperations agent, ApiRequest request);

    /// <summary>The names of the operations that have a handler.</summary>
    public static IEnumerable<string> Names => s_handlers.Keys;

    /// <summary>Carries a request out.</summary>
    public Task<ApiAnswer> AnswerAsync(ApiRequest request) => s_handlers[request.Operation.Name](this, request);

    private async Task<ApiAnswer> SignInAsync(ApiRequest request)
    {
        if (!request.Context.Request.HasFormContentType)
        {
            return ApiAnswer.Of(await callers.SignInAsync(request.Context, await request.ReadAsync<SignInRequest>()));
        }

        await callers.SignInByFormAsync(request.Context);
        return new ApiAnswer(Json: null);
    }

    private Task<ApiAnswer> SignOutAsync(ApiRequest request)
    {
        if (!request.Caller.Credential.IsSession)
        {
            throw new ApiException(ApiCodes.InvalidRequest, Message.Of(
                "sign-out-with-token", "a token is not a session: delete the token at /tokens"));
        }

        _credentials.Remove(request.Caller.Credential);
        return ShareAsync();
    }

    private ApiAnswer ListTasks(ApiRequest request) => ApiAnswer.Of(tasks.Of(request.Caller));

    private async Task<ApiAnswer> FollowTaskAsync(ApiRequest request) =>
        ApiAnswer.Of(await tasks.WaitAsync(request.Caller, request.Name, request.WaitTime(), request.Aborted));

    private async Task<ApiAnswer> AnswerQuestionAsync(ApiRequest request)
    {
        var timeout = request.WaitTime();
        var answer = await request.ReadAsync<TaskAnswer>();
        var question = tasks.Answer(request.Caller, request.Name, answer);
        var task = await tasks.WaitAsync(request.Caller, request.Name, timeout, request.Aborted);

        // Any typed text may be a secret, so the log has only decisions.
        var subject = question.Kind == QuestionKind.Plan ? "plan" : question.Text.Code;
        var shown = answer.Value is null ? "cancelled" : question.IsDecision() ? answer.Value : "answered";
        return ApiAnswer.Of(task) with { AuditDetail = $"({subject}: {shown})" };
    }

    private async Task<ApiAnswer> EndTrialAsync(ApiRequest request, bool keeps)
    {
        var task = await tasks.DecideAsync(request.Caller, request.Name, keeps, request.Aborted);
        return ApiAnswer.OfTask(task, StatusCodes.Status200OK);
    }

    private async Task<ApiAnswer> AddTokenAsync(ApiRequest request)
    {
        var maker = request.Caller.View;
        var token = _credentials.AddToken(await request.ReadAsync<TokenRequest>(), maker.User, maker.Scopes);
        return await ShareAsync($"{token.Name}: {string.Join(", ", token.Scopes)}", token);
    }

    private Task<ApiAnswer> RemoveTokenAsync(ApiRequest request)
    {
        _credentials.RemoveToken(request.Name);
        return ShareAsync();
    }

    private async Task<ApiAnswer> SetRoleAsync(ApiRequest request)
    {
        var (holder, role) = await request.ReadAsync<RoleView>();
        var action = Message.Of("api-giving-role", $"giving the role {role:role}");
        foreach (var scope in ApiScopes.Of(role)) ApiScopes.Demand(request.Caller.View.Scopes, scope, action);
        _credentials.SetRole(holder, role);
        return await ShareAsync($"{holder}: {role}");
    }

    // This needs all scopes. The role's holders fall back to a group's role or to pcsd's permissions, which may grant
    // full access.
    private Task<ApiAnswer> RemoveRoleAsync(ApiRequest request)
    {
        var action = Message.Of("api-deleting-role", "deleting a role");
        foreach (var scope in ApiScopes.All) ApiScopes.Demand(request.Caller.View.Scopes, scope, action);
        _credentials.SetRole(request.Name, role: null);
        return ShareAsync();
    }

    // This needs all scopes. A user who chooses the provider can sign in with the role of any group.
    private async Task<ApiAnswer> SetOpenIdAsync(ApiRequest request)
    {
        var action = Message.Of("api-setting-provider", "setting the OpenID Connect provider");
        foreach (var scope in ApiScopes.All) ApiScopes.Demand(request.Caller.View.Scopes, scope, action);
        await DemandNoAclsAsync(request, action);
        var provider = _openId.Unmask(await request.ReadAsync<OpenIdProvider>());
        using var client = new OpenIdClient(provider, clock);
        await client.DiscoverAsync(request.Aborted);
        _openId.Set(provider);
        return await ShareAsync(provider.Issuer);
    }

    private Task<ApiAnswer> RemoveOpenIdAsync()
    {
        _openId.Set(provider: null);
        _credentials.RemoveVouchedSessions();
        return ShareAsync();
    }

    private async Task<ApiAnswer> AcknowledgeAsync(ApiRequest request)
    {
        await DemandNoAclsAsync(request, Message.Of("incidents-subject", "the list of incidents"));
        var acknowledgement = await request.ReadAsync<IncidentAcknowledgement>();
        _acknowledgements.Add(acknowledgement with { User = request.Caller.View.Name });
        return await ShareAsync($"{acknowledgement.Node ?? "all"} {DateTimeOffset.FromUnixTimeMilliseconds(acknowledgement.Detected):u}");
    }

    private async Task DemandNoAclsAsync(ApiRequest request, Message what)
    {
        if (!await Background.RunAsync(() => isUnderAcls(request.Caller.View.User))) return;
        throw new ApiException(ApiCodes.AclDenied, Message.Of(
            "api-superuser-only-under-acls",
            $"while access control lists are on, {what:what} is allowed for {HostPermissions.Superuser:user} only"));
    }

    private async Task<ApiAnswer> ReadAuditAsync() => ApiAnswer.Of(await Background.RunAsync(_audit.OfCluster));

    private async Task<ApiAnswer> ListClustersAsync(ApiRequest request) =>
        ApiAnswer.Of(await clusters.SummariseAsync(request.Order with { Operation = "state" }, request.Aborted));

    private async Task<ApiAnswer> AddClusterAsync(ApiRequest request)
    {
        var link = await request.ReadAsync<ClusterLink>();
        await clusters.AddAsync(link, request.Aborted);
        return await ShareAsync(link.Name);
    }

    private Task<ApiAnswer> RemoveClusterAsync(ApiRequest request)
    {
        clusters.Remove(request.Name);
        return ShareAsync();
    }

    private async Task<ApiAnswer> ShareAsync(string? auditDetail = null, TokenView? token = null)
    {
        var reports = await Background.RunAsync(_credentials.Book.Share);
        return ApiAnswer.Of(new SharedChange(reports, token)) with { AuditDetail = auditDetail };
    }
}

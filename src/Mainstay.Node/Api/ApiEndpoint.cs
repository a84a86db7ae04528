using System.Text;
using System.Text.Json.Nodes;
using Mainstay.Api;
using Mainstay.Hosts;
using Mainstay.Hosts.Trust;
using Mainstay.Reports;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Http.Features;

namespace Mainstay.Node.Api;

/// <summary>
/// Serves <c>/api/v1</c>. It routes each request to its operation, checks the caller's scope and writes changes to the
/// audit log.
/// </summary>
internal sealed class ApiEndpoint(
    Callers callers, AgentOperations agent, WorkerPool workers, TaskBoard tasks, EventFeeds feeds, Gate gate,
    Auditor auditor, CancellationToken stopping)
{
    /// <summary>The route of an operation.</summary>
    public static NodeRoute RouteOf(ApiOperation operation) => new(
        $"{operation.Method} {ApiOperation.Root}{operation.Path}",
        operation.Scope is { } scope ? RoutePermission.OfScope(scope) : RoutePermission.Anybody,
        operation.IsChange ? RouteEffect.Changes : RouteEffect.Reads);

    /// <summary>Whether a path is the API's. pcsd's own calls below the same root end in their version.</summary>
    public static bool Owns(string path)
    {
        if (!path.StartsWith(ApiOperation.Root + "/", StringComparison.Ordinal)) return false;
        return !path.EndsWith("/v1", StringComparison.Ordinal)
            || ApiOperation.All.Any(operation => operation.Matches(ApiRequest.Segments(path)));
    }

    /// <summary>Answers one request.</summary>
    public async Task HandleAsync(HttpContext context)
    {
        context.Response.Headers.CacheControl = "no-store";
        context.Response.Headers.XContentTypeOptions = "nosniff";
        ApiOperation? operation = null;
        try
        {
            operation = Find(context.Request);
            await RouteAsync(context, operation);
        }
        catch (Exception error) when (!context.RequestAborted.IsCancellationRequested)
        {
            var problem = RefusalOf(error, context).Problem;
            if (problem.Code == ApiCodes.Internal) auditor.Log($"{context.Request.Path}: {error}");
            var answer = ApiAnswer.Of(problem);
            if (operation is not null) answer = answer with { Status = operation.StatusOf(problem.Code) };
            if (!context.Response.HasStarted) await answer.WriteAsync(context);
        }
    }

    private static ApiException RefusalOf(Exception error, HttpContext context) => error switch
    {
        ApiException refusal => refusal,
        BadHttpRequestException { StatusCode: StatusCodes.Status413PayloadTooLarge } => TooLarge(context),
        DecoderFallbackException => new(ApiCodes.InvalidRequest, Message.Of(
            "api-body-not-utf8", $"the body of the request is not UTF-8: {error.Message:cause}")),
        BadHttpRequestException or InvalidDataException =>
            new(ApiCodes.InvalidRequest, Message.Verbatim(error.Message)),
        HostException failure => new(ApiCodes.Internal, failure.Detail),
        _ => new(ApiCodes.Internal, Message.Of("api-agent-failed", "the node agent has failed: see its log")),
    };

    private static IHttpMaxRequestBodySizeFeature BodyLimit(HttpContext context) =>
        context.Features.GetRequiredFeature<IHttpMaxRequestBodySizeFeature>();

    private static ApiException TooLarge(HttpContext context) => new(ApiCodes.InvalidRequest, Message.Of(
        "api-request-too-large",
        $"the body of this request may have at most {BodyLimit(context).MaxRequestBodySize:limit} bytes: send less at a time"));

    private static ApiOperation Find(HttpRequest request)
    {
        var segments = ApiRequest.Segments(request.Path.Value!);
        var ofPath = ApiOperation.All.Where(operation => operation.Matches(segments)).ToList();
        if (ofPath.Count == 0)
        {
            throw new ApiException(ApiCodes.NotFound, Message.Of(
                "api-operation-unknown",
                $"there is no {request.Method:method} {request.Path:path}: {ApiOperation.Root:root}/openapi.json lists "
                + $"the operations"));
        }

        if (ofPath.Find(operation => MethodsOf(operation).Contains(request.Method)) is { } found) return found;
        var allowed = string.Join(", ", ofPath.SelectMany(MethodsOf));
        request.HttpContext.Response.Headers.Allow = allowed;
        throw new ApiException(ApiCodes.MethodNotAllowed, Message.Of(
            "api-method-not-allowed",
            $"{request.Path:path} does not take {request.Method:method}: use {allowed:allowed}"));
    }

    // The server drops the body of an answer to HEAD. Such an answer would never end for a stream of events.
    private static List<string> MethodsOf(ApiOperation operation) =>
        operation is { Method: "GET", Execution: not ApiExecution.Events } ? ["GET", "HEAD"] : [operation.Method];

    private async Task RouteAsync(HttpContext context, ApiOperation operation)
    {
        // The server stops reading at this limit if the request does not announce its length.
        BodyLimit(context).MaxRequestBodySize = operation.BodyLimit;
        if (operation.Method != "GET") Callers.RefuseOtherSites(context);
        var caller = operation.Scope is null ? null : await callers.FindAsync(context);
        var action = $"{operation.Method} {context.Request.Path}";
        if (gate.Refuse(RouteOf(operation), caller?.Principal, caller?.Source ?? "", action) is { } refusal)
        {
            throw new ApiException([refusal]);
        }

        var request = new ApiRequest(context, operation, caller);
        var answer = caller is null ? await AnswerAsync(request) : await AnswerAndAuditAsync(request, action);
        await answer.WriteAsync(context);
    }

    private async Task<ApiAnswer> AnswerAndAuditAsync(ApiRequest request, string action)
    {
        var isChange = request.Operation.IsChange;
        try
        {
            // An unknown parameter is refused even if the handler reads no parameters.
            _ = request.Arguments;
            var answer = await AnswerAsync(request);
            if (isChange && answer.IsAudited)
            {
                auditor.Add(request.Caller, $"{action} {answer.AuditDetail}".TrimEnd(), TaskStates.Succeeded);
            }

            return answer;
        }
        catch (ApiException refusal)
            when (isChange || refusal.Problem.Code is ApiCodes.ScopeMissing or ApiCodes.AclDenied)
        {
            var commands = refusal.Problem.Reports.Select(report => report.Parameters.GetValueOrDefault("command"));
            var command = commands.OfType<string>().FirstOrDefault();
            var disabled = refusal.Problem.Reports.FirstOrDefault(report => report.Code == ApiCodes.LeftDisabled);
            var detail = disabled is null ? command : $"({disabled.Message})";
            auditor.Add(request.Caller, $"{action} {detail}".TrimEnd(), refusal.Problem.Code);
            throw;
        }
        catch (HostException) when (isChange)
        {
            auditor.Add(request.Caller, action, TaskStates.Failed);
            throw;
        }
    }

    private Task<ApiAnswer> AnswerAsync(ApiRequest request)
    {
        if (request.Context.Request.ContentLength > request.Operation.BodyLimit) throw TooLarge(request.Context);
        return request.Operation.Execution switch
        {
            ApiExecution.Agent => agent.AnswerAsync(request),
            ApiExecution.Events => StreamEventsAsync(request),
            ApiExecution.Task => StartTaskAsync(request),
            ApiExecution.Write => WriteObjectAsync(request),
            _ => AskWorkerAsync(request),
        };
    }

    private async Task<ApiAnswer> StreamEventsAsync(ApiRequest request)
    {
        using var end = CancellationTokenSource.CreateLinkedTokenSource(request.Aborted, stopping);
        bool IsStillAllowed() => callers.Find(request.Context)?.View.Role == request.Caller.View.Role;
        await feeds.StreamAsync(request.Context.Response, request.Order, IsStillAllowed, end.Token);
        return new ApiAnswer(Json: null);
    }

    private async Task<ApiAnswer> StartTaskAsync(ApiRequest request)
    {
        var timeout = request.WaitTime();
        var order = request.Order with { Change = await request.ReadAsync<ChangeRequest>() };
        var task = await tasks.StartAsync(request.Caller, order);
        request.Context.Response.Headers.Location = $"{ApiOperation.Root}/tasks/{task.Id}";
        if (timeout > TimeSpan.Zero) task = await tasks.WaitAsync(request.Caller, task.Id, timeout, request.Aborted);

        // The task writes its own entries to the audit log.
        return ApiAnswer.OfTask(task, StatusCodes.Status202Accepted) with { IsAudited = false };
    }

    private async Task<ApiAnswer> AskWorkerAsync(ApiRequest request)
    {
        var order = request.Order with { KeepsWorker = !request.Operation.IsChange };
        if (request.Operation.Body == typeof(ChangeRequest))
        {
            order = order with { Change = await request.ReadAsync<ChangeRequest>() };
        }
        else if (request.Operation.Body is not null)
        {
            order = order with { Body = await request.ReadTextAsync() };
        }

        // Reading the history replays the recording, which takes as long as a plan.
        var execution = request.Arguments.ContainsKey("at") ? ApiExecution.Plan : request.Operation.Execution;
        var json = await workers.AskAsync(execution, order, request.Aborted);
        if (!request.Operation.HasETag) return new ApiAnswer(json);
        var version = (string?)JsonNode.Parse(json)!["version"];
        request.SetETag(version);
        if (!request.HasVersion(version)) return new ApiAnswer(json);
        request.Context.Response.StatusCode = StatusCodes.Status304NotModified;
        return new ApiAnswer(Json: null);
    }

    private async Task<ApiAnswer> WriteObjectAsync(ApiRequest request)
    {
        var order = request.Order with
        {
            Body = request.Operation.Body is null ? null : await request.ReadTextAsync(),
            IfMatch = request.Context.Request.Headers.IfMatch,
            IfNoneMatch = request.Context.Request.Headers.IfNoneMatch,
        };
        var isDryRun = request.Arguments.GetValueOrDefault(WriteOptions.DryRun) == "true";
        var json = await workers.AskAsync(isDryRun ? ApiExecution.Plan : ApiExecution.Write, order, request.Aborted);
        var result = ContractJson.Read<WriteResult>(json);
        request.SetETag(result.Version);
        var isCreated = result is { Outcome: WriteOutcome.Created, IsDryRun: false };
        var removed = result.Removed.Count > 0 ? $", removed {string.Join(", ", result.Removed)}" : "";
        return new ApiAnswer(json, isCreated ? StatusCodes.Status201Created : StatusCodes.Status200OK)
        {
            IsAudited = !result.IsDryRun,
            AuditDetail = $"({result.Outcome.ToString().ToLowerInvariant()}{removed})",
        };
    }
}

using System.Text.Json.Nodes;
using Mainstay.Api;
using Microsoft.AspNetCore.Http;

namespace Mainstay.Node.Api;

/// <summary>The response to an API request.</summary>
/// <param name="Json">The body, or null if the handler has written the response itself.</param>
/// <param name="Status">The HTTP status.</param>
internal sealed record ApiAnswer(string? Json, int Status = StatusCodes.Status200OK)
{
    /// <summary>Details that the audit log records after the method and path of a change.</summary>
    public string? AuditDetail { get; init; }

    /// <summary>Whether a change gets an entry in the audit log from the endpoint.</summary>
    public bool IsAudited { get; init; } = true;

    /// <summary>Creates a successful response with a value.</summary>
    public static ApiAnswer Of<T>(T value) => new(ContractJson.Write(value));

    /// <summary>Creates an error response.</summary>
    public static ApiAnswer Of(ApiProblem problem) => new(ContractJson.Write(problem), ApiCodes.StatusOf(problem.Code));

    /// <summary>
    /// The outcome of a task that the caller has waited for. The body of a failure is both the task and a refusal, so
    /// that clients can read it as either.
    /// </summary>
    public static ApiAnswer OfTask(TaskView task, int status)
    {
        var error = task.Reports.FirstOrDefault(report => report.Severity == "error");
        if (task.State != TaskStates.Failed || error is null) return new ApiAnswer(ContractJson.Write(task), status);
        var body = JsonNode.Parse(ContractJson.Write(task))!;
        body["code"] = error.Code;
        body["message"] = error.Message;
        return new ApiAnswer(body.ToJsonString(), task.IsNegativeAnswer ? status : ApiCodes.StatusOf(error.Code));
    }

    /// <summary>Sends the response.</summary>
    public Task WriteAsync(HttpContext context)
    {
        if (Json is null) return Task.CompletedTask;
        var response = context.Response;
        response.StatusCode = Status;
        response.ContentType = "application/json; charset=utf-8";
        if (Status == StatusCodes.Status401Unauthorized) response.Headers.WWWAuthenticate = "Bearer";
        if (Status == StatusCodes.Status429TooManyRequests) response.Headers.RetryAfter = "5";
        return response.WriteAsync(Json + "\n", context.RequestAborted);
    }
}

using System.Text;
using Mainstay.Api;
using Mainstay.Reports;
using Microsoft.AspNetCore.Http;
using Microsoft.Net.Http.Headers;

namespace Mainstay.Node.Api;

/// <summary>A request that has passed the access check.</summary>
internal sealed class ApiRequest(HttpContext context, ApiOperation operation, Caller? caller)
{
    private const int WaitSecondsMax = 300;

    /// <summary>The HTTP exchange.</summary>
    public HttpContext Context => context;

    /// <summary>The requested operation.</summary>
    public ApiOperation Operation => operation;

    /// <summary>The authenticated caller. Only operations with a scope have a caller.</summary>
    public Caller Caller => caller ?? throw new InvalidOperationException($"{operation.Name} has no caller.");

    /// <summary>Cancelled when the caller disconnects.</summary>
    public CancellationToken Aborted => context.RequestAborted;

    /// <summary>The parameters of the path and the query.</summary>
    /// <exception cref="ApiException">The query has a parameter that the operation does not accept.</exception>
    public IReadOnlyDictionary<string, string> Arguments => field ??= ReadArguments();

    /// <summary>The name in the path.</summary>
    public string Name => Arguments["name"];

    /// <summary>The request for a worker.</summary>
    public WorkOrder Order =>
        new(operation.Name, Arguments, Caller.View.User, Caller.View.Scopes) { Caller = Caller.View.Name };

    /// <summary>The segments of a path below the API's root.</summary>
    public static string[] Segments(string path) => path[(ApiOperation.Root.Length + 1)..].Split('/');

    /// <summary>How long the caller wants to wait for a task.</summary>
    public TimeSpan WaitTime()
    {
        if (int.TryParse(Arguments.GetValueOrDefault("wait", "0"), out var seconds)
            && seconds is >= 0 and <= WaitSecondsMax)
        {
            return TimeSpan.FromSeconds(seconds);
        }

        throw new ApiException(ApiCodes.InvalidRequest, Message.Of(
            "api-wait-invalid", $"'{"wait":option}' takes 0 to {WaitSecondsMax:limit} seconds"));
    }

    /// <summary>Gives the response the version of an object, if it has one.</summary>
    public void SetETag(string? version)
    {
        if (version is not null) context.Response.Headers.ETag = $"\"{version}\"";
    }

    /// <summary>Whether <c>If-None-Match</c> says that the caller has this version of an object.</summary>
    public bool HasVersion(string? version) =>
        EntityTagHeaderValue.TryParseList(context.Request.Headers.IfNoneMatch, out var known)
        && known.Any(entry => entry.Tag == "*" || entry.Tag == $"\"{version}\"");

    /// <summary>Reads the body as text.</summary>
    public async Task<string> ReadTextAsync()
    {
        using var reader = new StreamReader(context.Request.Body, new UTF8Encoding(false, throwOnInvalidBytes: true));
        var text = await reader.ReadToEndAsync(Aborted);
        RequestCharset.Check(context.Request.ContentType, text);
        if (JsonBound.Check(text) is { } excess) throw new ApiException(ApiCodes.InvalidRequest, excess);
        return text;
    }

    /// <summary>Reads the body as JSON.</summary>
    public async Task<T> ReadAsync<T>() => ContractJson.Read<T>(await ReadTextAsync());

    private Dictionary<string, string> ReadArguments()
    {
        var arguments = context.Request.Query
            .ToDictionary(pair => pair.Key, pair => pair.Value.ToString(), StringComparer.Ordinal);
        if (arguments.Keys.Except(operation.Query, StringComparer.Ordinal).FirstOrDefault() is { } other)
        {
            throw new ApiException(ApiCodes.InvalidRequest, Message.Of(
                "api-parameter-unknown", $"{operation.Path:path} has no parameter '{other:option}'"));
        }

        var segments = Segments(context.Request.Path.Value!);
        foreach (var (name, segment) in operation.PathParameters())
        {
            // The server leaves an escaped slash as it is.
            arguments[name] = segments[segment].Replace("%2F", "/", StringComparison.OrdinalIgnoreCase);
        }

        return arguments;
    }
}

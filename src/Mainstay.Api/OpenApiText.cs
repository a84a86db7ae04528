using System.Text.Json;
using System.Text.Json.Nodes;

namespace Mainstay.Api;

/// <summary>The OpenAPI 3.1 document, made of the table of operations and the types that are really sent.</summary>
public static class OpenApiText
{
    private const string Moment = "A point in time: milliseconds since 1970, an ISO 8601 time, or the 'moment' of a fencing";

    /// <summary>The document.</summary>
    public static string Make(string version)
    {
        var paths = new JsonObject();
        var schemas = new OpenApiSchemas();
        foreach (var operation in ApiOperation.All)
        {
            var methods = paths[operation.Path] ??= new JsonObject();
            methods[operation.Method.ToLowerInvariant()] = Describe(operation, schemas);
        }

        _ = schemas.Of(typeof(EventView));

        // A closed list would make a generated client fail on the first refusal with a new code.
        var code = schemas.Named[nameof(ApiProblem)]!["properties"]!["code"]!;
        code["x-extensible-enum"] = OpenApiSchemas.ListOf(ApiCodes.OfRefusals);
        var token = new JsonObject { ["type"] = "http", ["scheme"] = "bearer" };
        return new JsonObject
        {
            ["openapi"] = "3.1.0",
            ["info"] = new JsonObject { ["title"] = "Mainstay", ["version"] = version },
            ["servers"] = new JsonArray(new JsonObject { ["url"] = ApiOperation.Root }),
            ["paths"] = paths,
            ["components"] = new JsonObject
            {
                ["securitySchemes"] = new JsonObject { ["token"] = token },
                ["schemas"] = schemas.Named,
            },
        }.ToJsonString(new JsonSerializerOptions { WriteIndented = true });
    }

    private static JsonObject Describe(ApiOperation operation, OpenApiSchemas schemas)
    {
        string[] headers = operation.Execution == ApiExecution.Write ? ["If-Match", "If-None-Match"] : [];
        var described = new JsonObject
        {
            ["operationId"] = operation.Name,
            ["summary"] = operation.Summary,
            ["security"] = operation.Scope is { } scope ? new JsonArray(new JsonObject { ["token"] = new JsonArray(scope) }) : [],
            ["parameters"] = new JsonArray(
            [
                .. operation.PathParameters().Select(parameter => Parameter(parameter.Name, "path")),
                .. operation.Query.Select(name => Parameter(name, "query")),
                .. headers.Select(name => Parameter(name, "header")),
            ]),
            ["responses"] = Responses(operation, schemas),
        };
        if (operation.Body is { } body)
        {
            described["requestBody"] = new JsonObject
            {
                ["description"] = $"Up to {operation.BodyLimit} bytes",
                ["required"] = true,
                ["content"] = Content(body, schemas),
            };
        }

        return described;
    }

    private static JsonObject Responses(ApiOperation operation, OpenApiSchemas schemas)
    {
        var mediaType = operation.Execution == ApiExecution.Events ? "text/event-stream" : "application/json";
        var answer = new JsonObject
        {
            ["description"] = "The answer",
            ["content"] = operation.Answer is { } type
                ? Content(type, schemas)
                : new JsonObject { [mediaType] = new JsonObject() },
        };
        if (operation.HasETag)
        {
            var tag = new JsonObject { ["description"] = "The version of the object", ["schema"] = Typed("string") };
            answer["headers"] = new JsonObject { ["ETag"] = tag };
        }

        var responses = new JsonObject { [operation.Execution == ApiExecution.Task ? "202" : "200"] = answer };
        if (operation.Method == "PUT")
        {
            var created = answer.DeepClone();
            created["description"] = "The object was created";
            responses["201"] = created;
        }

        if (operation is { Method: "GET", HasETag: true })
        {
            responses["304"] = new JsonObject { ["description"] = "The object has the version in If-None-Match" };
        }

        var refusals = ApiCodes.OfRefusals.Where(code => CanRefuse(operation, code)).GroupBy(operation.StatusOf);
        foreach (var codes in refusals.OrderBy(codes => codes.Key))
        {
            responses[$"{codes.Key}"] = new JsonObject
            {
                ["description"] = "A refusal with a code such as " + string.Join(", ", codes),
                ["content"] = Content(typeof(ApiProblem), schemas),
            };
        }

        responses["default"] =
            new JsonObject { ["description"] = "A refusal", ["content"] = Content(typeof(ApiProblem), schemas) };
        return responses;
    }

    // The rare refusals of an operation are left to its default response.
    private static bool CanRefuse(ApiOperation operation, string code)
    {
        var isWrite = operation.Execution == ApiExecution.Write;
        var hasSteps = operation.Body == typeof(ChangeRequest);
        return code switch
        {
            ApiCodes.InvalidRequest => operation.Body is not null || operation.Query.Count > 0,
            ApiCodes.NotSignedIn => operation.Scope is not null || operation.IsChange,
            ApiCodes.ScopeMissing or ApiCodes.AclDenied => operation.Scope is not null,
            ApiCodes.CrossSite => operation.Method != "GET",
            ApiCodes.NotFound => hasSteps || operation.PathParameters().Any(),
            ApiCodes.AlreadyExists => hasSteps || operation.Method == "PUT",
            ApiCodes.VersionConflict or ApiCodes.UndoConflict or ApiCodes.UndoImpossible => hasSteps,
            "command-unknown" or "usage" or "host-failed" or "take-back-failed" => hasSteps,
            ApiCodes.PreconditionFailed => isWrite,
            ApiCodes.VersionMissing => operation.Execution == ApiExecution.Task,
            ApiCodes.TooMany or ApiCodes.ClusterDown or ApiCodes.Unreachable =>
                operation.Execution != ApiExecution.Agent,
            "not-on-trial" => operation.Name is "keep" or "takeBack",
            SignInReasons.ProviderFailed => operation.Body == typeof(OpenIdProvider),
            ApiCodes.MethodNotAllowed or ApiCodes.Internal => false,
            _ => isWrite || hasSteps,
        };
    }

    private static JsonNode Parameter(string name, string place) => new JsonObject
    {
        ["name"] = name,
        ["in"] = place,
        ["required"] = place == "path" || name == "rule",
        ["description"] = name switch
        {
            "at" or "from" or "to" => Moment,
            "limit" => "The most entries to return; by default 20",
            "wait" => "Seconds to wait for a running task, up to 300",
            "search" => "Words that a line must all contain",
            "severity" => "The lowest severity of a line: info, warning or error",
            "repeats" => "With fold, the repeated failures of a resource are one incident",
            "rule" => "An expression in the syntax of pcs",
            WriteOptions.DryRun => "Reports the difference and the moves, and changes nothing",
            WriteOptions.Force => "Goes on in spite of reports with canForce",
            WriteOptions.KeepMembers => "Keeps the members that leave, as resources of their own",
            WriteOptions.NoWait => "Answers when the configuration is written, before its actions have ended",
            "If-Match" => "The version that the object must have, or * if it only has to exist",
            "If-None-Match" => "* if the object must not exist yet",
            _ => "The name or id",
        },
        ["schema"] = Typed(IsFlag(name) ? "boolean" : "string"),
    };

    private static bool IsFlag(string name) =>
        name is WriteOptions.DryRun or WriteOptions.Force or WriteOptions.KeepMembers or WriteOptions.NoWait;

    private static JsonObject Typed(string type) => new() { ["type"] = type };

    private static JsonObject Content(Type type, OpenApiSchemas schemas) =>
        new() { ["application/json"] = new JsonObject { ["schema"] = schemas.Of(type) } };
}

using System.Text.Json;
using System.Text.Json.Nodes;
using System.Text.Json.Schema;

namespace Mainstay.Api;

/// <summary>The OpenAPI 3.1 document, made of the table of operations and the types that are really sent.</summary>
public static class OpenApiText
{
    private const string Moment = "A moment: milliseconds since 1970, an ISO 8601 time, or the 'moment' of a fencing";

    /// <summary>The document.</summary>
    public static string Make(string version)
    {
        var (paths, schemas) = (new JsonObject(), new JsonObject());
        foreach (var operation in ApiOperation.All)
        {
            (paths[operation.Path] ??= new JsonObject())[operation.Method.ToLowerInvariant()] = Describe(operation, schemas);
        }

        _ = Schema(typeof(EventView), schemas);
        return new JsonObject
        {
            ["openapi"] = "3.1.0",
            ["info"] = new JsonObject { ["title"] = "Mainstay", ["version"] = version },
            ["servers"] = new JsonArray(new JsonObject { ["url"] = ApiOperation.Root }),
            ["paths"] = paths,
            ["components"] = new JsonObject
            {
                ["securitySchemes"] = new JsonObject { ["token"] = new JsonObject { ["type"] = "http", ["scheme"] = "bearer" } },
                ["schemas"] = schemas,
            },
        }.ToJsonString(new JsonSerializerOptions { WriteIndented = true });
    }

    private static JsonObject Describe(ApiOperation operation, JsonObject schemas)
    {
        string[] inPath = operation.Path.Contains('{', StringComparison.Ordinal) ? ["name"] : [];
        var answer = operation.Answer is not null ? Content(operation.Answer, schemas)
            : new JsonObject { [operation.Name == "events" ? "text/event-stream" : "application/json"] = new JsonObject() };
        var described = new JsonObject
        {
            ["operationId"] = operation.Name,
            ["summary"] = operation.Summary,
            ["security"] = operation.Scope is { } scope ? new JsonArray(new JsonObject { ["token"] = new JsonArray(scope) }) : [],
            ["parameters"] = new JsonArray([.. inPath.Concat(operation.Query).Select(Parameter)]),
            ["responses"] = new JsonObject
            {
                [operation.Name == "start" ? "202" : "200"] = new JsonObject { ["description"] = "The answer", ["content"] = answer },
                ["default"] = new JsonObject { ["description"] = "A refusal", ["content"] = Content(typeof(ApiProblem), schemas) },
            },
        };
        if (operation.Body is { } body)
        {
            described["requestBody"] = new JsonObject { ["required"] = true, ["content"] = Content(body, schemas) };
        }

        return described;
    }

    private static JsonNode Parameter(string name) => new JsonObject
    {
        ["name"] = name,
        ["in"] = name == "name" ? "path" : "query",
        ["required"] = name is "name" or "rule",
        ["description"] = name switch
        {
            "at" or "from" or "to" => Moment,
            "wait" => "Seconds to wait for a running task, up to 300",
            "rule" => "An expression in the words of pcs",
            _ => "The name or id",
        },
        ["schema"] = new JsonObject { ["type"] = "string" },
    };

    private static JsonObject Content(Type type, JsonObject schemas) =>
        new() { ["application/json"] = new JsonObject { ["schema"] = Schema(type, schemas) } };

    // The exporter writes one tree with references into itself; generators of clients want each type once, by its name.
    private static JsonNode Schema(Type type, JsonObject schemas)
    {
        if (type.GenericTypeArguments is [var item] && Nullable.GetUnderlyingType(type) is null)
        {
            return new JsonObject { ["type"] = "array", ["items"] = Schema(item, schemas) };
        }

        if (type.GenericTypeArguments is [_, var value])
        {
            return new JsonObject { ["type"] = "object", ["additionalProperties"] = Schema(value, schemas) };
        }

        var info = ContractJson.Default.GetTypeInfo(type)!;
        if (info.Properties.Count == 0) return info.GetJsonSchemaAsNode(new() { TreatNullObliviousAsNonNullable = true });
        if (!schemas.ContainsKey(type.Name))
        {
            var properties = new JsonObject();
            JsonArray required = [.. info.Properties.Where(one => one.IsRequired).Select(one => (JsonNode)one.Name)];
            schemas[type.Name] = new JsonObject { ["type"] = "object", ["properties"] = properties, ["required"] = required };
            foreach (var property in info.Properties)
            {
                var schema = Schema(Nullable.GetUnderlyingType(property.PropertyType) ?? property.PropertyType, schemas);
                properties[property.Name] = !property.IsGetNullable ? schema
                    : new JsonObject { ["oneOf"] = new JsonArray(schema, new JsonObject { ["type"] = "null" }) };
            }
        }

        return new JsonObject { ["$ref"] = "#/components/schemas/" + type.Name };
    }
}

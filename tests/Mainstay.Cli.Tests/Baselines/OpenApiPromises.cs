using System.Text.Json.Nodes;
using Mainstay.Api;

namespace Mainstay.Cli.Tests.Baselines;

/// <summary>The routes and types of the OpenAPI document, without its prose and its order.</summary>
internal static class OpenApiPromises
{
    public static IEnumerable<Promise> All()
    {
        var document = JsonNode.Parse(OpenApiText.Make("0"))!;
        var routes =
            from path in document["paths"]!.AsObject()
            from method in path.Value!.AsObject()
            from promise in OfRoute($"{path.Key} {method.Key.ToUpperInvariant()}", method.Value!)
            select promise;
        var components = document["components"]!;
        return
        [
            .. Of("servers", document["servers"]!),
            .. Of("securitySchemes", components["securitySchemes"]!),
            .. routes,
            .. components["schemas"]!.AsObject().SelectMany(schema => OfSchema(schema.Key, schema.Value!)),
        ];
    }

    private static IEnumerable<Promise> OfRoute(string route, JsonNode operation) =>
    [
        .. Of(route, operation, "parameters", "responses"),
        .. operation["parameters"]!.AsArray().SelectMany(parameter => Of($"{route} takes {parameter!["name"]}", parameter, "name")),
        .. operation["responses"]!.AsObject().SelectMany(response => Of($"{route} answers {response.Key}", response.Value!)),
    ];

    private static IEnumerable<Promise> OfSchema(string name, JsonNode schema)
    {
        var promises = Of(name, schema, "properties", "required").ToList();
        foreach (var (property, type) in schema["properties"]?.AsObject() ?? [])
        {
            var isRequired = schema["required"]!.AsArray().GetValues<string>().Contains(property);
            promises.Add(new Promise($"{name}.{property}", isRequired ? "required" : "optional"));
            promises.AddRange(Of($"{name}.{property}", type!));
        }

        return promises;
    }

    private static IEnumerable<Promise> Of(string subject, JsonNode node, params string[] leftOut) =>
        Leaves("", node, leftOut).Select(leaf => new Promise(subject, leaf.TrimStart('.')));

    private static IEnumerable<string> Leaves(string path, JsonNode? node, params string[] leftOut) => node switch
    {
        JsonObject { Count: 0 } or JsonArray { Count: 0 } => [path],
        JsonObject members => members
            .Where(member => member.Key is not ("description" or "summary") && !leftOut.Contains(member.Key))
            .SelectMany(member => Leaves($"{path}.{member.Key}", member.Value)),
        JsonArray items => items.SelectMany(item => Leaves(path, item)),
        _ => [$"{path}={node}".Replace("#/components/schemas/", "", StringComparison.Ordinal)],
    };
}

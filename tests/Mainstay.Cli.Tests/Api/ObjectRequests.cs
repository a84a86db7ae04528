using System.Text.Json.Nodes;
using Mainstay.Api;

namespace Mainstay.Cli.Tests.Api;

/// <summary>Requests below <c>/configuration</c> for the console's worker. JSON is written with single quotes.</summary>
internal static class ObjectRequests
{
    public static JsonNode Read(this ApiConsole api, string path)
    {
        api.Run(["api", "serve"], new StringReader(ContractJson.Write(Order(api, "GET", path))));
        var line = api.Output.Split(' ', 2);
        return line[0] == "problem" ? throw new ApiException(ContractJson.Read<ApiProblem>(line[1])) : JsonNode.Parse(line[1])!;
    }

    public static string VersionOf(this ApiConsole api, string path) => (string)api.Read(path)["version"]!;

    public static WriteResult Put(this ApiConsole api, string path, string json, string? ifMatch = null, string? ifNoneMatch = null) =>
        api.Serve<WriteResult>(Order(api, "PUT", path) with
        {
            Body = json.Replace('\'', '"'),
            IfMatch = ifMatch,
            IfNoneMatch = ifNoneMatch,
        });

    public static WriteResult Delete(this ApiConsole api, string path, string? ifMatch = null) =>
        api.Serve<WriteResult>(Order(api, "DELETE", path) with { IfMatch = ifMatch });

    private static WorkOrder Order(ApiConsole api, string method, string address)
    {
        var parts = address.Split('?', '&');
        string[] segments = ["configuration", .. parts[0].Split('/')];
        var operation = ApiOperation.All.Single(candidate => candidate.Method == method && candidate.Matches(segments));
        var arguments = parts[1..].ToDictionary(flag => flag, _ => "true");
        foreach (var (name, segment) in operation.PathParameters()) arguments[name] = segments[segment];
        return new WorkOrder(operation.Name, arguments, "hacluster", api.Scopes);
    }
}

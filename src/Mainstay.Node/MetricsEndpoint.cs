using Mainstay.Api;
using Mainstay.Hosts;
using Mainstay.Hosts.Trust;
using Mainstay.Node.Api;
using Microsoft.AspNetCore.Http;

namespace Mainstay.Node;

/// <summary>
/// Serves <c>/metrics</c>. The command-line tool collects the metrics, so that this daemon stays small and needs no
/// scheduler.
/// </summary>
internal sealed class MetricsEndpoint(LocalHost host, WorkerPool workers, Gate gate, TimeProvider clock)
{
    private readonly IssuedTokens _tokens = new(host.Paths, clock);

    /// <summary>The endpoint's only route.</summary>
    public static NodeRoute Route { get; } = new("/metrics", RoutePermission.Metrics, RouteEffect.Reads);

    /// <summary>Answers one request.</summary>
    public async Task<(int Status, string Body)> AnswerAsync(HttpContext context)
    {
        var caller = Callers.Bearer(context) is { } token && _tokens.ReadsMetrics(token) ? Principal.Scraper : null;
        if (gate.Refuse(Route, caller, $"{NodeRoutes.Source(context)}", Route.Name) is not null)
        {
            context.Response.Headers.WWWAuthenticate = "Bearer";
            return (401, "Metrics require the token that 'mainstay metrics enable FOLDER' creates on a node\n");
        }

        var text = await ReadAsync();
        context.Response.ContentType = "application/openmetrics-text; version=1.0.0; charset=utf-8";
        return (200, text);
    }

    private async Task<string> ReadAsync()
    {
        try
        {
            return await workers.ReadMetricsAsync();
        }
        catch (ApiException failure)
        {
            throw new HostException($"Reading the metrics failed: {failure.Message}");
        }
    }
}

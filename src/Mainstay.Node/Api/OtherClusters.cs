using System.Text.Json.Nodes;
using Mainstay.Api;
using Mainstay.Hosts;
using Mainstay.Hosts.Trust;
using Mainstay.Reports;

namespace Mainstay.Node.Api;

/// <summary>
/// Collects the state of several clusters for one page. The node queries them, so that a browser need not trust all
/// their certificates.
/// </summary>
internal sealed class OtherClusters(HostPaths paths, WorkerPool workers, TimeProvider clock)
{
    private const string Prefix = "cluster/";
    private const int AddressesMax = 8;
    private static readonly TimeSpan s_limit = TimeSpan.FromSeconds(8);
    private readonly AccessBook _book = new(paths, clock);

    /// <summary>Summarizes this cluster, and then the other clusters in the order of their names.</summary>
    public async Task<IReadOnlyList<ClusterSummary>> SummariseAsync(WorkOrder state, CancellationToken cancellation)
    {
        var others = Task.WhenAll(_book.All(Prefix).OrderBy(one => one.Name, StringComparer.Ordinal)
            .Select(one => AskAsync(ContractJson.Read<ClusterLink>(one.Value.ToJsonString()), cancellation)));
        var own = ContractJson.Read<ClusterView>(await workers.AskAsync(ApiExecution.Read, state, cancellation));
        return [Summary(own.Name, address: null, own), .. await others];
    }

    /// <summary>
    /// Adds a cluster if its first address answers. The token must be read-only, because every node stores it.
    /// </summary>
    public async Task AddAsync(ClusterLink link, CancellationToken cancellation)
    {
        Credentials.CheckName(link.Name);
        if (link.Addresses.Count is 0 or > AddressesMax)
        {
            throw new ApiException(ApiCodes.InvalidRequest, Message.Of(
                "cluster-link-address-count", $"name 1 to {AddressesMax:limit} of its nodes"));
        }

        foreach (var address in link.Addresses) ApiClient.Connect(address, link.Fingerprints).Dispose();
        using var http = ApiClient.Connect(link.Addresses[0], link.Fingerprints);
        try
        {
            if ((await new ApiClient(http, link.Token).GetAsync<SessionView>("/session", cancellation)).Scopes is not [ApiScopes.Read])
            {
                throw new ApiException(ApiCodes.InvalidRequest, Message.Of(
                    "cluster-link-token-too-wide", "the token may do more than read: make one with the role viewer"));
            }
        }
        catch (ApiException refusal) when (refusal.Problem.Code == ApiCodes.NotSignedIn)
        {
            throw new ApiException(ApiCodes.InvalidRequest, Message.Of(
                "cluster-link-token-unknown", $"{link.Addresses[0]:address} does not know the token"));
        }

        _book.Set(Prefix + link.Name, JsonNode.Parse(ContractJson.Write(link)));
    }

    /// <summary>Removes a cluster from the list.</summary>
    public void Remove(string name)
    {
        if (_book.All(Prefix).All(one => one.Name != name))
        {
            throw new ApiException(ApiCodes.NotFound, Message.Of(
                "cluster-link-not-found", $"there is no cluster '{name:id}'"));
        }

        _book.Set(Prefix + name, value: null);
    }

    private static ClusterSummary Summary(string name, string? address, ClusterView view) => new(
        name, address, view.Condition, view.Nodes.Count, view.Nodes.Count(node => node.State == "online"),
        view.Resources.Count(one => one.Agent is not null), view.Resources.Count(one => one is { Agent: not null, State: "started" }),
        view.Problems)
    {
        Verdict = view.Health?.Verdict,
        Survives = view.Health?.Services.Any(service => !service.IsSwitchedOff) == true ? view.Health.Survives?.Answer : null,
    };

    // If a node reports that its cluster is down, the next node is asked, because the cluster may run there.
    private static async Task<ClusterSummary> AskAsync(ClusterLink link, CancellationToken cancellation)
    {
        ClusterSummary? best = null;
        foreach (var address in link.Addresses)
        {
            try
            {
                using var http = ApiClient.Connect(address, link.Fingerprints);
                http.Timeout = s_limit;
                best = Summary(link.Name, address, await new ApiClient(http, link.Token).GetAsync<ClusterView>("/state", cancellation));
                if (best.Condition == "running") break;
            }
            catch (ApiException failure)
            {
                best ??= new ClusterSummary(link.Name, address, ApiCodes.Unreachable, 0, 0, 0, 0, failure.Problem.Reports);
            }
        }

        return best!;
    }
}

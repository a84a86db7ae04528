using System.Xml.Linq;
using Mainstay.Client;
using Mainstay.RemoteProtocol;

namespace Mainstay.Remote.Tools;

/// <summary>Reads and sets node attributes through the cluster's service <c>attrd</c>.</summary>
internal sealed class AttributeRoutes(ClusterCalls cluster)
{
    public async Task<IReadOnlyList<AttributeValue>> ReadAsync(ToolCall call, CancellationToken token)
    {
        var name = call.Parameter("name");
        var node = call.Parameter("node");
        _ = Enum.TryParse<AttributeLifetime>(call.Parameter("lifetime"), ignoreCase: true, out var lifetime);

        // Only the service knows the latest value, and only the CIB can list the names.
        var values = name is not null && lifetime != AttributeLifetime.Permanent
            ? await QueryAsync(name, token)
            : await ListAsync(lifetime, token);
        return [.. values
            .Where(value => name is null || value.Name == name)
            .Where(value => node is null || value.Node.Equals(node, StringComparison.OrdinalIgnoreCase))];
    }

    public async Task SetAsync(AttributeUpdate update, CancellationToken token)
    {
        if (update.Lifetime == AttributeLifetime.Permanent) throw ToolErrors.NeedsMember();
        var task = (update.DampeningMs, update.DampeningUse) switch
        {
            (null, _) or (_, DampeningUse.WhereNew) => "update",
            (_, DampeningUse.Alone) => "update-delay",
            _ => "update-both",
        };
        foreach (var node in await NodesOfAsync(update, token))
        {
            XAttribute?[] details =
            [
                new(update.IsPattern ? "attr_regex" : "attr_name", update.Name),
                WireXml.Optional("attr_value", update.Value),
                WireXml.Optional("attr_host", node),
                WireXml.Optional("attr_dampening", update.DampeningMs is { } delay ? $"{delay}ms" : null),
                WireXml.Optional("attr_set_type", update.IsUtilization ? "utilization" : null),
                new("attr_is_remote", await IsRemoteAsync(node, token) ? 1 : 0),
                new("attr_is_private", update.Lifetime == AttributeLifetime.Private ? 1 : 0),
            ];
            await cluster.CallAttributesAsync(task, details, token);
        }
    }

    private async Task<IEnumerable<string?>> NodesOfAsync(AttributeUpdate update, CancellationToken token)
    {
        if (!update.AllNodes) return [update.Node];
        var status = await cluster.QueryAsync("status", CibCallOptions.None, token);
        return status.Elements("node_state").Select(node => node.Text("uname"));
    }

    /// <summary>
    /// Whether a node is a remote node. Without this flag, Pacemaker would treat its name as a new member's.
    /// </summary>
    private async Task<bool> IsRemoteAsync(string? node, CancellationToken token)
    {
        if (node is null) return true;
        var members = await cluster.AskControllerAsync("list-nodes", token);
        return !members.Elements("node").Any(member => node.Equals(member.Text("uname"), StringComparison.OrdinalIgnoreCase));
    }

    private async Task<IEnumerable<AttributeValue>> QueryAsync(string name, CancellationToken token)
    {
        var answer = await cluster.CallAttributesAsync("query", [new XAttribute("attr_name", name)], token);
        return answer.Elements("node")
            .Where(node => node.Text("attr_value") is not null)
            .Select(node => new AttributeValue(name, node.Text("attr_host") ?? "", node.Text("attr_value")!, AttributeLifetime.Transient));
    }

    private async Task<IEnumerable<AttributeValue>> ListAsync(AttributeLifetime lifetime, CancellationToken token)
    {
        var isPermanent = lifetime == AttributeLifetime.Permanent;
        var section = await cluster.QueryAsync(isPermanent ? "nodes" : "status", CibCallOptions.None, token);
        return
            from node in section.Elements()
            from pair in node.Descendants("nvpair")
            where lifetime != AttributeLifetime.Private
            select new AttributeValue(pair.Text("name") ?? "", node.Text("uname") ?? "", pair.Text("value") ?? "", lifetime)
            {
                IsUtilization = pair.Parent?.Name == "utilization",
            };
    }
}

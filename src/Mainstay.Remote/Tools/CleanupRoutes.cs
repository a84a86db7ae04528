using System.Xml.Linq;
using Mainstay.Client;
using Mainstay.RemoteProtocol;

namespace Mainstay.Remote.Tools;

/// <summary>
/// Clears failures and resource histories like Pacemaker's <c>crm_resource</c>, with one request per history.
/// </summary>
internal sealed class CleanupRoutes(ClusterCalls cluster)
{
    private const string FailCountPrefix = "fail-count-";

    public async Task<CleanupResult> CleanAsync(CleanupRequest request, bool isRefresh, CancellationToken token)
    {
        if (request.ConfirmsStopped) throw ToolErrors.NeedsMember();
        var cib = await cluster.QueryAsync(section: null, CibCallOptions.None, token);
        var wanted = request.Resource is null ? null : PrimitivesOf(cib, request.Resource);
        var cleaned = new List<CleanedResource>();
        foreach (var node in cib.Elements("status").Elements("node_state"))
        {
            var name = node.Text("uname") ?? "";
            if (request.Node?.Equals(name, StringComparison.OrdinalIgnoreCase) == false) continue;
            foreach (var history in node.Descendants("lrm_resource"))
            {
                var resource = history.Text("id") ?? "";
                if (wanted?.Contains(resource.Split(':')[0]) == false) continue;
                if (!isRefresh && !HasFailure(node, history, request)) continue;
                await ClearFailuresAsync(node, resource, request, token);
                if (await ForgetAsync(cib, node, history, token)) cleaned.Add(new CleanedResource(resource, name));
            }
        }

        return new CleanupResult(cleaned);
    }

    private static HashSet<string> PrimitivesOf(XElement cib, string id)
    {
        var element = cib.Elements("configuration").Elements("resources").Descendants().FirstOrDefault(other => other.Text("id") == id);
        var primitives = element?.DescendantsAndSelf("primitive").Select(primitive => primitive.Text("id") ?? "") ?? [];
        return primitives.Append(id).ToHashSet(StringComparer.Ordinal);
    }

    private static bool IsRemote(XElement node) => node.Text("remote_node") == "true";

    private static bool HasFailure(XElement node, XElement history, CleanupRequest request)
    {
        var operation = request.Operation is null ? "" : $"{request.Operation}_{request.IntervalMs}";
        var prefix = $"{FailCountPrefix}{history.Text("id")}#{operation}";
        var isCounted = node.Descendants("nvpair").Any(pair => pair.Text("name")?.StartsWith(prefix, StringComparison.Ordinal) == true);
        return isCounted || history.Elements("lrm_rsc_op").Any(entry =>
            entry.Text("id")?.EndsWith("_last_failure_0", StringComparison.Ordinal) == true
            && (request.Operation is null || entry.Text("operation") == request.Operation)
            && (request.IntervalMs is null || entry.Number("interval") == request.IntervalMs));
    }

    /// <summary>The member whose history shows that it runs the connection to a remote node; null if none does.</summary>
    private static string? OwnerOf(XElement cib, string node) => cib.Elements("status").Elements("node_state")
        .FirstOrDefault(member => member.Descendants("lrm_resource").Any(history => history.Text("id") == node && IsRunning(history)))
        ?.Text("uname");

    private static bool IsRunning(XElement history) =>
        history.Elements("lrm_rsc_op").MaxBy(entry => entry.Number("call-id")) is { } last
        && last.Text("operation") != "stop"
        && last.Number("rc-code") == 0;

    private Task<XElement> ClearFailuresAsync(XElement node, string resource, CleanupRequest request, CancellationToken token)
    {
        XAttribute?[] details =
        [
            WireXml.Optional("attr_host", node.Text("uname")),
            new("attr_resource", resource),
            WireXml.Optional("attr_clear_operation", request.Operation),
            WireXml.Optional("attr_clear_interval", request.IntervalMs is { } interval ? $"{interval}ms" : null),
            new("attr_is_remote", IsRemote(node) ? 1 : 0),
        ];
        return cluster.CallAttributesAsync("clear-failure", details, token);
    }

    /// <summary>
    /// Asks a node to delete a resource's history. Returns false if the node is offline and cannot answer.
    /// </summary>
    private async Task<bool> ForgetAsync(XElement cib, XElement node, XElement history, CancellationToken token)
    {
        var name = node.Text("uname") ?? "";
        var member = IsRemote(node) ? OwnerOf(cib, name) : node.Text("join") == "member" ? name : null;
        if (member is null) return false;
        var agent = history.Attributes().Where(attribute => attribute.Name.LocalName is "id" or "class" or "provider" or "type");
        var action = new XElement(
            "rsc_op",
            new XAttribute("transition-key", $"{Environment.ProcessId}:0:0:xxxxxxxx-xrsc-opxx-xcrm-resourcexxxx"),
            new XAttribute("on_node", name),
            IsRemote(node) ? new XAttribute("router_node", member) : null,
            new XElement("primitive", agent),
            new XElement("attributes", cib.Attribute("crm_feature_set"), new XAttribute("CRM_meta_timeout", 60_000)));
        await cluster.AskControllerAsync("lrm_delete", token, member, action);
        return true;
    }
}

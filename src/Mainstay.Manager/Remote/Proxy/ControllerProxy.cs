using System.Xml.Linq;
using Mainstay.Manager.Core;
using Mainstay.RemoteProtocol;
using Mainstay.Reports;

namespace Mainstay.Manager.Remote.Proxy;

/// <summary>The service <c>crmd</c>: nodes, the coordinator, and histories (spec/remote.md section 10). Its answers are events.</summary>
/// <param name="context">On whose behalf the proxy acts.</param>
/// <param name="session">The tool's session, to which answers are addressed.</param>
internal sealed class ControllerProxy(ProxyContext context, string session) : IToolService
{
    private static readonly Refused s_cannotFail = new(AnswerCodes.Permission, Message.Of(
        "remote-cannot-fail", "A tool on a remote node cannot fail a resource. Run the command on a member."));

    /// <inheritdoc/>
    public async Task ServeAsync(ToolRequest request, CancellationToken ended)
    {
        var call = request.Content;
        var task = call.Text("crm_task");
        if (task is "lrm_delete" or "lrm_fail" or "probe_again")
        {
            var refused = task == "lrm_fail" ? s_cannotFail : await ForgetAsync(call, ended).ConfigureAwait(false);
            request.Notify(Answer(call, "lrm_invoke", context.Owner, new XElement("node_state", ToolRequest.Explain(refused))));
            return;
        }

        if (task is not ("node-info" or "list-nodes" or "ping")) return;

        // Pacemaker answers these whatever the access control lists say. An agent cannot work without the name of its node.
        var status = await context.Loop.QueryAsync(static core => core.GetStatus()).ConfigureAwait(false);
        var source = task == "ping" ? call.Text("crm_host_to") ?? status.Coordinator : context.Owner;
        var data = task switch
        {
            "node-info" => Describe(call, status),
            "list-nodes" => new XElement("nodes", status.Nodes.Select(Describe)),
            _ => Ping(call, status, source),
        };

        // A node that is down answers no ping, and the tool runs into its timeout.
        if (data is not null) request.Notify(Answer(call, task, source, data));
    }

    private static XElement Describe(NodeView node) => new(
        "node",
        new XAttribute("id", node.Id),
        new XAttribute("uname", node.Name),
        new XAttribute("in_ccm", node.IsOnline ? "member" : "lost"));

    private static XElement? Ping(XElement call, CoreStatus status, string? target)
    {
        if (!status.Nodes.Any(node => node.IsOnline && node.Name == target)) return null;
        var state = target != status.Coordinator ? "S_NOT_DC" : status.IsIdle ? "S_IDLE" : "S_TRANSITION_ENGINE";
        return new XElement(
            "ping_response",
            new XAttribute("crm_subsystem", call.Text("crm_sys_to") ?? "crmd"),
            new XAttribute("crmd_state", state),
            new XAttribute("result", "ok"));
    }

    /// <summary>The node that the call names by id or by name, or else the one that asks.</summary>
    private XElement Describe(XElement call, CoreStatus status)
    {
        var answer = new XElement("node", new XAttribute("crm_subsystem", "crmd"), new XAttribute("have-quorum", status.IsQuorate));
        long? id = call.Number("id") is > 0 and var number ? number : null;
        var name = call.Text("uname") ?? (id is null ? context.Node : null);
        if (status.Nodes.FirstOrDefault(node => node.Id == id || node.Name == name) is { } member)
        {
            answer.Add(Describe(member).Attributes(), new XAttribute("crmd", member.IsOnline ? "member" : "lost"));
        }
        else if (context.IsOwnName(name) || status.RemoteNodes.Any(node => node.Name == name))
        {
            var isConnected = context.IsOwnName(name) || status.RemoteNodes.Any(node => node.Name == name && node.Owner is not null);
            answer.Add(new XAttribute("id", name!), new XAttribute("uname", name!), new XAttribute("remote_node", true));
            answer.Add(new XAttribute("crmd", isConnected ? "member" : "lost"));
        }

        return answer;
    }

    private async Task<Refused?> ForgetAsync(XElement call, CancellationToken ended)
    {
        if (await context.IsLimitedAsync().ConfigureAwait(false)) return ProxyContext.Forbidden;
        var action = call.Element("crm_xml")?.Elements().FirstOrDefault();
        var resource = action?.Element("primitive")?.Text("id");
        var node = action?.Text("on_node") ?? call.Text("crm_host_to");
        return await context.AskAsync(Refresh, ended).ConfigureAwait(false) as Refused;

        Request Refresh(long id) => new CleanUp(id, resource, node, Operation: null, IntervalMs: null, IsRefresh: true);
    }

    private XElement Answer(XElement call, string task, string? source, XElement data) => new(
        "message",
        new XAttribute("t", "crmd"),
        new XAttribute("subt", "response"),
        new XAttribute("version", context.Tools.FeatureSet),
        new XAttribute("reference", call.Text("reference") ?? task),
        new XAttribute("crm_task", task),
        new XAttribute("crm_sys_from", call.Text("crm_sys_to") ?? "crmd"),
        new XAttribute("crm_sys_to", session),
        WireXml.Optional("src", source),
        new XElement("crm_xml", data));
}

using System.Text.RegularExpressions;
using System.Xml.Linq;
using Mainstay.Cib;
using Mainstay.Manager.Core;
using Mainstay.RemoteProtocol;

namespace Mainstay.Manager.Remote.Proxy;

/// <summary>The service <c>attrd</c>: transient node attributes (spec/remote.md section 10).</summary>
internal sealed class AttributeProxy(ProxyContext context) : IToolService
{
    private const int ProtocolVersion = 4;

    /// <inheritdoc/>
    public async Task ServeAsync(ToolRequest request, CancellationToken ended)
    {
        var call = request.Content;
        if (call.Text("task") == "query")
        {
            request.Answer(await QueryAsync(call).ConfigureAwait(false));
            return;
        }

        // Pacemaker 3 can put several updates into one request.
        Refused? refused = null;
        foreach (var update in call.Elements("op").DefaultIfEmpty(call))
        {
            refused ??= await ChangeAsync(update, update.Text("task") ?? call.Text("task"), ended).ConfigureAwait(false);
        }

        request.Answer(new XElement(
            "ack",
            new XAttribute("status", refused?.Code ?? 0),
            new XAttribute("ipc-protocol-version", ProtocolVersion),
            ToolRequest.Explain(refused)));
    }

    /// <summary>The names of fail counts and of the times of failures (spec/manager.md section 10).</summary>
    private static string FailurePattern(XElement call)
    {
        var resource = call.Text("attr_resource") is { } id ? Regex.Escape(id) + "(:[0-9]+)?" : "[^#]+";
        var operation = call.Text("attr_clear_operation") is { } name
            ? $"#{Regex.Escape(name)}_{Interval.Parse(call.Text("attr_clear_interval"))}"
            : "(#.+)?";
        return $"^(fail-count|last-failure)-{resource}{operation}$";
    }

    /// <summary>The tools do not know the name of their own node.</summary>
    private string NodeOf(XElement call) =>
        call.Text("attr_host") is { Length: > 0 } and not "localhost" and var node ? node : context.Node;

    private async Task<XElement> QueryAsync(XElement call)
    {
        var name = call.Text("attr_name");
        var node = call.Text("attr_host") is null ? null : NodeOf(call);
        var all = await context.Loop.QueryAsync(static core => core.GetAttributes()).ConfigureAwait(false);
        var view = await context.ViewNodesAsync(withPrivate: true).ConfigureAwait(false);

        // A private attribute is no part of the status, and agents keep keys in some.
        var isLimited = await context.IsLimitedAsync().ConfigureAwait(false);
        var values = all
            .Where(value => value.Name == name && view.ShowsAttribute(value.Node, name))
            .Where(value => !isLimited || !value.Name.StartsWith('#'))
            .Where(value => !isLimited || !value.IsPrivate || context.IsOwnName(value.Node))
            .ToList();
        var shown = values.Where(value => node is null || value.Node.Equals(node, StringComparison.OrdinalIgnoreCase)).ToList();
        return new XElement(
            "reply",
            new XAttribute("t", "attrd"),
            new XAttribute("subt", "query"),
            new XAttribute("attr_version", ProtocolVersion),
            values.Count > 0 ? call.Attribute("attr_name") : null,
            shown.Select(value => new XElement("node", new XAttribute("attr_host", value.Node), new XAttribute("attr_value", value.Value))),
            values.Count > 0 && shown.Count == 0 ? new XElement("node", new XAttribute("attr_host", node!)) : null);
    }

    private async Task<Refused?> ChangeAsync(XElement call, string? task, CancellationToken ended)
    {
        var isLimited = await context.IsLimitedAsync().ConfigureAwait(false);
        if (task == "refresh")
        {
            return isLimited
                ? ProxyContext.Forbidden
                : await context.AskAsync(id => new WriteAttributes(id), ended).ConfigureAwait(false) as Refused;
        }

        if (ChangeOf(call, task) is not { } change) return new Refused(AnswerCodes.Usage, $"'{task}' is no request for attributes.", []);
        long? dampeningMs = call.Text("attr_dampening") is { Length: > 0 } delay ? Math.Max(0, Interval.Parse(delay)) : null;
        if (isLimited)
        {
            var present = await context.Loop.QueryAsync(static core => core.GetAttributes()).ConfigureAwait(false);
            if (!LimitedAccess.Allows(context, change, present)) return ProxyContext.Forbidden;

            // A member passes the kind of an attribute on to all nodes.
            if (!context.IsOwnName(change.Node)) change = change with { IsPrivate = false, IsUtilization = false };
        }

        // All nodes share an attribute's dampening, and ACLs do not cover it.
        if (dampeningMs is not null && (isLimited || (await context.ViewNodesAsync().ConfigureAwait(false)).IsLimited)) dampeningMs = null;

        return await context.AskAsync(id => new SetAttribute(id, change, dampeningMs), ended).ConfigureAwait(false) as Refused;
    }

    private AttributeChange? ChangeOf(XElement call, string? task)
    {
        if (task == "clear-failure")
        {
            var node = call.Text("attr_host");
            return new AttributeChange { Name = FailurePattern(call), IsPattern = true, Node = node, AllNodes = node is null };
        }

        DampeningMode? dampening = task switch
        {
            "update" => DampeningMode.WhereNew,
            "update-both" => DampeningMode.Always,
            "update-delay" => DampeningMode.Alone,
            _ => null,
        };
        if (dampening is null || (call.Text("attr_name") ?? call.Text("attr_regex")) is not { Length: > 0 } name) return null;
        return new AttributeChange
        {
            Name = name,
            IsPattern = call.Text("attr_name") is null,
            Node = NodeOf(call),
            Value = call.Text("attr_value") is { Length: > 0 } value ? value : null,
            IsPrivate = call.Number("attr_is_private") == 1,
            IsUtilization = call.Text("attr_set_type") == "utilization",
            DampeningUse = dampening.Value,
        };
    }
}

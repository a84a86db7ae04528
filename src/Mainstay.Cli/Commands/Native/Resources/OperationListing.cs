using System.Xml.Linq;
using Mainstay.Cib;
using Mainstay.Scheduler;

namespace Mainstay.Cli.Commands.Native.Resources;

/// <summary><c>crm_resource --list-operations</c>: the recorded operations, each line ending in the state that agents compare
/// (spec/agents.md section 14.4).</summary>
internal static class OperationListing
{
    /// <summary>Prints them, node by node.</summary>
    public static int Print(ResourceCall call)
    {
        var node = call.Node;
        var list = new XElement("operations");
        foreach (var state in call.Editor.Document.Status?.Elements("node_state") ?? [])
        {
            var name = CibElements.Value(state, "uname") ?? "";
            if (node is not null && !name.Equals(node, StringComparison.OrdinalIgnoreCase))
            {
                continue;
            }

            foreach (var history in state.Elements("lrm").Elements("lrm_resources").Elements("lrm_resource"))
            {
                Print(call, name, history, list);
            }
        }

        if (list.HasElements) call.Output.Element(list);
        return call.Output.Finish(NativeExit.Ok);
    }

    private static void Print(ResourceCall call, string node, XElement history, XElement list)
    {
        var id = CibElements.Id(history) ?? "";
        if (call.Id.Length > 0 && ResourceStatus.BaseId(id) != ResourceStatus.BaseId(call.Id))
        {
            return;
        }

        var operations = history.Elements("lrm_rsc_op")
            .DistinctBy(operation =>
                (Of(operation, "call-id"), Of(operation, "operation"), Of(operation, "interval"), Of(operation, "rc-code")))
            .OrderBy(operation => int.TryParse(CibElements.Value(operation, "call-id"), out var number) ? number : -1)
            .ToList();
        if (!call.Options.Has("list-all-operations"))
        {
            // What was before a stop is history, not an operation that is in force.
            operations.RemoveRange(0, operations.FindLastIndex(operation => CibElements.Value(operation, "operation") == "stop") + 1);
        }

        var primitive = call.State.FindByHistory(id);
        var head = primitive is null ? id : QueryCommands.Line(call, primitive);
        foreach (var operation in operations)
        {
            string Text(string attribute) => CibElements.Value(operation, attribute) ?? "";
            var key = Text("operation_key") is { Length: > 0 } given ? given : CibElements.Id(operation) ?? "";
            var status = int.TryParse(Text("op-status"), out var number) ? ResultText.Execution(number) : Text("op-status");
            var changed = long.TryParse(Text("last-rc-change"), out var seconds)
                ? LocalTime.Text(seconds)
                : null;
            call.Output.Line(
                $"{head}: {key} (node={node}, call={Text("call-id")}, rc={Text("rc-code")}"
                + $"{(changed is null ? "" : $", last-rc-change='{changed}', exec={Text("exec-time")}ms")}): {status}");
            var element = new XElement(
                "operation",
                new XAttribute("op", key),
                new XAttribute("node", node),
                new XAttribute("call", Text("call-id")),
                new XAttribute("rc", Text("rc-code")),
                new XAttribute("status", status),
                new XAttribute("rsc", id),
                new XAttribute("agent", $"{Of(history, "class")}:{Of(history, "provider")}:{Of(history, "type")}"));
            element.SetAttributeValue("last-rc-change", changed);
            element.SetAttributeValue("exec-time", changed is null ? null : Text("exec-time"));
            list.Add(element);
        }
    }

    private static string? Of(XElement element, string attribute) => CibElements.Value(element, attribute);
}

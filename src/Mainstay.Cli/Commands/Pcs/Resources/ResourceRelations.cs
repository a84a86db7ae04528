using System.Xml.Linq;
using Mainstay.Cli.Cluster;
using Mainstay.Cli.Cluster.Editing;
using Mainstay.Cli.Commands.Pcs.Constraints;
using Mainstay.Cli.Text.Constraints;

namespace Mainstay.Cli.Commands.Pcs.Resources;

/// <summary><c>resource relations</c>: the tree of all that is grouped or ordered with a resource (spec/cli-pcs.md section 17).</summary>
internal sealed class ResourceRelations(PcsSession session)
{
    private readonly List<string> _lines = [];
    private readonly HashSet<XElement> _resources = [];
    private readonly HashSet<XElement> _orders = [];
    private readonly bool _isFull = session.Options.Has("full");

    /// <summary><c>resource relations ID [--full]</c>.</summary>
    public static int Run(PcsSession session, IReadOnlyList<string> args)
    {
        var tree = new ResourceRelations(session);
        tree.Add(args is [var id] ? ResourceSort.Find(session, id) : throw new UsageFailure(), null, "", "");
        return session.Print(tree._lines);
    }

    private static (string Head, string Below) Branch(string indent, bool isLast) =>
        isLast ? (indent + "`- ", indent + "   ") : (indent + "|- ", indent + "|  ");

    private void Add(XElement resource, XElement? cameBy, string head, string indent)
    {
        var kind = resource.Name == "primitive" ? ConfiguredAgent.AgentOf(resource)?.ToString() : resource.Name.LocalName;
        var isNew = _resources.Add(resource);
        _lines.Add($"{head}{resource.Id()}{(_isFull ? $" (resource: {kind})" : "")}{(isNew ? "" : " [displayed elsewhere]")}");
        var ties = isNew ? Ties(resource, cameBy).ToList() : [];
        foreach (var (index, tie) in ties.Index())
        {
            var (tieHead, below) = Branch(indent, index == ties.Count - 1);
            var isShown = tie.Source.Name == "rsc_order" && !_orders.Add(tie.Source);
            _lines.Add(tieHead + tie.Title + (isShown ? " [displayed elsewhere]" : ""));
            if (isShown) continue;
            _lines.AddRange(tie.Details.Select(detail => below + (tie.Members.Count > 0 ? "|  " : "   ") + detail));
            foreach (var (place, member) in tie.Members.Index())
            {
                var (memberHead, memberBelow) = Branch(below, place == tie.Members.Count - 1);
                Add(member, tie.Source, memberHead, memberBelow);
            }
        }
    }

    private IEnumerable<Tie> Ties(XElement resource, XElement? cameBy)
    {
        var inner = resource.Elements().Where(CibTree.IsResource).ToList();
        if (inner.Exists(member => member != cameBy))
        {
            string[] details = inner.Count > 1 ? [$"members: {string.Join(' ', inner.Select(member => member.Id()))}"] : [];
            yield return new Tie("inner resource(s)", resource, details, inner.FindAll(member => member != cameBy));
        }

        if (CibTree.Parent(resource) is { } outer && outer != cameBy) yield return new Tie("outer resource", resource, [], [outer]);
        foreach (var order in ConstraintRemoval.Mentioning(session, resource.Id()).Where(one => one.Name == "rsc_order" && one != cameBy))
        {
            var sets = order.Elements("resource_set").ToList();
            var details = sets.Select(set => $"set {string.Join(' ', set.Elements().Select(member => member.Id()))}").DefaultIfEmpty(
                $"{order.Text("first-action") ?? "start"} {order.Text("first")} then {order.Text("then-action") ?? "start"} "
                + $"{order.Text("then")}");
            string?[] ids = [order.Text("first"), order.Text("then"), .. sets.Elements().Select(member => member.Id())];
            yield return new Tie(
                (sets.Count > 0 ? "order set" : "order") + (_isFull ? $" ({order.Id()})" : ""),
                order,
                [.. details.Append(ConstraintText.Options(order)).Where(line => line.Length > 0)],
                [.. CibTree.Resources(session.Cib).Where(other => other != resource && ids.Contains(other.Id()))]);
        }
    }

    private sealed record Tie(string Title, XElement Source, string[] Details, List<XElement> Members);
}

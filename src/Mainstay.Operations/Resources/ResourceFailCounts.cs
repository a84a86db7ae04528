using System.Globalization;
using System.Text.RegularExpressions;
using System.Xml.Linq;
using Mainstay.Operations.Local;
using Mainstay.Operations.Nodes;
using Mainstay.Scheduler;

namespace Mainstay.Operations.Resources;

/// <summary>The failures of a resource on a node (spec/cli-crm.md section 6).</summary>
/// <param name="Resource">The id of the resource.</param>
/// <param name="Node">The name of the node.</param>
public sealed record ResourceFailCounts(string Resource, string Node)
{
    private const string Infinity = "INFINITY";

    /// <summary>The only operation whose failures count, or null for all.</summary>
    public string? Operation { get; init; }

    /// <summary>The interval of <see cref="Operation"/>.</summary>
    public long? IntervalMs { get; init; }

    /// <summary>Returns a resource's name that is neither null nor empty.</summary>
    /// <exception cref="CommandFailure">The name is missing.</exception>
    public static string RequireResource(string? resource)
    {
        if (!string.IsNullOrEmpty(resource)) return resource;
        throw CommandFailure.Of(
            "native-resource-missing", "You must supply a resource name to use", exitCode: NativeExit.Usage);
    }

    /// <summary>Whether the configuration has a resource. The parts of a bundle are named after it.</summary>
    public static bool IsConfigured(XDocument cib, string id) => CibTree.Resources(cib).Any(resource =>
        resource.Id() == ResourceStatus.BaseId(id)
        || (resource.Name == "bundle" && id.StartsWith(resource.Id() + "-", StringComparison.Ordinal)));

    /// <summary>Warns of unknown names, because the answer that nothing has failed would otherwise hide a typing error.</summary>
    public static void WarnOfUnknown(OperationContext context, XDocument cib, string? id, string? node)
    {
        if (id is not null && !IsConfigured(cib, id)) context.Emit(UnmatchedName.Warning(id, CibTree.Resources(cib).Select(r => r.Id())));
        var nodes = NodeSection.Names(cib).Concat(cib.Descendants("node_state").Select(state => state.Text("uname") ?? "")).ToList();
        if (node is not null && !nodes.Contains(node, StringComparer.OrdinalIgnoreCase)) context.Emit(UnmatchedName.Warning(node, []));
    }

    /// <summary>The sum of some fail counts: a number, or <c>INFINITY</c>.</summary>
    public static string Sum(IReadOnlyCollection<FailCount> counts)
    {
        if (counts.Any(count => count.Value == Infinity)) return Infinity;
        return counts.Sum(count => Number(count.Value)).ToString(CultureInfo.InvariantCulture);
    }

    /// <summary>Reads the fail counts of all instances of the resource.</summary>
    public List<FailCount> Read(OperationContext context)
    {
        var counts = FailCountTable.Read(CibEditor.Open(context).Document.Xml)
            .Where(count => count.Node.Equals(Node, StringComparison.OrdinalIgnoreCase))
            .Where(count => ResourceStatus.BaseId(count.Resource) == ResourceStatus.BaseId(Resource))
            .Where(count => Operation is null || (count.Operation == Operation && count.IntervalMs == IntervalMs));
        return [.. counts];
    }

    /// <summary>Has the cluster forget the failures. In a file, the counts of all operations are deleted.</summary>
    public CleanupOutcome Delete(OperationContext context)
    {
        if (CibEditor.IsFile(context))
        {
            var names = $"^(fail-count|last-failure)-{Regex.Escape(Resource)}(:[0-9]+)?(#.*)?$";
            var pattern = AttributeTarget.ReadPattern(names);
            AttributeValues.Delete(context, new AttributeTarget { Section = "status", Node = Node, Pattern = pattern });
            return new CleanupOutcome([]);
        }

        var scope = new CleanupScope
        {
            Resource = Resource,
            Node = Node,
            Operation = Operation,
            IntervalMs = IntervalMs,
        };
        return new CleanupOutcome(ResourceCleanup.RunExactly(context, scope));
    }

    private static long Number(string text) =>
        long.TryParse(text, NumberStyles.Integer, CultureInfo.InvariantCulture, out var number) ? number : 0;
}

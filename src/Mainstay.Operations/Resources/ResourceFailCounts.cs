using System.Globalization;
using System.Text.RegularExpressions;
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

    /// <summary>The sum of some fail counts: a number, or <c>INFINITY</c>.</summary>
    public static string Sum(IReadOnlyCollection<FailCount> counts)
    {
        if (counts.Any(count => count.Value == Infinity)) return Infinity;
        return counts.Sum(count => Number(count.Value)).ToString(CultureInfo.InvariantCulture);
    }

    /// <summary>Reads the sum of the fail counts of all instances of the resource.</summary>
    public string ReadTotal(OperationContext context) => Sum(Read(context));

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

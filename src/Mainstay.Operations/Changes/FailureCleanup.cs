using System.Xml.Linq;
using Mainstay.Scheduler;

namespace Mainstay.Operations.Changes;

/// <summary>Forgets failures in a draft's status, as <c>resource cleanup [ID] [node=NODE]</c> will.</summary>
internal static class FailureCleanup
{
    /// <summary>The resource that the arguments name; null if they mean all.</summary>
    public static string? Subject(IReadOnlyList<string> arguments) =>
        arguments.FirstOrDefault(word => !word.Contains('=', StringComparison.Ordinal));

    /// <summary>Changes the status. It does nothing if the named resource does not exist.</summary>
    public static void Apply(XDocument cib, IReadOnlyList<string> arguments, PlannerOptions options)
    {
        const string NodePrefix = "node=";
        var nodeWord = arguments.FirstOrDefault(word => word.StartsWith(NodePrefix, StringComparison.Ordinal));
        var node = nodeWord?[NodePrefix.Length..];
        var ids = ResourceIds(cib, Subject(arguments));
        var failures = Planner.ReadState(PlannedFuture.Upgraded(cib), options).FailedOperations
            .Where(failure => ids.Contains(ResourceStatus.BaseId(failure.ResourceId)));
        foreach (var state in cib.Root!.Elements("status").Elements())
        {
            var name = state.Text("uname");
            if (node is not null && name != node) continue;
            state.Descendants("nvpair").Where(pair => IsFailCount(pair, ids)).Remove();
            var calls = failures.Where(failure => failure.Node.Name == name)
                .Select(failure => (failure.Key, $"{failure.CallId}"))
                .ToHashSet();
            state.Descendants("lrm_rsc_op")
                .Where(call => calls.Contains((call.Text("operation_key") ?? "", call.Text("call-id") ?? "")))
                .Remove();
        }
    }

    private static HashSet<string> ResourceIds(XDocument cib, string? named)
    {
        var resources = named is null
            ? CibTree.Resources(cib)
            : CibTree.FindResource(cib, named)?.DescendantsAndSelf() ?? [];
        return resources.Where(CibTree.IsResource).Select(CibTree.Id).ToHashSet(StringComparer.Ordinal);
    }

    private static bool IsFailCount(XElement pair, HashSet<string> resourceIds)
    {
        const string Prefix = "fail-count-";
        if (pair.Text("name") is not { } name || !name.StartsWith(Prefix, StringComparison.Ordinal)) return false;
        var instance = name[Prefix.Length..].Split('#')[0];
        return resourceIds.Contains(ResourceStatus.BaseId(instance));
    }
}

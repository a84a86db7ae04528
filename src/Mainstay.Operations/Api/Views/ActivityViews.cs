using System.Globalization;
using System.Xml.Linq;
using Mainstay.Api;
using Mainstay.Operations.Sessions;
using Mainstay.Scheduler;

namespace Mainstay.Operations.Api.Views;

/// <summary>The operations and fail counts that the status section has of a resource.</summary>
internal sealed class ActivityViews
{
    private const int NotRunning = 7;
    private readonly HashSet<(string Node, int CallId)> _failedCalls;

    private ActivityViews(ClusterState state) =>
        _failedCalls = [.. state.FailedOperations.Where(failure => !failure.IsMaskableProbe).Select(Call)];

    /// <summary>The activity of a resource, with that of its members and instances.</summary>
    public static ResourceActivity Of(ApiSession session, string id)
    {
        var cib = session.CibAt(moment: null);
        var state = Planner.ReadState(cib.Upgraded, cib.Planning);
        var primitives = ResourceStatus.Find(state, id).SelectMany(ResourceStatus.Primitives).ToList();
        if (primitives.Count == 0)
        {
            throw new ApiException(ApiCodes.NotFound, Message.Of("api-resource-not-found", $"there is no resource '{id:id}'"));
        }

        var names = primitives.Select(primitive => ResourceStatus.BaseId(primitive.Id)).ToHashSet(StringComparer.Ordinal);
        var views = new ActivityViews(state);
        var operations =
            from node in cib.Upgraded.Status?.Elements("node_state") ?? []
            from history in node.Elements("lrm").Elements("lrm_resources").Elements("lrm_resource")
            where names.Contains(ResourceStatus.BaseId(history.Id()))
            from outcome in views.OutcomesOf(history, node.Text("uname") ?? node.Id())
            orderby outcome.Time descending
            select outcome;
        var counts = primitives.DistinctBy(ResourceStatus.Name, StringComparer.Ordinal)
            .SelectMany(primitive => state.Nodes.Select(node => FailCountOf(state, primitive, node)));
        return new ResourceActivity([.. operations], [.. counts.OfType<FailCountView>()]);
    }

    private static (string Node, int CallId) Call(FailedOperation failure) => (failure.Node.Name, failure.CallId);

    private static long? Number(XElement operation, string name) =>
        long.TryParse(operation.Text(name), CultureInfo.InvariantCulture, out var number) ? number : null;

    private static FailCountView? FailCountOf(ClusterState state, ClusterResource primitive, ClusterNode node)
    {
        var (count, last) = state.Failures(primitive, node);
        if (count == 0) return null;
        var shown = count >= Cib.Score.InfinityValue ? "INFINITY" : count.ToString(CultureInfo.InvariantCulture);
        var threshold = primitive.Meta["migration-threshold"] ?? "INFINITY";
        return new FailCountView(ResourceStatus.Name(primitive), node.Name, shown, threshold, last > 0 ? last * 1000 : null);
    }

    private IEnumerable<OperationOutcome> OutcomesOf(XElement history, string node)
    {
        // A failure is recorded twice: as the last result and as the last failure.
        var operations = history.Elements("lrm_rsc_op")
            .DistinctBy(operation => (operation.Text("call-id"), operation.Text("rc-code")))
            .OrderByDescending(operation => Number(operation, "call-id"));
        foreach (var operation in operations)
        {
            var interval = Number(operation, "interval") ?? 0;
            var name = operation.Text("operation") ?? "";
            if (name == "monitor" && interval == 0) name = "probe";
            if (name == "probe" && Number(operation, "rc-code") == NotRunning) continue;
            yield return new OperationOutcome(
                history.Id(),
                node,
                name,
                interval,
                ResultOf(operation),
                _failedCalls.Contains((node, (int)(Number(operation, "call-id") ?? -1))),
                Number(operation, "last-rc-change") * 1000,
                Number(operation, "exec-time"));
        }
    }

    private static Message ResultOf(XElement operation)
    {
        var execution = (int)(Number(operation, "op-status") ?? 0);
        var result = execution == 0
            ? ResultText.ExitMessage((int)(Number(operation, "rc-code") ?? 0))
            : ResultText.ExecutionMessage(execution);
        if (operation.Text("exit-reason") is not { Length: > 0 } reason) return result;
        return Message.Join(ListStyle.Clauses, [result, Message.Verbatim(reason)]);
    }
}

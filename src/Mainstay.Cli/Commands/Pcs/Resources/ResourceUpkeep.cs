using System.Text;
using System.Xml.Linq;
using Mainstay.Cli.Commands.Pcs.Stonith;
using Mainstay.Cli.Text.Native;
using Mainstay.Operations.Changes;
using Mainstay.Operations.Local;
using Mainstay.Operations.Resources;

namespace Mainstay.Cli.Commands.Pcs.Resources;

/// <summary><c>cleanup</c>, <c>refresh</c>, <c>failcount</c>, <c>restart</c> and <c>debug-ACTION</c>.</summary>
internal static class ResourceUpkeep
{
    private const string Meta = "meta_attributes";
    private const string TargetRole = "target-role";

    // pcs passes the output of this tool on, so scripts for pcs know its wording.
    private const string Wording = "crm_resource";

    /// <summary><c>resource cleanup [ID] [node=N] [operation=O [interval=I]]</c>.</summary>
    public static RequestHandler Cleanup => Forgetting(isRefresh: false);

    /// <summary><c>resource refresh [ID] [node=N]</c>.</summary>
    public static RequestHandler Refresh => Forgetting(isRefresh: true);

    /// <summary><c>resource restart ID [NODE]</c>.</summary>
    public static RequestHandler Restart =>
        RequestHandler.Of<RestartStep>(ReadRestart, RehearseRestart, RunRestart) with { NeedsLiveCib = true };

    /// <summary><c>resource failcount [show [ID] [node=N] [operation=O [interval=I]]] [--full]</c>.</summary>
    public static int FailCount(PcsSession session, IReadOnlyList<string> args)
    {
        var filter = Filter.Read(args is ["show", ..] ? [.. args.Skip(1)] : args);
        PcsArguments.CheckNames(filter.Options.Keys, ["node", "operation", "interval"], "");
        var counts = FailCountTable.Read(session.Cib).Where(filter.Selects).ToList();
        if (counts.Count == 0) ResourceFailCounts.WarnOfUnknown(session.Context, session.Cib, filter.Resource, filter.Node);
        if (counts.Count == 0) session.Out.WriteLine(NoFailCountsText(filter));
        else session.Out.Write(FailCountsText(counts, session.Options.Has("full")));
        return 0;
    }

    /// <summary>
    /// <c>resource debug-ACTION ID [--full]</c> runs the agent on this host without the cluster, and ends with the
    /// agent's exit code.
    /// </summary>
    public static int Debug(PcsSession session, IReadOnlyList<string> args)
    {
        session.RefuseFileOption();
        if (args is not [var name]) throw new UsageFailure();
        var id = session.Resource(name).Id();
        var verb = session.Options.Words[1]["debug-".Length..];
        var action = DirectAction.Find(verb)! with { IsForced = session.Options.Force };
        return NativeOutput.Run(session.Context, Wording, output =>
        {
            var outcome = AgentActions.RunForResource(output.Context, id, action);
            AgentActionText.Print(output, outcome, isVerbose: session.Options.Has("full"));
            outcome.RequireSuccess();
        });
    }

    private static RestartStep ReadRestart(PcsSession session, IReadOnlyList<string> args)
    {
        var wait = LimitWords.Wait(session.Options["wait"]);
        if (args.Count is not (1 or 2)) throw new UsageFailure();
        var outermost = CibTree.Outermost(session.Resource(args[0]));
        if (args is not [var name, var node]) return new RestartStep(args[0], Node: null, wait);

        // A clone or a bundle takes the place of what it contains. A member of a plain group restarts by itself.
        return new RestartStep(outermost.Name == "group" ? name : outermost.Id(), node, wait);
    }

    private static void RehearseRestart(PcsSession session, RestartStep request)
    {
        FencingRights.CheckRestart(session.Context, session.Resource(request.Resource));
        try
        {
            if (request.Node is null) CheckRestartEverywhere(session, request.Resource);
            else ResourceRestart.RequireRunning(ResourceSelection.Open(session.Context, request.Resource, request.Node));
        }
        catch (CommandFailure failure)
        {
            // The run does not pass on the exit codes of crm_resource either.
            throw new CommandFailure(failure.Reports);
        }
    }

    private static int RunRestart(PcsSession session, RestartStep request)
    {
        FencingRights.CheckRestart(session.Context, session.Resource(request.Resource));
        if (request.Node is null) return RestartEverywhere(session, request.Resource, request.Wait);
        var exitCode = NativeOutput.Run(session.Context, Wording, output =>
            ResourceRestart.Run(ResourceSelection.Open(output.Context, request.Resource, request.Node), request.Wait));
        return exitCode == NativeExit.Ok ? 0 : 1;
    }

    private static void CheckRestartEverywhere(PcsSession session, string id)
    {
        if (session.ActiveNodes(session.Resource(id)).Count == 0)
        {
            throw CommandFailure.Of(
                "restart-not-running",
                $"'{id:id}' is not running: nothing to restart; 'resource enable {id:_}' starts a disabled resource");
        }

        CheckFencingWithout(session, id);
    }

    private static int RestartEverywhere(PcsSession session, string id, TimeSpan wait)
    {
        CheckRestartEverywhere(session, id);
        var restart = new ResourceRestart(session.Context, [id])
        {
            Wait = () => ClusterWait.UntilIdle(session, wait),
        };
        var outcome = restart.Run();
        if (outcome == RestartOutcome.NotStopped)
        {
            throw CommandFailure.Of(
                "restart-not-stopped", $"'{id:id}' has not stopped: 'mainstay explain {id:_}' says why");
        }

        if (outcome == RestartOutcome.NotStarted)
        {
            throw CommandFailure.Of(
                "restart-not-started", $"'{id:id}' has not started again: 'mainstay explain {id:_}' says why");
        }

        session.Emit(Report.Info("resource-restarted", $"{id:id} successfully restarted"));
        return 0;
    }

    private static void CheckFencingWithout(PcsSession session, string id)
    {
        var stopped = new XDocument(session.Cib);
        NvSetEditor.Set(CibTree.FindResource(stopped, id)!, Meta, [new(TargetRole, "Stopped")], new IdPool(stopped));
        FencingGuard.CheckChange(session, session.Cib, stopped);
    }

    private static RequestHandler Forgetting(bool isRefresh)
    {
        var handler = RequestHandler.Of(
            (session, args) => ReadCleanup(session, args, isRefresh),
            (session, request) => ManagerRehearsal.Check(session.Context, request),
            Forget);
        return handler with { NeedsLiveCib = true };
    }

    private static CleanupStep ReadCleanup(PcsSession session, IReadOnlyList<string> args, bool isRefresh)
    {
        var filter = Filter.Read(args);
        PcsArguments.CheckNames(filter.Options.Keys, isRefresh ? ["node"] : ["node", "operation", "interval"], "");
        if (filter is { Interval: not null, Operation: null })
        {
            session.Emit(Report.Warning(
                "failure-interval-ignored", "'interval' has no effect without 'operation', such as operation=monitor"));
        }

        var confirmsStopped = isRefresh && session.Options.Has("confirm-stopped");
        if (confirmsStopped && filter.Node is null)
        {
            throw CommandFailure.Of("confirm-without-node", "--confirm-stopped needs the node that you have checked: add node=NODE");
        }

        var id = filter.Resource;
        if (id is not null)
        {
            var resource = session.Resource(id);
            if (!session.Options.Has("strict")) id = CibTree.Outermost(resource).Id();
        }

        var scope = new CleanupScope
        {
            Resource = id,
            Node = filter.Node,
            Operation = filter.Operation,
            IntervalMs = filter.IntervalMs,
            IsRefresh = isRefresh,
            ConfirmsStopped = confirmsStopped,
        };
        return new CleanupStep(scope, session.Options["wait"] is { } limit ? LimitWords.Wait(limit) : null);
    }

    private static int Forget(PcsSession session, CleanupStep request)
    {
        var id = request.Scope.Resource;
        var cleaned = ResourceCleanup.RunExactly(session.Context, request.Scope);
        foreach (var item in cleaned)
        {
            session.Emit(Report.Info("resource-cleaned-up", $"Cleaned up {item.Resource:id} on {item.Node:node}"));
        }

        if (cleaned.Count == 0)
        {
            session.Emit(id is null
                ? Report.Info("all-cleaned-up", "Cleaned up all resources on all nodes")
                : Report.Info("nothing-to-clean-up", $"There was nothing to clean up for {id:id}"));
        }

        foreach (var warning in ResourceCleanup.WarnOfCopies(session.Context, request.Scope)) session.Emit(warning);
        if (request.Wait is { } wait) ClusterWait.UntilIdle(session, wait);
        return 0;
    }

    private static string NoFailCountsText(Filter filter)
    {
        var text = "No failcounts";
        if (filter.Operation is not null)
        {
            text += $" for operation '{filter.Operation}'";
            if (filter.Interval is not null) text += $" with interval '{filter.Interval}'";
        }

        var preposition = filter.Operation is null ? "for" : "of";
        if (filter.Resource is not null) text += $" {preposition} resource '{filter.Resource}'";
        if (filter.Node is not null) text += $" on node '{filter.Node}'";
        return text;
    }

    private static string FailCountsText(List<FailCount> counts, bool isFull)
    {
        var text = new StringBuilder();
        foreach (var ofResource in SortedGroups(counts, count => count.Resource))
        {
            text.Append($"Failcounts for resource '{ofResource.Key}'\n");
            foreach (var ofNode in SortedGroups(ofResource, count => count.Node))
            {
                if (!isFull)
                {
                    text.Append($"  {ofNode.Key}: {ResourceFailCounts.Sum([.. ofNode])}\n");
                    continue;
                }

                text.Append($"  {ofNode.Key}:\n");
                foreach (var count in ofNode)
                {
                    text.Append($"    {count.Operation} {count.IntervalMs}ms: {count.Value}\n");
                }
            }
        }

        return text.ToString();
    }

    private static IEnumerable<IGrouping<string, FailCount>> SortedGroups(
        IEnumerable<FailCount> counts, Func<FailCount, string> key) =>
        counts.GroupBy(key, StringComparer.Ordinal).OrderBy(group => group.Key, StringComparer.Ordinal);

    /// <summary>The words <c>[ID] [node=N] [operation=O] [interval=I]</c>.</summary>
    private sealed record Filter(string? Resource, Dictionary<string, string> Options)
    {
        public string? Node => Options.GetValueOrDefault("node");

        public string? Operation => Options.GetValueOrDefault("operation");

        public string? Interval => Options.GetValueOrDefault("interval");

        public long? IntervalMs { get; } = ReadInterval(Options.GetValueOrDefault("interval"));

        public static Filter Read(IReadOnlyList<string> args)
        {
            var hasResource = args.Count > 0 && !args[0].Contains('=', StringComparison.Ordinal);
            if (!hasResource) return new Filter(null, PcsArguments.Pairs(args));
            return new Filter(args[0], PcsArguments.Pairs(args.Skip(1)));
        }

        public bool Selects(FailCount count) => (Resource is null || count.Resource == Resource)
            && (Node is null || count.Node == Node)
            && (Operation is null || count.Operation == Operation)
            && (Interval is null || count.IntervalMs == IntervalMs);

        private static long? ReadInterval(string? text)
        {
            if (text is null) return null;
            if (text.StartsWith('P') && Cib.Interval.TryParse(text, out var milliseconds)) return milliseconds;
            return DurationText.Milliseconds(text) ?? throw CommandFailure.Of(
                "failure-interval-invalid",
                $"'{text:value}' is not a valid interval value, use a time such as 10s or 5min");
        }
    }
}

using System.Xml.Linq;
using Mainstay.Cib;
using Mainstay.Cli.Commands.Crm.Configure;
using Mainstay.Operations.Definitions;

namespace Mainstay.Cli.Commands.Crm.Levels;

/// <summary><c>resource trace</c> and <c>untrace</c>: parameters of operations that the agents' shell library heeds.</summary>
internal static class Tracing
{
    /// <summary><c>trace RESOURCE [OPERATION [INTERVAL]] [DIRECTORY]</c>.</summary>
    public static void Begin(CrmShell shell, string[] args)
    {
        var folder = args.Skip(1).FirstOrDefault(word => word is ['/', ..]);
        string[] words = [.. args.Where(word => word != folder)];
        var (primitive, name, _) = Choose(shell, words);

        // An operation that is added only for the trace would replace the inherited one, and so lose its timeout.
        shell.Draft.Change(
            primitive, () => OperationEdits.CopyInherited(primitive, action => name is null || action == name, shell.Draft.Ids.Take));
        var operations = Choose(shell, words).Operations;
        if (operations.Count == 0 && words is [_, "monitor", ..] and not [_, _, "0"])
        {
            throw CommandFailure.Of("crm-monitor-missing", $"No monitor operation configured for {args[0]:resource}");
        }

        shell.Draft.Change(primitive, () =>
        {
            var missing = name is null ? AgentAdvice.ImpliedOperations(primitive)
                    .Where(implied => !EditCommands.Operations(primitive, implied).Any())
                : operations.Count == 0 ? [name] : [];
            operations.AddRange(
                missing.ToList().Select(action => EditCommands.AddOperation(primitive, action, ("interval", "0"))));
            foreach (var operation in operations)
            {
                Pairs.Set(operation, PairSyntax.Parameters, "trace_ra", "1");
                if (folder is not null) Pairs.Set(operation, PairSyntax.Parameters, "trace_dir", folder);
            }
        });
        var type = ConfiguredAgent.AgentOf(primitive)?.Type;
        Commit.Write(shell);
        shell.Reporter.Info(
            Report.Info(
                "crm-trace-folder",
                $"Trace for {args[0]:resource}{(name is null ? "" : ":" + name):operation} is written to "
                + $"{folder ?? "/var/lib/heartbeat/trace_ra":folder}/{type:type}"));
        shell.Reporter.Info(name is null or "monitor"
            ? Report.Info("crm-trace-set", $"Trace set, restart {args[0]:resource} to trace non-monitor operations")
            : Report.Info(
                "crm-trace-set-for", $"Trace set, restart {args[0]:resource} to trace the {name:operation} operation"));
    }

    /// <summary><c>untrace RESOURCE [OPERATION [INTERVAL]]</c>. An operation that was there only for the trace goes.</summary>
    public static void End(CrmShell shell, string[] args)
    {
        var (primitive, name, operations) = Choose(shell, args);
        if (operations.Count == 0 && name is not null)
        {
            throw CommandFailure.Of(
                "crm-operation-unknown", $"Operation {name:operation} not found in {args[0]:resource}");
        }

        shell.Draft.Change(primitive, () =>
        {
            var traced = operations.Where(operation => Pairs.Named(operation, PairSyntax.Parameters, "trace_ra").Any());
            foreach (var operation in traced)
            {
                Pairs.Remove(operation, PairSyntax.Parameters, "trace_ra");
                Pairs.Remove(operation, PairSyntax.Parameters, "trace_dir");
                if (!operation.HasElements && TextStyle.Attributes(operation, "id", "name") == "interval=0") operation.Remove();
            }

            primitive.Elements("operations").Where(all => !all.HasElements && !all.HasAttributes).Remove();
        });
        Commit.Write(shell);
        shell.Reporter.Info(name is null
            ? Report.Info("crm-trace-ended", $"Stop tracing {args[0]:resource}")
            : Report.Info("crm-trace-ended-for", $"Stop tracing {args[0]:resource} for operation {name:operation}"));
    }

    private static (XElement Primitive, string? Name, List<XElement> Operations) Choose(CrmShell shell, string[] args)
    {
        var primitive = EditCommands.Primitive(shell, args[0]);
        var (name, interval) = args[1..] is ["probe", ..] ? ("monitor", "0") : (args.ElementAtOrDefault(1), args.ElementAtOrDefault(2));
        return (primitive, name,
            [.. primitive.Elements("operations").Elements("op").Where(operation => (name is null || operation.Text("name") == name)
            && (interval is null || Interval.Parse(operation.Text("interval")) == Interval.Parse(interval, -1)))]);
    }
}

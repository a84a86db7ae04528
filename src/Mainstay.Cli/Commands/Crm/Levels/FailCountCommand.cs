using System.Globalization;
using Mainstay.Cli.Text.Native;
using Mainstay.Operations.Local;
using Mainstay.Operations.Nodes;
using Mainstay.Operations.Resources;

namespace Mainstay.Cli.Commands.Crm.Levels;

/// <summary><c>resource failcount</c>.</summary>
internal static class FailCountCommand
{
    private static readonly NativeWording s_wording = new("crm_failcount");

    /// <summary>Shows, sets or deletes the counts of a resource on a node.</summary>
    public static void Run(CrmShell shell, string[] args)
    {
        var id = args[0];
        var node = NodeNames.Resolve(CibEditor.Open(shell.Context).Document, NodeNames.Target(shell.Context, args[2])).Name;
        var all = new ResourceFailCounts(id, node);
        var counts = all.Read(shell.Context);

        // A resource that is not in the configuration, such as a deleted one, can still have counts.
        var isKnown = counts.Count > 0 || ResourceFailCounts.IsConfigured(shell.Draft.Cib, id);
        if (!isKnown) _ = shell.Draft.Resource(id);
        switch (args)
        {
            case [_, "show", _]:
                s_wording.Run(shell.Context, output => AttributeText.PrintFailCount(output, id, ResourceFailCounts.Sum(counts)));
                break;
            case [_, "delete", _] or [_, "set", _, "0"]:
                Delete(shell, all);
                break;
            case [_, "set", _, var value, .. var operation]:
                Set(shell, all, OfOperation(counts, operation), value);
                break;
            default:
                throw new UsageMistake(Message.Of("crm-fail-count-verb-unknown", $"Bad usage: '{args[1]:word}'"));
        }
    }

    private static List<FailCount> OfOperation(List<FailCount> counts, string[] words) => words switch
    {
        [] => counts,
        [var name] => counts.FindAll(count => count.Operation == name),
        [var name, var text, ..] when Cib.Interval.TryParse(text, out var intervalMs) =>
            counts.FindAll(count => count.Operation == name && count.IntervalMs == intervalMs),
        _ => throw CommandFailure.Of(
            "failure-interval-invalid", $"'{words[1]:value}' is not a valid interval value, use a time such as 10s or 5min"),
    };

    private static void Delete(CrmShell shell, ResourceFailCounts counts) =>
        s_wording.Run(shell.Context, output => CleanupText.Print(output, counts.Delete(output.Context)));

    // The name of a fail count includes the operation, so only a count that exists can be set.
    private static void Set(CrmShell shell, ResourceFailCounts all, List<FailCount> selected, string value)
    {
        if (selected.Count == 0)
        {
            var absence = Message.Of(
                "crm-fail-count-absent",
                $"No failcount on node {all.Node:node} for resource {all.Resource:resource}: only one that is there can be set");
            if (value != "0") throw new CommandFailure(new Report(ReportSeverity.Error, absence));
            shell.Reporter.Remark(new Report(ReportSeverity.Warning, absence));
        }
        else if (value != "0")
        {
            Write(shell, selected[0], value);
        }
        else if (shell.Source.IsLive)
        {
            selected.ForEach(count => Delete(shell, all with { Operation = count.Operation, IntervalMs = count.IntervalMs }));
        }
        else
        {
            selected.ForEach(count => Write(shell, count, value));
        }
    }

    private static void Write(CrmShell shell, FailCount count, string value)
    {
        var name = string.Create(CultureInfo.InvariantCulture, $"fail-count-{count.Resource}#{count.Operation}_{count.IntervalMs}");
        var target = new AttributeTarget { Section = "status", Node = count.Node, Name = name };
        NativeWording.Attribute.Run(shell.Context, output => AttributeValues.Update(output.Context, target, value));
    }
}

using System.Globalization;
using System.Xml.Linq;
using Mainstay.Cli.Text.Native;
using Mainstay.Cli.Text.Status;
using Mainstay.Client;
using Mainstay.Operations.Local;

namespace Mainstay.Cli.Commands.Native;

/// <summary>The fencing history as <c>stonith_admin</c> prints it (spec/cli-crm.md sections 4.1 and 10).</summary>
internal static class FencingHistoryText
{
    /// <summary><c>--history NODE</c>.</summary>
    public static int Print(ToolContext context, GivenOptions options, NativeOutput output, string node)
    {
        if (options.Has("cleanup"))
        {
            output.Line(FencingHistory.CleanUp(context, node));
            return output.Finish(NativeExit.Ok);
        }

        if (options.Has("broadcast"))
        {
            output.Line(FencingHistory.Gathered);
            return output.Finish(NativeExit.Ok);
        }

        var events = Events(context).Where(entry => IsOf(entry, node)).ToList();
        if (options.Has("quiet"))
        {
            if (events.Find(entry => entry.State == "success") is { } newest)
            {
                output.Line(newest.Completed.ToString(CultureInfo.InvariantCulture));
            }

            return output.Finish(NativeExit.Ok);
        }

        // Without --verbose people see what is going on and the last success; programs (XML) always get everything.
        if (!options.Has("verbose") && !output.IsXml)
        {
            var successes = events.Where(entry => entry.State == "success").DistinctBy(entry => entry.Target, StringComparer.Ordinal);
            events = [.. events.Where(entry => entry.State == "pending"), .. successes];
        }

        foreach (var entry in events)
        {
            output.Line(FencingText.Line(entry));
        }

        output.Line($"{events.Count} event{(events.Count == 1 ? "" : "s")} found");
        output.List("fencing history", events.Select(FencingText.Element));
        return output.Finish(NativeExit.Ok);
    }

    /// <summary><c>--last NODE</c>.</summary>
    public static int PrintLast(ToolContext context, NativeOutput output, string node)
    {
        if (Events(context).FirstOrDefault(entry => IsOf(entry, node) && entry.State == "success") is not { } newest)
        {
            output.Line($"Node {node} has never been fenced");
            return output.Finish(NativeExit.Ok);
        }

        var when = LocalTime.Text(newest.Completed);
        output.Line($"Node {node} last fenced at: {when}");
        output.Element(new XElement("last-fenced", new XAttribute("target", node), new XAttribute("when", when)));
        return output.Finish(NativeExit.Ok);
    }

    private static IReadOnlyList<FencingEvent> Events(ToolContext context) =>
        LocalManager.Ask(context, static (client, token) => client.GetFencingHistoryAsync(token));

    private static bool IsOf(FencingEvent entry, string node) =>
        node is "*" or "" || entry.Target.Equals(node, StringComparison.OrdinalIgnoreCase);
}

using Mainstay.Api;
using Mainstay.Operations.History;

namespace Mainstay.Cli.Api;

/// <summary><c>mainstay incidents</c>: one entry for each failure.</summary>
internal sealed class IncidentsTool(Toolbox toolbox) : ITool
{
    private static readonly HistoryArguments s_arguments =
        new("incidents", OperandsMax: 0, [Option.Valued("from"), Option.Valued("to"), Option.Valued("otlp"), Option.Flag("each")]);

    /// <inheritdoc/>
    public int Run(ToolContext context, IReadOnlyList<string> args) =>
        s_arguments.Run(context, args, given => Print(context, given));

    private static string? Printed(DateTimeOffset? moment) => moment is { } given ? MomentText.Print(given) : null;

    private int Print(ToolContext context, GivenOptions given)
    {
        var collector = given["otlp"] is { } address ? new TraceCollector(address) : null;
        using var cluster = IHistorySource.Open(context, toolbox);
        DateTimeOffset? from = given["from"] is { } beginning ? MomentText.Parse(beginning, context.Now) : null;
        DateTimeOffset? to = given["to"] is { } end ? MomentText.ParseEnd(end, from, context.Now) : null;
        var list = cluster.Incidents(Printed(from), Printed(to));
        var failures = list with { Incidents = IncidentSeries.Unfold(list.Incidents) };
        if (given.Has("each")) list = failures;
        if (HistoryArguments.WantsJson(given)) context.Out.WriteLine(ContractJson.Write(list));
        else context.Out.Write(IncidentText.Of(list));
        ReportText.Print(context, list.Reports);
        if (collector is null) return 0;
        collector.SendAsync(failures, context.Cancellation).GetAwaiter().GetResult();
        context.Error.WriteLine($"Traces sent: {failures.Incidents.Count}");
        return 0;
    }
}

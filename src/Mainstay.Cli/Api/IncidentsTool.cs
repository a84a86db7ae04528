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

    // 'logs --incident' counts each failure, so the places in a folded list do not tell the numbers.
    private static string Folded(IncidentList list, IHistorySource cluster, bool hasNewest)
    {
        var folded = IncidentSeries.Fold(list.Incidents);
        if (folded.Count == list.Incidents.Count) return IncidentText.Of(list);
        var all = hasNewest ? list : cluster.Incidents(from: null, to: null);
        var places = all.Incidents.Index().ToLookup(entry => KeyOf(entry.Item), entry => (int?)entry.Index);
        return IncidentText.Of(list with { Incidents = folded }, incident => places[KeyOf(incident)].FirstOrDefault() + 1);

        static (long, string, string) KeyOf(IncidentView incident) => (incident.Detected, incident.Node, incident.Cause.Text);
    }

    private int Print(ToolContext context, GivenOptions given)
    {
        var collector = given["otlp"] is { } address ? new TraceCollector(address) : null;
        using var cluster = IHistorySource.Open(context, toolbox);
        DateTimeOffset? from = given["from"] is { } beginning ? MomentText.Parse(beginning, context.Now) : null;
        DateTimeOffset? to = given["to"] is { } end ? MomentText.ParseEnd(end, from, context.Now) : null;
        var list = cluster.Incidents(Printed(from), Printed(to));
        if (HistoryArguments.WantsJson(given)) context.Out.WriteLine(ContractJson.Write(list));
        else context.Out.Write(given.Has("each") ? IncidentText.Of(list) : Folded(list, cluster, hasNewest: to is null));
        ReportText.Print(context, list.Reports);
        if (collector is null) return 0;
        collector.SendAsync(list, context.Cancellation).GetAwaiter().GetResult();
        context.Error.WriteLine($"Traces sent: {list.Incidents.Count}");
        return 0;
    }
}

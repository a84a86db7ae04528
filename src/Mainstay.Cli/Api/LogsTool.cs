using System.Globalization;
using Mainstay.Api;
using Mainstay.Hosts;
using Mainstay.Hosts.Calls;

namespace Mainstay.Cli.Api;

/// <summary><c>mainstay logs</c>: the logs of all nodes in one list.</summary>
internal sealed class LogsTool(Toolbox toolbox) : ITool
{
    private const int UsualLines = 100;
    private const long IncidentMarginMs = 30_000;
    private const long UnrecoveredMs = 15 * 60_000;

    private static readonly HistoryArguments s_arguments = new(
        "logs",
        OperandsMax: 1,
        [
            new('f', "follow"), Option.Valued("incident"), Option.Valued("node"), Option.Valued("from"), Option.Valued("to"),
            Option.Valued("severity"), Option.Valued("limit", 'n'), Option.Flag("each"),
        ]);

    /// <inheritdoc/>
    public int Run(ToolContext context, IReadOnlyList<string> args) => s_arguments.Run(context, args, given => Print(context, given));

    /// <summary>The time around an incident. One without a recovery has no recorded end.</summary>
    internal static (long From, long To) PeriodOf(IncidentView incident)
    {
        var end = incident.Outages.Select(outage => outage.Began + outage.DurationMs)
            .Concat(incident.Fencing.Select(fencing => fencing.Ended))
            .Max() ?? incident.Detected;
        var margin = incident.State == IncidentStates.Recovered ? IncidentMarginMs : UnrecoveredMs;
        return ((incident.Repeats?.FirstDetected ?? incident.Detected) - IncidentMarginMs, end + margin);
    }

    /// <summary>The failure with a number. Folded, it has the earlier failures of its series.</summary>
    internal static IncidentView Find(IReadOnlyList<IncidentView> incidents, int number, bool folds)
    {
        var failure = incidents.ElementAtOrDefault(number - 1) ?? throw CommandFailure.Of(
            "logs-incident-unknown",
            $"there is no incident {number:number}: 'mainstay incidents --each' lists {incidents.Count:count}, and 1 is the newest");
        return folds ? IncidentSeries.Fold(incidents.Skip(number - 1))[0] : failure;
    }

    private static int? Number(GivenOptions given, string option)
    {
        if (given[option] is not { } text) return null;
        if (int.TryParse(text, NumberStyles.None, CultureInfo.InvariantCulture, out var number)) return number;
        throw CommandFailure.Of("logs-number-invalid", $"--{option:option} takes a number, not '{text:value}'");
    }

    private static void CheckCaller(ToolContext context)
    {
        // Another user would get an empty journal, and could not read the secrets that have to be masked.
        if (Environment.IsPrivilegedProcess || RemoteCluster.IsChosen(context) || !HostPaths.Of(context.Environment).AreUsual) return;
        throw CommandFailure.Of("logs-need-root", "only root may read the logs of the nodes: use sudo");
    }

    private static LogSearch ReadSearch(ToolContext context, GivenOptions given, IHistorySource cluster)
    {
        if (given.Has("follow") && given.Has("to"))
        {
            throw CommandFailure.Of("logs-follow-with-end", "--follow has no end: leave out --to");
        }

        var search = new LogSearch("", Moment("from"), Moment("to"), given["severity"]);
        if (Number(given, "incident") is not { } number) return search;
        var folds = !given.Has("each") && !HistoryArguments.WantsJson(given);
        var incident = Find(cluster.Incidents(from: null, to: null).Incidents, number, folds);
        context.Emit(Report.Info("logs-incident", $"Incident of {RevisionText.Time(incident.Detected):time}: {incident.Cause:cause}"));
        var (from, to) = PeriodOf(incident);
        return search with { From = search.From ?? from, To = given.Has("follow") ? null : search.To ?? to };

        long? Moment(string option) => given[option] is { } text ? MomentText.Parse(text, context.Now).ToUnixTimeMilliseconds() : null;
    }

    private static IReadOnlyList<string> ReadResources(ToolContext context, GivenOptions given, IHistorySource cluster)
    {
        if (given.Rest is not [var resource]) return [];
        if (cluster.Family(resource) is [_, ..] family) return family;

        // The lines about a deleted resource are still of interest.
        context.Emit(Report.Warning(
            "logs-resource-unknown", $"no resource '{resource:id}' is configured; these are the lines with that word"));
        return [resource];
    }

    private int Print(ToolContext context, GivenOptions given)
    {
        CheckCaller(context);
        using var cluster = IHistorySource.Open(context, toolbox);
        var search = ReadSearch(context, given, cluster);
        var limit = Number(given, "limit") ?? (search.From is null ? UsualLines : int.MaxValue);
        var resources = ReadResources(context, given, cluster);
        var nodes = given.Has("node") ? given.All("node") : cluster.Nodes();
        var readers = nodes.Distinct(StringComparer.Ordinal)
            .Select(node => new NodeLogReader(cluster, node, search, resources, context.Clock));
        var log = new MergedLog(context, [.. readers], HistoryArguments.WantsJson(given));
        return given.Has("follow") ? log.Follow(limit) : log.Print(limit);
    }
}

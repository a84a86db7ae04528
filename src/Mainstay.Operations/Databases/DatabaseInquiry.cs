using Mainstay.Databases.Core;
using Mainstay.Keeping.Core;

namespace Mainstay.Operations.Databases;

/// <summary>Has the keepers survey their servers now. The order travels in the record, so it needs no node agent.</summary>
internal sealed class DatabaseInquiry(OperationContext context, string name)
{
    private static readonly TimeSpan s_limit = TimeSpan.FromSeconds(30);

    /// <summary>Returns the facts with new surveys of all servers that serve or replicate.</summary>
    public DatabaseFacts OfAll()
    {
        var nodes = DatabaseFacts.Read(context, name).Nodes;
        var answering = nodes.Where(node => node.Report?.Phase is KeeperPhase.Primary or KeeperPhase.Following);
        return Of([.. answering.Select(node => node.Name)], reloads: false);
    }

    /// <summary>Returns the facts with new surveys of some nodes. A keeper that has not answered has a failed one.</summary>
    /// <param name="nodes">The nodes whose answers count.</param>
    /// <param name="reloads">Whether their servers read their files first.</param>
    /// <exception cref="CommandFailure">The record cannot be changed.</exception>
    public DatabaseFacts Of(List<string> nodes, bool reloads)
    {
        var facts = DatabaseFacts.Read(context, name);
        var asked = nodes.FindAll(node => facts.ReportOf(node) is { Origins: not null });

        // A keeper of 0.4.0 makes no survey. Its report has no origins.
        if (asked.Count == 0) return facts;
        var round = 0L;
        new DatabaseRecordStore(context, name).Change(record =>
        {
            round = Math.Max(context.Now.ToUnixTimeMilliseconds(), (record?.Inquiry?.Round ?? 0) + 1);
            return (record ?? throw ConfiguredDatabase.NotFound(name)) with { Inquiry = new Inquiry(round, reloads ? nodes : []) };
        });
        context.Waiter.Until(s_limit, () => Late(facts = DatabaseFacts.Read(context, name)).Count == 0);
        context.Cancellation.ThrowIfCancellationRequested();
        var late = Late(facts);
        var failure = ServerSurvey.Failed(Message.Of("database-survey-late", "its keeper has not answered in time"));
        return facts with { Nodes = [.. facts.Nodes.Select(node => late.Contains(node.Name) ? WithSurvey(node, failure) : node)] };

        List<string> Late(DatabaseFacts now) => asked.FindAll(node => now.ReportOf(node) is { } report && report.Survey?.Round != round);
    }

    private static DatabaseNode WithSurvey(DatabaseNode node, ServerSurvey survey) =>
        node with { Report = node.Report! with { Survey = survey } };
}

using Mainstay.Api;
using Mainstay.Databases.Core;
using Mainstay.Keeping.Core;

namespace Mainstay.Operations.Databases;

/// <summary>Lets the servers of a database read their settings and access rules again. No client loses its session.</summary>
public sealed class DatabaseReload(OperationContext context, string name)
{
    private static readonly TimeSpan s_startLimit = TimeSpan.FromSeconds(30);

    /// <summary>Reloads each running server. The standbys go first, so a file that they refuse does not reach the clients.</summary>
    /// <exception cref="CommandFailure">No server runs, or one has refused its files.</exception>
    public DatabaseView Run()
    {
        var facts = DatabaseFacts.Read(context, name);
        var view = facts.View();
        var running = Running(facts);
        if (running.Count == 0) throw new CommandFailure(new Report(ReportSeverity.Error, view.Verdict));
        On(running.FindAll(node => node != view.Primary));
        On(running.FindAll(node => node == view.Primary));
        var nodes = Message.Join(ListStyle.And, running);
        context.Emit(Report.Info("database-reloaded", $"{name:resource} has read its files again on {nodes:nodes}."));
        return DatabaseFacts.Read(context, name).View();
    }

    /// <summary>Reloads the servers that run on some nodes. Any other reads its files at its start.</summary>
    /// <exception cref="CommandFailure">One has refused its files, or has not answered.</exception>
    internal void On(IEnumerable<string> nodes)
    {
        var reloading = Running(DatabaseFacts.Read(context, name)).Intersect(nodes, StringComparer.Ordinal).ToList();
        if (reloading.Count == 0) return;
        var facts = new DatabaseInquiry(context, name).Of(reloading, reloads: true);
        List<Report> errors =
        [
            .. from node in reloading
               let reason = FailureOf(facts.ReportOf(node)?.Survey)
               where reason is not null
               select Report.Error("database-not-reloaded", $"the server on {node:node} has not read its files: {reason:reason}"),
        ];
        if (errors.Count > 0) throw new CommandFailure(errors);
    }

    /// <summary>Reloads a server that may be starting, and may have read its files already.</summary>
    internal void AfterStart(string node)
    {
        context.Waiter.Until(s_startLimit, () => DatabaseFacts.Read(context, name).ReportOf(node) is not { Phase: KeeperPhase.Starting });
        On([node]);
    }

    private static List<string> Running(DatabaseFacts facts) =>
    [
        .. from node in facts.Nodes
           where node.Report is { } report && (report.Survey is not null || report.Phase == KeeperPhase.Primary || report.CanVote())
           select node.Name,
    ];

    private static Message? FailureOf(ServerSurvey? survey) => survey switch
    {
        null => Message.Of("database-reload-unheard", "its keeper is of an earlier release: upgrade that node"),
        { Round: null, Concerns: [var failure, ..] } => failure.Text,
        _ => survey.ReloadFailure,
    };
}

using System.Xml.Linq;
using Mainstay.Api;
using Mainstay.Cib;
using Mainstay.Operations.History;
using Mainstay.Operations.Local;
using Mainstay.Operations.Sessions;

namespace Mainstay.Operations.Changes;

/// <summary>Rolls back the changes on trial whose own node has not done so. Several nodes may try at once.</summary>
public static class OverdueTrials
{
    /// <summary>Ends each overdue trial, the newest first.</summary>
    /// <returns>A report for each.</returns>
    public static List<ApiReport> RollBack(ApiSession session)
    {
        var reports = new List<ApiReport>();
        var overdue = TrialRecord.All(session.Source.Read().Root!).Where(record => record.IsOverdue(session.Now));
        foreach (var record in overdue.Reverse())
        {
            try
            {
                reports.Add(ApiReport.Of("info", "remark", End(session, record)));
            }
            catch (Exception error) when (error is ApiException or CommandFailure)
            {
                // A record that cannot be ended must not hold up the other trials.
                var failure = ToolReports.Of(error);
                var cause = failure.Problem.Reports[0].Detail ?? Message.Verbatim(failure.Message);
                reports.Add(ApiReport.Of("error", "take-back-failed", Message.Of(
                    "trial-rollback-failed",
                    $"the unconfirmed change after revision {record.Revision:trial} was not rolled back: {cause:cause}")));
            }
        }

        return reports;
    }

    private static Message End(ApiSession session, TrialRecord record)
    {
        // A node that was only slow may still write its change. This write makes that fail, and also a late keep.
        if (!Claim(session, record)) return NothingToDo(record);
        var log = new RevisionLog(session);
        var later = log.NewestFirst.TakeWhile(revision => revision.Name != record.Revision).ToList();
        if (later is not [.., { IsSingleChange: true, File.IsFiltered: false, Previous: { } previous } change]
            || log.ReadOriginal(change) is not { } after)
        {
            throw new ApiException(ApiCodes.NotFound, Message.Of(
                "trial-revisions-missing",
                $"this node lacks its revisions; if no other node rolls it back, check the configuration and run "
                + $"'crm configure delete {record.Id:id}'"));
        }

        // A request that names no client inherits the name from the revision before it.
        var before = log.Read(previous);
        var wasWritten = IsMarked(after, record) && !IsMarked(before, record);

        // The restore of a checkpoint can bring back the record of a change that was kept long ago.
        var hasEnded = later.Exists(revision => record.FindIn(log.Read(revision).Root!) is null);
        if (!wasWritten || hasEnded)
        {
            new TrialLedger(session).Remove(record);
            return NothingToDo(record);
        }

        new ChangeTrial(session, before, after) { Record = record }.TakeBack();
        return Message.Of(
            "trial-rolled-back", $"revision {change.Name:revision} is rolled back, because it was not confirmed in time");
    }

    private static bool IsMarked(XDocument cib, TrialRecord record) =>
        cib.Root!.Text("update-client")?.EndsWith(record.ClientSuffix, StringComparison.Ordinal) == true;

    private static bool Claim(ApiSession session, TrialRecord record) => CibSource.RetryOvertaken(_ =>
    {
        var present = session.Source.Read();
        if (record.FindIn(present.Root!) is null) return false;
        var claimed = new XDocument(present);
        (record with { Deadline = 0 }).WriteTo(claimed.Root!);
        session.Source.Write(present, claimed);
        return true;
    });

    private static Message NothingToDo(TrialRecord record) =>
        Message.Of("trial-left-nothing", $"the unconfirmed change after revision {record.Revision:trial} has left nothing to roll back");
}

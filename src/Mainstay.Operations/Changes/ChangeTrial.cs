using System.Xml.Linq;
using Mainstay.Api;
using Mainstay.Cib;
using Mainstay.Operations.History;
using Mainstay.Operations.Local;
using Mainstay.Operations.Sessions;
using Mainstay.Operations.Views;
using Mainstay.Scheduler;

namespace Mainstay.Operations.Changes;

/// <summary>An edit that rolls back unless somebody keeps it. This protects a user whom the edit cuts off.</summary>
internal sealed class ChangeTrial(ApiSession session, XDocument before, XDocument after)
{
    private const int PollMs = 500;
    private readonly long _begun = session.Now;
    private string _checkedVersion = "";

    /// <summary>Whether its messages are for somebody from whom access control lists may hide the objects.</summary>
    public bool HidesObjects { get; init; }

    /// <summary>The record of the trial in the configuration; null for a file.</summary>
    public TrialRecord? Record { get; init; }

    /// <summary>Waits for the end of the trial.</summary>
    /// <returns>Why the edit has to roll back; null if it is kept.</returns>
    public ApiReport? AwaitVerdict(TextReader input, long deadline, CancellationToken signal)
    {
        var line = Task.Factory.StartNew(
            () => ReadVerdict(input), CancellationToken.None, TaskCreationOptions.LongRunning, TaskScheduler.Default);
        var known = Failures(CibDocument.FromRoot(new XElement(before.Root!))).Select(Key).ToHashSet();
        while (!line.Wait(PollMs, CancellationToken.None) && !signal.IsCancellationRequested)
        {
            if (session.Now >= deadline)
            {
                return NotKept(Message.Of("trial-expired", "the change was not confirmed in time"));
            }

            try
            {
                if (session.Source.IsLive && Harm(known) is { } harm) return harm;
            }
            catch (CommandFailure)
            {
                // A manager that restarts is back before the deadline.
            }
        }

        return line.IsCompletedSuccessfully && line.Result == WorkOrder.Keep
            ? null
            : NotKept(Message.Of("trial-not-kept", "the change was not confirmed"));
    }

    /// <summary>Undoes the edit, and leaves what others have changed since.</summary>
    /// <exception cref="ApiException">Somebody has changed the same objects.</exception>
    public void TakeBack()
    {
        var made = StopBeforeRemoval.ToStop(after, before);
        if (made.Count > 0 && StopBeforeRemoval.IsRunningCluster(session)) Stop(made);
        Write(Undone);
    }

    private static string? ReadVerdict(TextReader input)
    {
        try
        {
            return input.ReadLine();
        }
        catch (IOException)
        {
            // The terminal is gone, perhaps because of the change.
            return null;
        }
    }

    private static ApiReport NotKept(Message message) => ApiReport.Of("warning", "not-kept", message);

    private static (string, string, int) Key(FailedOperation failure) =>
        (failure.Key, failure.Node.Name, failure.CallId);

    // A node that is fenced for a failed stop takes the record of that failure with it.
    private ApiReport? Harm(HashSet<(string, string, int)> known)
    {
        var (version, fencing) = LocalManager.Ask(session.Context, async (client, token) =>
            ((await client.GetStatusAsync(token)).CibVersion, await client.GetFencingHistoryAsync(token)));
        if (fencing.FirstOrDefault(entry => entry.Action != "on" && entry.Requested >= _begun / 1000) is { } fenced)
        {
            return ApiReport.Of(
                "warning", "node-fenced", Message.Of("trial-node-fenced", $"{fenced.Target:node} had to be fenced"));
        }

        if (version == _checkedVersion) return null;
        var failure = Failures(session.Source.ReadForPlanning()).FirstOrDefault(failed => !known.Contains(Key(failed)));
        _checkedVersion = version;
        return failure is null ? null : ClusterProblems.Of(failure);
    }

    private IEnumerable<FailedOperation> Failures(CibDocument cib)
    {
        var moment = new CibMoment(cib, session.Now, []);
        var state = Planner.ReadState(moment.Upgraded, moment.Planning);
        return state.FailedOperations.Where(failure => !failure.IsMaskableProbe);
    }

    // Once its definition is gone, nobody would know the parameters to stop a resource with.
    private void Stop(List<string> made)
    {
        Write(present =>
        {
            _ = Undone(present);
            return StopBeforeRemoval.Disabled(present, made);
        });
        new StopBeforeRemoval(session, isForced: false).Wait();
        var cluster = ClusterViews.At(session, moment: null);
        var left = cluster.Resources.FirstOrDefault(resource => resource.Nodes.Count > 0 && made.Contains(resource.Id));
        if (left is null) return;

        // A manager is idle while it pauses between attempts to fence. The record stays, so that the managers try again.
        var unclean = cluster.Nodes.Where(node => node.State == "unclean").Select(node => node.Name);
        if (Record is not null && unclean.Intersect(left.Nodes, StringComparer.Ordinal).Any())
        {
            throw new ApiException("take-back-failed", Message.Of(
                "take-back-awaits-fencing",
                $"{left.Id:id} is on a node that must be fenced: the cluster rolls the change back after that"));
        }

        throw GiveUp(Message.Of(
            "take-back-resource-runs", $"{left.Id:id} did not stop: the change was not rolled back, and the resource is disabled"));
    }

    // The obstacle may be a later change that is on trial too. The record then stays, so that the managers try again.
    private ApiException GiveUpUnlessLaterTrial(Message reason)
    {
        var fromOwn = TrialRecord.All(session.Source.Read().Root!).SkipWhile(other => other.Id != Record?.Id);
        if (!fromOwn.Skip(1).Any()) return GiveUp(reason);
        return new ApiException("take-back-failed", Message.Of(
            "take-back-awaits-trial", $"{reason:reason}; the cluster tries again, because a later change is unconfirmed too"));
    }

    // A rollback that is reported as impossible must not happen by surprise when its obstacle is gone.
    private ApiException GiveUp(Message reason)
    {
        if (Record is not null) new TrialLedger(session).Remove(Record);
        return new ApiException("take-back-failed", reason);
    }

    private XDocument Undone(XDocument present)
    {
        var reversal = Reversal.Of(before, after, present);
        var hasEndedElsewhere = Record?.IsOverdue(session.Now) == true && Record.FindIn(present.Root!) is null;
        if (hasEndedElsewhere && !XNode.DeepEquals(reversal.Cib, present))
        {
            throw new ApiException("take-back-failed", TrialLedger.EndedElsewhere);
        }

        Record?.FindIn(reversal.Cib.Root!)?.Remove();
        if (reversal.Conflicts.Count == 0) return reversal.Cib;
        var changed = HidesObjects
            ? Message.Of("take-back-hidden-part", "a part of it")
            : Message.Join(ListStyle.Commas, reversal.Conflicts);
        throw GiveUpUnlessLaterTrial(Message.Of(
            "take-back-conflict", $"the change was not rolled back, because {changed:objects} was changed again meanwhile"));
    }

    private void Write(Func<XDocument, XDocument> change)
    {
        try
        {
            session.Source.Rewrite(change);
        }
        catch (CommandFailure failure)
        {
            var cause = Message.Join(ListStyle.Clauses, failure.Reports.Select(report => report.Message));
            var reason = Message.Of("take-back-refused", $"the change was not rolled back: {cause:cause}");
            if (failure.ExitCode == NativeExit.Configuration) throw GiveUpUnlessLaterTrial(reason);

            // The record stays, so a partition with quorum rolls the change back after the deadline.
            throw new ApiException("take-back-failed", reason);
        }
    }
}

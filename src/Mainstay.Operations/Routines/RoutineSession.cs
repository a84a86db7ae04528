using System.Xml.Linq;
using Mainstay.Operations.Hosts;
using Mainstay.Operations.Local;
using Mainstay.Operations.Records;

namespace Mainstay.Operations.Routines;

/// <summary>What the steps of a routine share: its record, and the ways to wait.</summary>
internal sealed class RoutineSession(
    OperationContext context, IRoutineCluster cluster, IRoutineHosts hosts, RoutineRecord record)
{
    private static readonly TimeSpan s_poll = TimeSpan.FromMilliseconds(500);
    private static readonly TimeSpan s_healthPoll = TimeSpan.FromSeconds(2);
    private static readonly TimeSpan s_joinLimit = TimeSpan.FromSeconds(20);

    // After a node has come back, its links and replicas need a moment.
    private static readonly TimeSpan s_grace = TimeSpan.FromMinutes(1);

    // An interrupted routine still has to record where it stands.
    private readonly RoutineStore _store = new(CibSource.Of(context.WithoutCancellation()), hosts.ReadKey);

    public OperationContext Context => context;

    public IRoutineCluster Cluster => cluster;

    public IRoutineHosts Hosts => hosts;

    public RoutineGuards Guards { get; } = new(cluster);

    public RoutineRecord Record { get; private set; } = record;

    public string Node => Record.Node;

    /// <summary>Whether an administrator has taken the routine away from this process.</summary>
    public bool IsDismissed { get; private set; }

    /// <summary>Changes the record and the configuration at once, if this process is still the driver.</summary>
    public void Save(Func<RoutineRecord, XDocument, RoutineRecord> change)
    {
        var began = context.Clock.GetTimestamp();
        while (true)
        {
            try
            {
                Record = _store.Change((stored, cib) => change(Owned(stored), cib));
                return;
            }
            catch (CommandFailure failure) when (failure.Reports[0].Code == "change-lacks-managers"
                && context.Clock.GetElapsedTime(began) < s_joinLimit
                && !context.Cancellation.IsCancellationRequested)
            {
                // A manager of release 0.3.0 cannot write while its only peer has its ring but no manager yet.
                cluster.Pause(s_poll);
            }
        }
    }

    /// <summary>Changes the configuration, if this process is still the driver.</summary>
    public void Edit(Action<XDocument> edit) => Save((stored, cib) =>
    {
        edit(cib);
        return stored;
    });

    /// <summary>Makes sure that this process is still the driver, and that its caller has not given up.</summary>
    public void Refresh()
    {
        if (context.Cancellation.IsCancellationRequested)
        {
            throw CommandFailure.Of("command-interrupted", "interrupted", exitCode: 130);
        }

        Record = Owned(_store.Read());
    }

    /// <summary>Waits for a condition. A host that does not answer is asked again.</summary>
    public void Await(Func<bool> condition, Message missing, TimeSpan? interval = null)
    {
        var began = context.Clock.GetTimestamp();
        while (true)
        {
            Refresh();
            var answer = Peers.Try(Node, _ => condition());
            if (answer.Value) return;
            if (context.Clock.GetElapsedTime(began) >= Record.Limit)
            {
                var reason = answer.Problem is null
                    ? missing
                    : Message.Join(ListStyle.Clauses, [missing, answer.Problem]);
                throw CommandFailure.Of("routine-timed-out", $"after {Record.LimitSeconds:seconds} s, {reason:reason}");
            }

            cluster.Pause(interval ?? s_poll);
        }
    }

    /// <summary>Waits until the cluster is at rest.</summary>
    public void Settle() =>
        Await(cluster.IsSettled, Message.Of("routine-unsettled", "the cluster still has actions to run"));

    /// <summary>Waits until the present node has booted again.</summary>
    public void AwaitBoot() => Await(
        () => hosts.BootOf(Node) != Record.Boot, Message.Of("routine-no-boot", $"{Node:node} has not booted again"));

    /// <summary>Stops the routine for all surprises that nobody has accepted.</summary>
    public void Refuse(IEnumerable<Surprise> surprises)
    {
        if (Unaccepted(surprises) is { Count: > 0 } found) throw new UnexpectedStateException(found);
        Refresh();
    }

    /// <summary>The same for surprises that do not pass by themselves within a short time.</summary>
    public void RefuseLasting(Func<IEnumerable<Surprise>> find)
    {
        var began = context.Clock.GetTimestamp();
        var reported = new HashSet<string>(StringComparer.Ordinal);
        while (true)
        {
            Settle();
            var found = Unaccepted(find());
            if (found.Count == 0) return;
            var waited = context.Clock.GetElapsedTime(began);
            if (waited >= s_grace || waited >= Record.Limit) throw new UnexpectedStateException(found);
            foreach (var surprise in found.Where(surprise => reported.Add(surprise.Key ?? surprise.Reason.Code)))
            {
                context.Emit(Report.Info("routine-waiting", $"Waiting, because {surprise.Reason:reason}"));
            }

            cluster.Pause(s_healthPoll);
        }
    }

    private List<Surprise> Unaccepted(IEnumerable<Surprise> surprises) =>
    [
        .. surprises.Where(found => found.Key is null || !IsAccepted(found.Key))
            .Where(found => !found.NeedsBaseline || IsAccepted(Surprise.ServicesCheckedKey)),
    ];

    private bool IsAccepted(string key) => Record.Accepted.Contains(key, StringComparer.Ordinal);

    private RoutineRecord Owned(RoutineRecord? stored)
    {
        // A restored configuration can hold an earlier state of this very routine.
        var isInStep = stored?.Id == Record.Id && stored.Done == Record.Done && stored.Step == Record.Step;
        if (isInStep && stored!.Driver == hosts.Self)
        {
            // Whoever may set properties can edit the record, so the plan is never taken from there. A sealed
            // standby is, because a write that was reported as failed may still have set it.
            var ownsStandby = Record.OwnsStandby || stored is { OwnsStandby: true, IsDoubtful: false };
            return Record with { IsAborting = stored.IsAborting, OwnsStandby = ownsStandby };
        }

        IsDismissed = true;
        throw CommandFailure.Of(
            "routine-dismissed",
            "somebody has aborted this work, taken it over or replaced the configuration: see "
            + "'mainstay cluster rolling status'");
    }
}

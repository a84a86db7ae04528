using Mainstay.Operations.Hosts;
using Mainstay.Operations.Records;

namespace Mainstay.Operations.Routines;

/// <summary>
/// Lets another node drive when this node's turn has come. A node that is out of the cluster can neither watch the
/// services nor record progress, and a reboot would end this process.
/// </summary>
internal sealed class RoutineHandover(RoutineSession session)
{
    /// <summary>The environment variable that tells the successor which handover it is to continue.</summary>
    public const string Variable = "MAINSTAY_HANDOVER";

    private static readonly TimeSpan s_poll = TimeSpan.FromMilliseconds(500);
    private static readonly TimeSpan s_silenceLimit = TimeSpan.FromMinutes(1);
    private readonly Guid _job = Guid.NewGuid();

    /// <summary>Finds a successor and lets go of the routine.</summary>
    /// <returns>The successor.</returns>
    public string Prepare()
    {
        var others = session.Cluster.View().Nodes.Where(node => node.IsOnline && node.Name != session.Node);
        var waiting = session.Record.Nodes.Skip(session.Record.Done).ToList();
        var successor = others.Select(node => node.Name)
            .OrderBy(waiting.Contains)
            .FirstOrDefault(node => Peers.Try(node, session.Hosts.CanDrive).Value)
            ?? throw CommandFailure.Of(
                "routine-no-successor",
                $"no other node can continue while {session.Node:node} is out: one must be online, run its node agent "
                + $"and have a release with this command");
        session.Hosts.StoreKey(successor, session.Record.Id, session.Record.Key!);
        session.Hosts.PrepareJob(successor, _job, $"{Variable}={_job} mainstay cluster rolling resume");
        var note = Message.Of("routine-handed-over", $"{successor:node} was asked to continue");
        session.Save((record, _) =>
            record with { State = RoutineState.Stopped, Driver = null, Problem = note.Text, Handover = _job });
        return successor;
    }

    /// <summary>Starts the successor, and shows its progress for as long as this process lives.</summary>
    public void Follow(string successor)
    {
        var context = session.Context;
        context.Emit(Report.Info(
            "routine-handover",
            $"{successor:successor} continues, because it is this node's turn. If you lose this session, run "
            + $"'mainstay cluster rolling status' on another node."));
        var output = new JobOutput(
            session.Hosts, successor, _job, line => context.Emit(Report.Info("routine-relayed", $"{line:line}")));
        var boot = session.Hosts.BootOf(successor);
        session.Hosts.StartJob(successor, _job);
        var heard = context.Clock.GetTimestamp();
        while (!context.Cancellation.IsCancellationRequested && context.Clock.GetElapsedTime(heard) < s_silenceLimit)
        {
            var answer = Peers.Try(successor, node => output.Poll() || session.Hosts.BootOf(node) != boot);
            if (answer.Value) break;
            if (answer.Failure is null) heard = context.Clock.GetTimestamp();
            session.Cluster.Pause(s_poll);
        }

        if (output.ExitCode == 0) return;
        if (output.ExitCode is not null)
        {
            throw CommandFailure.Of("routine-successor-failed", $"{successor:node} has not finished the work");
        }

        throw CommandFailure.Of(
            "routine-result-unknown",
            $"this command no longer follows {successor:node}, which may still be working: see "
            + $"'mainstay cluster rolling status'");
    }
}

using System.Xml.Linq;
using Mainstay.Operations.Local;
using Mainstay.Operations.Records;

namespace Mainstay.Operations.Hosts;

/// <summary>
/// Keeps commands from changing hosts or the ring while rolling work or a drill runs. Work that has stopped blocks nothing,
/// because its repair may need these very commands.
/// </summary>
internal sealed class RunningRoutineGuard(HostSession session)
{
    private readonly ManagerProbe _manager = new(session.Paths.ManagerSocket);
    private readonly HashSet<string> _warned = new(StringComparer.Ordinal);

    /// <summary>The systemd unit in which a host runs a shell command of rolling work.</summary>
    public static string UnitOf(Guid job) => $"mainstay-job-{job:N}";

    /// <exception cref="CommandFailure">A routine runs, and the command is not forced.</exception>
    public void Check()
    {
        if (session.Options.WorksOnCibFile) return;
        var live = _manager.ReadProperties();
        if (ReadRecord(live) is not { IsOpen: true } record || IsStepOf(record) || IsHostShuttingDown()) return;

        var command = RoutinePlan.Command(record.Kind);
        if (IsRunning(record))
        {
            var error = Report.Error(
                "routine-running",
                $"'{command:command}' is working on {record.Node:node}: wait until 'mainstay cluster rolling status' shows its end, "
                + $"or end it with 'mainstay cluster rolling abort'");
            if (!session.IsForced && !session.Options.OverridesRoutine) throw new CommandFailure(error.AsForceable());
            WarnOnce(error);
        }
        else if (live is not null)
        {
            WarnOnce(Report.Warning(
                "routine-left-unfinished",
                $"'{command:command}' is unfinished at {record.Node:node}: run 'mainstay cluster rolling resume' or "
                + $"'mainstay cluster rolling abort' afterwards"));
        }
    }

    // The unit shows this also when the driver runs an earlier release, which would not set an environment variable.
    private static bool IsStepOf(RoutineRecord record) =>
        Peers.Try("/proc/self/cgroup", HostFile.ReadText).Value?.Contains(UnitOf(record.Id), StringComparison.Ordinal) == true;

    private bool IsHostShuttingDown() =>
        session.Peers.Local.Manager.IsUnit && HostProgram.Run("systemctl", ["is-system-running"]).Output.Trim() == "stopping";

    // The node whose turn it is has no manager, but its disk has the record from before its stop.
    private RoutineRecord? ReadRecord(string? liveProperties)
    {
        try
        {
            var cib = liveProperties is null
                ? CibLoad.StoredOn(session.Paths)?.Xml
                : new XDocument(new XElement("cib", new XElement("configuration", XElement.Parse(liveProperties))));
            return cib is null ? null : RoutineStore.Read(cib);
        }
        catch (CommandFailure failure)
        {
            WarnOnce(failure.Reports[0]);
            return null;
        }
    }

    private bool IsRunning(RoutineRecord record)
    {
        if (record is not { State: RoutineState.Running, Driver: { } driver }) return false;
        var isOnline = _manager.IsOnline(driver.Node);
        if (isOnline == false) return false;

        var shell = new HostShell(session);
        var birth = Peers.Try(driver.Node, node => ProcessBirth.Of(driver.Process, path => shell.ReadText(node, path)));

        // A member whose agent is silent may well be driving. The record on a stopped node may be years old, and proves nothing.
        return birth.Failure is null ? birth.Value == driver.Birth : isOnline == true;
    }

    private void WarnOnce(Report report)
    {
        if (_warned.Add(report.Code)) session.Emit(report.AsWarning());
    }
}

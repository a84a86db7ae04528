using System.Globalization;
using Mainstay.Hosts.Calls;
using Mainstay.Operations.Hosts;
using Mainstay.Operations.Local;
using Mainstay.Operations.Records;

namespace Mainstay.Operations.Routines;

/// <summary>
/// Works on hosts through their node agents. A rolling upgrade begins with old agents, so this class uses only calls
/// that they have. It polls by reading files, because each command leaves a line in the audit log.
/// </summary>
internal sealed class LiveRoutineHosts(OperationContext context, HostSession session) : IRoutineHosts
{
    private const string Jobs = "/var/lib/mainstay/jobs";

    public RoutineDriver Self => field ??= new RoutineDriver(
        LocalNode.Name(context), Environment.ProcessId, BirthOf(session.Paths.Name, Environment.ProcessId)!);

    /// <summary>The folder with a job's command, output and exit code.</summary>
    public static string FolderOf(Guid job) => $"{Jobs}/{job:N}";

    /// <summary>The file with a routine's key. Its name has the format of the record that it seals.</summary>
    public static string KeyFileOf(Guid routine) => $"{Jobs}/{routine:N}.key{RoutineRecord.PresentFormat}";

    public bool IsAlive(RoutineDriver driver) => BirthOf(driver.Node, driver.Process) == driver.Birth;

    public void CheckReady(string node, bool willReboot)
    {
        // The nodes of the demo have other paths. They share a machine, which must not be rebooted.
        if (!session.Paths.AreUsual || Shell(node, "systemctl is-active mainstay-node").Code != 0)
        {
            throw new HostException(Message.Of(
                "routine-agent-inactive",
                "systemd does not run the node agent: run 'systemctl enable --now mainstay-node' there"));
        }

        if (willReboot && Shell(node, "systemctl is-enabled mainstay-node").Code != 0)
        {
            throw new HostException(Message.Of(
                "routine-agent-disabled",
                "the node agent would not start after the reboot: run 'systemctl enable mainstay-node' there"));
        }

        // A host that cannot run a job must show that before it is drained and stopped. The option --wait would need D-Bus.
        Shell(node, $"{Launcher("/")} -p Type=oneshot true").OrFail("a trial job of systemd-run");
    }

    public IReadOnlyList<Surprise> AgainstReboot(string node) => RebootCheck.Run(session.Context, node);

    // A routine has no claim to give up, so this call changes nothing. Agents of all releases refuse it under another's claim.
    public void CheckUnclaimed(string node) => session.Peers.Ask(node, OwnCalls.Release.With(NoData.Value));

    public bool CanDrive(string node) => Shell(node, "mainstay cluster rolling status").Code == 0;

    // A container keeps the kernel's boot id, but gets a new first process.
    public string BootOf(string node) => BirthOf(node, 1) ?? throw new HostException(Message.Of(
        "routine-boot-unknown", "/proc does not say when the host has booted"));

    public void StopDaemons(string node) => session.Peers.Call(node, HostCall.Of("cluster_stop", ("force", "1")));

    public void StartDaemons(string node) => session.Peers.Call(node, "cluster_start");

    // The delay lets the agent answer first.
    public void Reboot(string node) =>
        Shell(node, "systemd-run --quiet --collect sh -c 'sleep 1; systemctl reboot'").OrFail("systemd-run");

    // A shell command would show the key in the list of processes.
    public void StoreKey(string node, Guid routine, byte[] key) =>
        session.Peers.Ask(node, OwnCalls.WriteFile.With(new FileUpload(KeyFileOf(routine), HostFile.Private, key)));

    public byte[]? ReadKey(Guid routine) => Peers.Try(KeyFileOf(routine), HostFile.Read).Value;

    public void PrepareJob(string node, Guid job, string command) => Shell(node, $"""
        set -e
        umask 077
        mkdir -p {FolderOf(job)}
        printf '%s\n' {ShellScript.Quote(command)} >{FolderOf(job)}/command
        sync {FolderOf(job)}/command
        find {Jobs} -mindepth 1 -maxdepth 1 -mtime +30 -print0 | xargs -0 rm -rf
        """).OrFail($"writing {FolderOf(job)}");

    // The job is a unit of its own, because an upgrade restarts the node agent, which ends the agent's children.
    public void StartJob(string node, Guid job) => Shell(node, $"""
        set -e
        cd {FolderOf(job)}
        if systemctl --quiet is-active {UnitOf(job)} || grep -qsx 0 exit; then exit 0; fi
        rm -f exit output
        echo '(cd /; sh {FolderOf(job)}/command) >output 2>&1; echo $? >exit; sync exit' >wrapper
        {Launcher(FolderOf(job))} --unit={UnitOf(job)} sh wrapper
        """).OrFail($"starting {FolderOf(job)}/command");

    public (int? ExitCode, string Output) ReadJob(string node, Guid job)
    {
        var exit = ReadFile(node, $"{FolderOf(job)}/exit");
        var output = ReadFile(node, $"{FolderOf(job)}/output") ?? "";
        return (int.TryParse(exit, CultureInfo.InvariantCulture, out var code) ? code : null, output);
    }

    /// <summary>Runs a short shell command on a host.</summary>
    public HostProgram Shell(string node, string command) => session.Peers.Ask(node, OwnCalls.Run.With(command));

    private static string Launcher(string folder) =>
        $"systemd-run --quiet --collect --uid=root -p WorkingDirectory={folder} -p KillMode=process";

    private static string UnitOf(Guid job) => RunningRoutineGuard.UnitOf(job);

    private string? BirthOf(string node, int process) => ProcessBirth.Of(process, path => ReadFile(node, path));

    private string? ReadFile(string node, string path) => new HostShell(session).ReadText(node, path);
}

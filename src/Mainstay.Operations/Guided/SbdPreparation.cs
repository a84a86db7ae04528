using Mainstay.Hosts.Setup;
using Mainstay.Operations.Cluster;
using Mainstay.Operations.Fencing;
using Mainstay.Operations.Health;
using Mainstay.Operations.Hosts;
using Mainstay.Operations.Resources;
using Mainstay.Scheduler;

namespace Mainstay.Operations.Guided;

/// <summary>Takes the steps of docs/tutorials/sbd.md. It formats only a blank disk, and restarts only a cluster without services.</summary>
internal sealed class SbdPreparation(HostSession session, IReadOnlyList<string> nodes, IReadOnlyList<string> disks)
{
    private static readonly TimeSpan s_joinLimit = TimeSpan.FromMinutes(5);

    /// <summary>The device. Its timeouts outlast the wait for a poison pill.</summary>
    public EnabledFenceDevice Device => new("fence-sbd", "fence_sbd", ResourceDraft.Pairs(
        ("devices", string.Join(',', disks)), ("power_timeout", "100"), ("pcmk_reboot_timeout", "120s"), ("pcmk_off_timeout", "120s")));

    /// <summary>The kernel's own name of a disk can belong to another disk after a boot, or on another host.</summary>
    public static bool IsStablePath(string disk) =>
        disk.StartsWith("/dev/", StringComparison.Ordinal) && !Directory.Exists($"/sys/class/block/{disk["/dev/".Length..]}");

    /// <summary>Checks the cluster and the disks, and describes the steps.</summary>
    public List<Message> Plan()
    {
        var state = ClusterFacts.ReadLive(session.Context, isBrief: true).State;
        if (state.Resources.Any(resource => resource.AgentClass != "stonith" && ResourceStatus.IsActive(resource)))
        {
            throw CommandFailure.Of(
                "fencing-sbd-under-services", "sbd needs a restart of the whole cluster, but services run: disable them first");
        }

        var blank = disks.Where(DiskSurvey.IsBlank).ToList();
        if (disks.Except(blank, StringComparer.Ordinal).FirstOrDefault(disk => !IsOfEarlierRun(disk)) is { } used)
        {
            throw CommandFailure.Of(
                "fencing-disk-in-use", $"{used:disk} holds data, or the slots of other nodes: name a blank disk in devices=");
        }

        return
        [
            .. blank.Select(disk => Message.Of("fencing-plan-format", $"Format the blank disk {disk:disk} for sbd.")),
            Message.Of("fencing-plan-sbd", "Give the watchdogs to sbd, and restart the cluster on all nodes. No service runs."),
        ];
    }

    public void Apply()
    {
        // A service may have started while the administrator read the plan.
        Plan();
        foreach (var disk in disks)
        {
            if (DiskSurvey.IsBlank(disk)) SbdProgram.Format([disk], [new("watchdog-timeout", "20"), new("msgwait-timeout", "40")]);
            RequireShared(disk);
        }

        new SbdSetup(session).Enable(new SbdHardware(Watchdogs: [], disks), ResourceDraft.Pairs());
        new ClusterDaemons(session).Restart(nodes, s_joinLimit);
    }

    private bool IsOfEarlierRun(string disk)
    {
        if (Peers.Try(disk, SbdProgram.ListMessages).Value is not { } slots) return false;
        var owners = slots.Split('\n').SelectMany(line => line.Split('\t').Skip(1).Take(1));
        return !owners.Except(nodes, StringComparer.Ordinal).Any();
    }

    private void RequireShared(string disk)
    {
        var header = SbdProgram.ReadHeader(disk);
        var answers = new HostShell(session).Run($"sbd -d {ShellScript.Quote(disk)} dump", nodes);
        if (answers.Find(answer => answer.Value?.Output != header) is not { } other) return;
        throw CommandFailure.Of(
            "fencing-disk-not-shared", $"{other.Name:node} does not see what this host has written on {disk:disk}: name a shared disk");
    }
}

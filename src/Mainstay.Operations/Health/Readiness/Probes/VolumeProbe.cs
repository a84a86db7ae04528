using System.Net;
using Mainstay.Operations.Health.Rules;
using Mainstay.Volumes.Core;
using Mainstay.Volumes.Core.Storage;

namespace Mainstay.Operations.Health.Readiness.Probes;

/// <summary>Checks what a copy of a volume needs for its next start. Its keeper judges the data.</summary>
internal sealed class VolumeProbe(ServiceCheck probe)
{
    private const int PoolPercentMax = 85;
    private const string Established = "01";

    public void CheckVolume()
    {
        var settings = new VolumeParameters(probe.Question.Parameters.GetValueOrDefault).Read();
        if (settings.CopyOn(probe.Question.Node ?? "") is not { } copy) return;
        DrbdModuleProbe.Check(probe);
        var system = DrbdAdvice.PlatformOf(HostFile.ReadText);

        // The file system exists, but a node that has none of its tools cannot check or grow it.
        var missing = DrbdAdvice.ProgramsFor(settings.FileSystem, copy.Backing.Kind).Where(name => ProbeTools.FindProgram(name) is null);
        if (missing.ToList() is [var first, ..] programs)
        {
            var problem = VolumeHostJudge.Lacks(system, programs);
            probe.Note(ObservationKind.Program, first, Need.Required, DrbdAdvice.InstallCommand(system, programs), problem);
        }

        if (IPAddress.TryParse(copy.Address, out var address)) probe.CheckListenAddress(address, Need.Required);
        CheckPort(settings.Port);
        CheckMountPoint(settings.Mount);
        var path = copy.Backing.PathOf(probe.Question.Resource);
        CheckStorage(copy.Backing.Kind, path);

        // The storage shows the UUID of the volume. A mount of it would change one copy behind DRBD's back.
        CheckFstab(entry => entry.Device == path || MountTable.TagOf(entry.Device) == $"UUID={settings.Id}");
    }

    /// <summary>The agent <c>VolumeFolder</c> makes a missing folder, and its volume has its own checks.</summary>
    public void CheckFolder() => CheckMountPoint(probe.Question.Parameters.GetValueOrDefault("directory", "").TrimEnd('/'));

    /// <summary>How full a thin pool is: the larger part of its data and its meta-data, from the line of <c>dmsetup status</c>.</summary>
    public static int? PercentOfPool(string status) => status.Split(' ') is [_, _, "thin-pool", _, var metadata, var data, ..]
        ? new[] { metadata, data }.Max(PercentOf)
        : null;

    /// <summary>A firewall that drops all by default may admit the peer in a way that the reader of its rules does not follow.</summary>
    public static bool IsClosed(FirewallRules firewall, int port, bool isConnected) =>
        (firewall with { DropsByDefault = firewall.DropsByDefault && !isConnected }).Drops(new ServicePort("tcp", Address: null, port));

    private static int? PercentOf(string fraction) =>
        fraction.Split('/') is [var part, var whole] && long.TryParse(part, out var used) && long.TryParse(whole, out var all) && all > 0
            ? (int)(used * 100 / all)
            : null;

    private static bool IsConnected(int port) => $"{HostFile.ReadText("/proc/net/tcp")}{HostFile.ReadText("/proc/net/tcp6")}".Split('\n')
        .Select(line => line.Split(' ', StringSplitOptions.RemoveEmptyEntries))
        .Where(fields => fields is [_, _, _, Established, ..])
        .Any(fields => fields[1..3].Any(end => end.EndsWith($":{port:X4}", StringComparison.Ordinal)));

    private void CheckPort(int port)
    {
        var listeners = probe.Question.MayBeActive ? null : SocketTable.Read(probe.Tools);
        if (listeners?.FirstOrDefault(socket => socket.Port is { Protocol: "tcp" } && socket.Port.Number == port) is { } holder)
        {
            var taken = Message.Of("ready-port-taken", $"{holder.Program:program} already listens on port {port:port}/{"tcp":protocol}");
            probe.Note(ObservationKind.Network, $"tcp:{port}", Need.Required, $"ss -lntup sport = {port}", taken);
        }

        if (FirewallReader.Read(probe.Tools) is not { } firewall || !IsClosed(firewall, port, IsConnected(port))) return;
        var closed = Message.Of("ready-volume-port-closed", $"the firewall seems to close TCP port {port:port}, which replication needs");
        probe.Note(ObservationKind.VolumeRisk, $"firewall:{port}", Need.Required, "nft list ruleset", closed);
    }

    private void CheckMountPoint(string folder)
    {
        if (!folder.StartsWith('/')) return;
        CheckFstab(entry => entry.MountPoint == folder);

        // A look at a mounted volume would hang while its writes are frozen.
        if (probe.Question.MayBeActive || FileStatus.Find(folder) is not { IsFolder: false }) return;
        var problem = Message.Of("ready-volume-no-folder", $"{folder:path} is no folder, so nothing can be mounted on it");
        probe.Note(ObservationKind.Path, folder, Need.Required, HealthRules.Command("ls -l", folder), problem);
    }

    private void CheckFstab(Predicate<FstabEntry> isOfVolume)
    {
        if (MountTable.ReadFstab(probe.Tools.Paths).Find(entry => entry.MountsAtBoot && isOfVolume(entry)) is not { } found) return;
        var problem = Message.Of("ready-volume-in-fstab", $"/etc/fstab mounts {found.Device:device} on {found.MountPoint:path}");
        probe.Note(ObservationKind.StartsAtBoot, found.MountPoint, Need.Required, "findmnt --fstab", problem);
    }

    private void CheckStorage(BackingKind kind, string path)
    {
        if (FileStatus.Find(path) is not { } status || (kind == BackingKind.File ? !status.IsRegular : status.BlockDevice is null))
        {
            // An inactive logical volume has no device, and the keeper activates it.
            var isInactive = kind == BackingKind.VolumeGroup
                && ProbeTools.FindProgram("lvm") is not null
                && probe.Tools.Run("lvm", "lvs", path["/dev/".Length..]).Code == 0;
            if (isInactive) return;
            var problem = Message.Of("ready-volume-storage-missing", $"its storage {path:path} is missing");
            probe.Note(ObservationKind.Path, path, Need.Required, HealthRules.Command("ls -l", path), problem);
            return;
        }

        if (status.IsRegular && status.AllocatedBytes < status.Size)
        {
            var holes = VolumeSize.Format((long)(status.Size - status.AllocatedBytes));
            var problem = Message.Of(
                "ready-volume-sparse", $"{path:path} has holes of {holes:size}, so the copy fails when its file system is full");
            var command = HealthRules.Command($"fallocate --keep-size --length {status.Size}", path);
            probe.Note(ObservationKind.VolumeRisk, path, Need.Required, command, problem);
        }

        CheckPools(status.IsRegular ? $"/dev/block/{status.HostDevice}" : path);
    }

    private void CheckPools(string device)
    {
        if (ProbeTools.FindProgram("dmsetup") is null) return;
        var layers = probe.Tools.Run("lsblk", "--inverse", "--noheadings", "--raw", "--output", "NAME", device).Output.Split('\n');
        foreach (var pool in layers.Where(name => name.EndsWith("-tpool", StringComparison.Ordinal)))
        {
            var status = probe.Tools.Run("dmsetup", "status", "--noflush", pool).Output;
            if (PercentOfPool(status) is not (>= PoolPercentMax and var percent)) continue;
            var problem = Message.Of(
                "ready-volume-pool-fills", $"its thin pool {pool:pool} is {percent:percent}% full, and the copy fails or hangs at 100%");
            probe.Note(ObservationKind.VolumeRisk, pool, Need.Required, "lvs", problem);
        }
    }
}

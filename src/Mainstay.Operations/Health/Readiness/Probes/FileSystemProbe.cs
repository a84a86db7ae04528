using Mainstay.Operations.Health.Rules;

namespace Mainstay.Operations.Health.Readiness.Probes;

/// <summary>Checks that this host could mount the file system of an <c>ocf:heartbeat:Filesystem</c>.</summary>
internal sealed class FileSystemProbe(ServiceCheck probe)
{
    private readonly PathProbe _paths = new(probe, user: null);

    private string Device => Parameter("device");

    private string Type => Parameter("fstype");

    public void Check()
    {
        CheckMountPoint(Parameter("directory"));
        var programs = new ProgramProbe(_paths, ParameterProbe.NoVariables);
        programs.CheckProgram("mount", Need.Required);
        if (Type is "nfs" or "nfs4" or "cifs" or "glusterfs" or "ceph")
        {
            programs.CheckProgram($"mount.{Type}", Need.Expected);
            return;
        }

        CheckDriver();
        if (Device.StartsWith('/'))
        {
            if (_paths.CheckExists(Device, Need.Required) && !Directory.Exists(Device)) CheckContent();
        }
        else if (!probe.Question.FollowsUnknownProvider && MountTable.TagOf(Device) is { } tag)
        {
            var problem = MountTable.HasDevice(probe.Tools, tag) ? null : MountTable.NoDevice(tag);
            probe.Note(ObservationKind.Path, tag, Need.Expected, "lsblk -f", problem);
        }
    }

    private string Parameter(string name) => probe.Question.Parameters.GetValueOrDefault(name, "");

    private void CheckMountPoint(string folder)
    {
        if (!folder.StartsWith('/')) return;
        var entry = MountTable.ReadFstab(probe.Tools.Paths)
            .Find(entry => entry.MountsAtBoot && (entry.MountPoint == folder.TrimEnd('/') || IsSameDisk(entry)));
        if (entry is not null && !probe.Question.IsPlainClone)
        {
            var problem = Message.Of("ready-in-fstab", $"/etc/fstab mounts it on {entry.MountPoint:path}");
            probe.Note(ObservationKind.StartsAtBoot, entry.MountPoint, Need.Required, "findmnt --fstab", problem);
        }

        var resolver = probe.Tools.Resolver;
        var found = resolver.ResolveFolderOf(folder);
        if (probe.Question.MayBeActive || resolver.Resolve(Path.GetDirectoryName(found) ?? "/").Provider is not null) return;
        if (resolver.MountOf(found) == found)
        {
            var problem = Message.Of("ready-mounted", $"a file system is mounted on {folder:path}");
            probe.Note(ObservationKind.Stray, folder, Need.Required, HealthRules.Command("findmnt", folder), problem);
        }
        else if (File.Exists(found) && !Parameter("options").Contains("bind", StringComparison.Ordinal))
        {
            var problem = Message.Of("ready-not-a-folder", $"{folder:path} is not a folder");
            probe.Note(ObservationKind.Path, folder, Need.Required, HealthRules.Command("ls -ld", folder), problem);
        }
    }

    private bool IsSameDisk(FstabEntry entry) =>
        PathResolver.IsWithin(Device, "/dev") ? entry.Device == Device : entry.Device == MountTable.TagOf(Device);

    private void CheckDriver()
    {
        if (Type is "" or "none") return;
        var isAvailable = File.ReadLines("/proc/filesystems").Any(line => line.Split('\t')[^1] == Type)
            || ProbeTools.FindProgram($"mount.{Type}") is not null
            || (ProbeTools.FindProgram("modprobe") is { } modprobe && probe.Tools.Run(modprobe, "-n", $"fs-{Type}").Code == 0);
        var problem = Message.Of("ready-driver-missing", $"the kernel has no driver for {Type:type}");
        var command = HealthRules.Command("modprobe -nv", Type);
        probe.Note(ObservationKind.Program, Type, Need.Expected, command, isAvailable ? null : problem);
    }

    // udev's database is not used, because it does not notice that another host has formatted a shared disk.
    private void CheckContent()
    {
        var found = probe.Tools.Run("blkid", "-p", "-o", "export", Device).Output;
        var fields = AgentSettings.Assignments(found).ToLookup(pair => pair.Key, pair => pair.Value, StringComparer.Ordinal);
        var problem = Message.Of("ready-no-file-system", $"{Device:device} holds no readable {Type:type} file system");
        probe.Add(new HostObservation(ObservationKind.Identity, Device, Need.Expected, HealthRules.Command("blkid -p", Device))
        {
            Problem = fields["TYPE"].Contains(Type, StringComparer.Ordinal) ? null : problem,
            Value = probe.Question.IsPlainClone ? null : fields["UUID"].FirstOrDefault(),
        });
        var isReadOnly = probe.Tools.Run("blockdev", "--getro", Device).Output.Trim() == "1";
        var readOnly = Message.Of("ready-device-read-only", $"the device {Device:device} is read-only");
        probe.Note(ObservationKind.Write, Device, Need.Expected, "lsblk", isReadOnly ? readOnly : null);
    }
}

using Mainstay.Hosts.Setup;
using Mainstay.Operations.Local;
using Mainstay.Operations.Quorum;
using Mainstay.Ring.Client;

namespace Mainstay.Operations.Health.Readiness.Probes;

/// <summary>Checks that this host would come back from a reboot, and that it can run the programs of the alerts.</summary>
internal sealed class BootProbe(ServiceCheck probe)
{
    /// <summary>The code of the reason that the running ring has another key than the file.</summary>
    public const string StaleKey = "ready-ring-key-stale";

    private const string CheckRingFiles = "mainstay-ring --check";

    private ProbeTools Tools => probe.Tools;

    public void Check(ReadinessRequest request)
    {
        foreach (var program in request.AlertPrograms) CheckAlert(program);

        // Nodes that share a machine, as in the demo, do not boot.
        if (!request.ChecksBoot || !Tools.Paths.AreUsual) return;
        CheckFstab();
        var host = new LocalHost(Tools.Paths);
        HostService[] daemons = host.Remote.IsAnswering ? [host.Remote] : [host.Ring, host.Manager];
        foreach (var daemon in daemons.Where(daemon => daemon.IsUnit))
        {
            Adopt(ObservationKind.Boot, part => new UnitProbe(part, $"{daemon.Name}.service").CheckStart(Need.Required));
        }

        CheckDropIns([host.Ring, host.Manager, host.Qdevice, host.Agent]);
        if (UnitProbe.HasSystemd) CheckDefaultTarget();
        if (host.Ring.IsAnswering) CheckRing();
        else if (host.Remote is { IsAnswering: true, IsUnit: true, IsEnabled: false }) NoteDisabled(host.Remote.Name);
    }

    private void Note(string subject, string command, Message problem) =>
        probe.Note(ObservationKind.Boot, subject, Need.Required, command, problem);

    private void NoteDisabled(string unit) =>
        Note(unit, $"systemctl enable {unit}", Message.Of("ready-unit-disabled", $"the unit {unit:unit} is not enabled"));

    /// <summary>Runs checks that were made for services, and keeps the problems that need no comparison.</summary>
    private void Adopt(ObservationKind kind, Action<ServiceCheck> check)
    {
        var part = new ServiceCheck(Tools, probe.Question);
        check(part);
        var certain = part.Answer().Observations.Where(found => found is { Problem: not null, Need: >= Need.Expected });
        foreach (var found in certain) probe.Add(found with { Kind = kind });
    }

    private void CheckAlert(string program) => Adopt(ObservationKind.Alert, part =>
    {
        var paths = new PathProbe(part, part.CheckUser("hacluster", Need.Optional));
        new ProgramProbe(paths, ParameterProbe.NoVariables).CheckProgram(program, Need.Required);
    });

    private void CheckDropIns(HostService[] daemons)
    {
        var units = daemons.Where(daemon => daemon.IsUnit).Select(daemon => daemon.Name).ToList();
        if (units.Count == 0) return;
        var shown = Tools.Run(["systemctl", "show", "--property=Id,DropInPaths", "--", .. units]).Output;
        foreach (var unit in shown.Split("\n\n", StringSplitOptions.RemoveEmptyEntries).Select(block => new ShownUnit(block)))
        {
            CheckDropIns(Path.GetFileNameWithoutExtension(unit.Name), UnitDefinition.Split(unit["DropInPaths"]));
        }
    }

    private void CheckDropIns(string unit, IEnumerable<string> files)
    {
        var dropIns = files.Select(file => new DropIn(file, HostFile.ReadText(file) ?? ""));
        foreach (var setting in DropInRules.Find(unit, dropIns).Where(setting => setting.PreventsStart))
        {
            Note(setting.File, $"systemctl cat {unit}", Message.Of(
                "ready-drop-in-unfit", $"{unit:unit} cannot start with the {setting.Key:setting} of {setting.File:file}"));
        }
    }

    private void CheckDefaultTarget()
    {
        var target = Tools.Run("systemctl", "get-default").Output.Trim();
        if (target is not ("rescue.target" or "emergency.target")) return;
        var problem = Message.Of("ready-rescue-target", $"the host boots into {target:unit}");
        Note(target, "systemctl set-default multi-user.target", problem);
    }

    private void CheckFstab()
    {
        foreach (var entry in MountTable.ReadFstab(Tools.Paths).Where(entry => entry.HoldsUpBoot))
        {
            var isMissing = MountTable.TagOf(entry.Device) is { } tag
                ? !MountTable.HasDevice(Tools, tag)
                : PathResolver.IsWithin(entry.Device, "/dev") && !Path.Exists(entry.Device);
            if (!isMissing) continue;
            Note(entry.MountPoint, "findmnt --verify", Message.Of(
                "ready-fstab-blocks",
                $"/etc/fstab mounts {entry.MountPoint:path} without nofail, but {MountTable.NoDevice(entry.Device):reason}"));
        }
    }

    private void CheckRing()
    {
        var result = Tools.Run("mainstay-ring", "--fingerprint");
        if (result.Code != 0)
        {
            var reason = ProbeTools.ReasonOf(result);
            Note("ring", CheckRingFiles, Message.Of("ready-ring-refuses", $"the ring daemon would not start: {reason:reason}"));
            return;
        }

        var running = ReadRunningFingerprintsAsync().GetAwaiter().GetResult();
        if (running.Settings is not { } settings || $"{settings}" == result.Output.Trim()) return;
        Note("ring", "mainstay doctor", HasStaleKey(running)
            ? Message.Of("ready-ring-key-stale", "its ring runs with another key than the key file has")
            : Message.Of("ready-ring-differs", "its files give the ring other nodes, addresses, ports or keys than the running ring has"));
    }

    private bool HasStaleKey(RingFingerprints running) => Tools.Paths.ReadConf() is { } conf
        && RingFingerprints.UsesKeyFile(conf, Tools.Paths)
        && running.HasOtherKeyThan(RingFingerprints.DigestOfKeyFile(Tools.Paths));

    /// <summary>The daemon of an earlier release has none, which is a finding of its own.</summary>
    private async Task<RingFingerprints> ReadRunningFingerprintsAsync()
    {
        try
        {
            await using var ring = await RingClient.ConnectAsync(LocalRing.SocketPath(Tools.Context, option: null), Tools.Ended);
            var status = await ring.GetStatusAsync(Tools.Ended);
            return RingFingerprints.Of(status.Counters);
        }
        catch (RingException error)
        {
            throw new HostException(Message.Verbatim(error.Message));
        }
    }
}

using System.Text;

namespace Mainstay.Databases.Local;

/// <summary>The systemd unit that has run a server before the cluster did.</summary>
internal sealed class DistributionUnit(string name)
{
    public const string BlockFile = "mainstay-database.conf";

    private string DropIn => $"/etc/systemd/system/{name}.d/{BlockFile}";

    public bool IsBlocked => File.Exists(DropIn);

    /// <summary>Returns null if the server has no unit, or the host has no systemd.</summary>
    public static DistributionUnit? Of(ServerInstallation server) =>
        server.Unit is { } unit && !unit.Contains('/', StringComparison.Ordinal) && Directory.Exists("/run/systemd/system")
            ? new DistributionUnit(unit)
            : null;

    /// <summary>The service whose main process is one of some processes, or null.</summary>
    public static string? Find(int pid, params int[] wrappers)
    {
        var unit = File.ReadAllText($"/proc/{pid}/cgroup")
            .Split('/', '\n').LastOrDefault(part => part.EndsWith(".service", StringComparison.Ordinal));
        if (unit is null || !int.TryParse(Control("show", "--value", "-p", "MainPID", "--", unit), out var main)) return null;
        var isTransient = Control("show", "--value", "-p", "Transient", "--", unit).Trim() == "yes";
        return (main == pid || wrappers.Contains(main)) && !isTransient ? unit : null;
    }

    /// <summary>Makes every start of the unit do nothing. A masked unit would make the scripts of some packages fail instead.</summary>
    public void Block(string database)
    {
        var text = $"""
            # Mainstay has taken this server over for the database {database}. The unit does not start while this file exists.
            [Unit]
            ConditionPathExists=!{DropIn}
            Description=Blocked, because Mainstay runs this server: see 'mainstay database status {database}'

            # systemd passes a reload on to Mainstay only from a unit that has a command for it.
            [Service]
            ExecReload=/bin/true

            """;
        if (IsBlocked && File.ReadAllText(DropIn) == text && IsLoaded()) return;
        const UnixFileMode Readable = FileWriteOptions.OwnerOnly | UnixFileMode.GroupRead | UnixFileMode.OtherRead;
        DurableFile.CreateDirectory(Path.GetDirectoryName(DropIn)!);
        DurableFile.Write(DropIn, Encoding.UTF8.GetBytes(text), Readable);
        Control("daemon-reload");
    }

    /// <summary>Lets systemd stop the server, so that it does not start it again.</summary>
    public void Stop(TimeSpan limit)
    {
        if (IsInactive()) return;
        Control("stop", "--no-block", "--", name);
        Waiter.Uninterrupted.Until(limit, IsInactive);
    }

    public void UnblockAndStart()
    {
        if (File.Exists(DropIn)) DurableFile.Delete(DropIn);
        Control("daemon-reload");
        KeeperTool.Run(KeeperTool.Prepare("systemctl", "start", "--", name), limit: ProcessRunner.NoLimit);
    }

    private static string Control(params string[] words) => KeeperTool.Run(KeeperTool.Prepare(["systemctl", .. words]));

    private bool IsLoaded() => Control("show", "--value", "-p", "NeedDaemonReload", "--", name).Trim() == "no";

    private bool IsInactive() => Control("show", "--value", "-p", "ActiveState", "--", name).Trim() is "inactive" or "failed";
}

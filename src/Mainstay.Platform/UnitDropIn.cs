namespace Mainstay.Platform;

/// <summary>
/// The drop-in of a unit that the cluster controls. At shutdown, systemd stops the manager before the unit. It also leaves the
/// restart of the unit to the manager. A change takes effect when systemd reloads its units.
/// </summary>
public static class UnitDropIn
{
    private const string OwnName = "50-mainstay.conf";
    private const string PacemakerName = "50-pacemaker.conf";
    private const UnixFileMode Readable = UnixFileMode.UserRead | UnixFileMode.UserWrite | UnixFileMode.GroupRead | UnixFileMode.OtherRead;
    private const UnixFileMode Searchable = UnixFileMode.UserExecute | UnixFileMode.GroupExecute | UnixFileMode.OtherExecute;

    /// <summary>The units that a shutdown must stop before the service.</summary>
    public static IReadOnlyList<string> Managers { get; } = ["mainstay-manager.service", "pacemaker.service", "pacemaker_remote.service"];

    /// <summary>Whether a unit has the drop-in.</summary>
    public static bool Exists(string unit) => File.Exists(Path.Combine(FolderOf(unit), OwnName));

    /// <summary>Writes the drop-in, which lasts until the next boot.</summary>
    public static void Write(string unit)
    {
        var text = $"[Unit]\nDescription=Cluster Controlled {unit}\n"
            + $"Before={string.Join(' ', Managers)}\n";
        if (unit.EndsWith(".service", StringComparison.Ordinal)) text += "\n[Service]\nRestart=no\n";
        var folder = FolderOf(unit);
        Directory.CreateDirectory(folder, Readable | Searchable);
        var file = Path.Combine(folder, OwnName);
        File.WriteAllText(file, text);
        File.SetUnixFileMode(file, Readable);
        File.Delete(Path.Combine(folder, PacemakerName));
    }

    /// <summary>Removes the drop-in, and that of Pacemaker. Returns whether there was one.</summary>
    public static bool Remove(string unit)
    {
        var files = new[] { OwnName, PacemakerName }.Select(name => Path.Combine(FolderOf(unit), name)).Where(File.Exists).ToList();
        files.ForEach(File.Delete);
        return files.Count > 0;
    }

    private static string FolderOf(string unit) => $"/run/systemd/system/{unit}.d";
}

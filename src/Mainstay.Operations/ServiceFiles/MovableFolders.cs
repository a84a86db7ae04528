namespace Mainstay.Operations.ServiceFiles;

/// <summary>Says by their paths which folders may move into a volume.</summary>
internal static class MovableFolders
{
    // People's files may move as a whole, although many programs share these folders.
    private static readonly string[] s_ofPeople = ["/home", "/srv"];
    private static readonly string[] s_ownPrefixes = ["/var/lib/mainstay", "/mnt/mainstay", "/opt/mainstay"];
    private static readonly string[] s_ofSystem = ["/var/lib/drbd", "/var/lib/apt", "/var/lib/dnf", "/etc/systemd"];

    /// <summary>The mistakes that the paths alone show.</summary>
    public static IEnumerable<Report> OfPaths(IReadOnlyList<string> folders)
    {
        foreach (var folder in folders)
        {
            if (folder == "/" || (ServicePaths.IsNormal(folder) && IsOfSystem(folder)))
            {
                yield return Report.Error(
                    "protect-data-of-system",
                    $"{folder:path} holds files of the system or of Mainstay, which each node needs: name only the service's own folders");
            }
            else if (!ServicePaths.IsNormal(folder) || folder.Any(letter => letter == ',' || char.IsControl(letter)))
            {
                yield return Report.Error(
                    "protect-data-path-invalid", $"--data cannot use '{folder:path}': give an absolute path without '..' or a comma");
            }
            else if (folders.FirstOrDefault(other => other != folder && ServicePaths.IsWithin(folder, other)) is { } outer)
            {
                yield return Report.Error("protect-data-nested", $"{folder:path} lies in {outer:outer}: name only one of them in --data");
            }
        }
    }

    /// <summary>Whether a folder could be named in <c>--data</c>, as far as its path tells.</summary>
    public static bool IsMovable(string folder) => !OfPaths([folder]).Any();

    private static bool IsOfSystem(string folder)
    {
        if (s_ofPeople.Contains(folder) || Path.GetDirectoryName(folder) == "/home") return false;
        var isLog = folder.StartsWith("/var/log/", StringComparison.Ordinal) && !folder.Contains("mainstay", StringComparison.Ordinal)
            && !ServicePaths.IsWithinAny(folder, "/var/log/journal", "/var/log/corosync", "/var/log/pacemaker");
        return (ServicePaths.IsOfHost(folder) && !isLog)
            || ServicePaths.IsSharedFolder(folder)
            || (ServicePaths.IsOfDistribution(folder) && !folder.StartsWith("/usr/share/", StringComparison.Ordinal))
            || ServicePaths.IsWithinAny(folder, s_ofSystem)
            || s_ownPrefixes.Any(prefix => folder.StartsWith(prefix, StringComparison.Ordinal))
            || ServicePaths.HoldsFilesOfHost(folder);
    }
}

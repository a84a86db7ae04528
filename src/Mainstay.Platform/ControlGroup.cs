namespace Mainstay.Platform;

/// <summary>The control group in which systemd keeps the processes of a unit.</summary>
public static class ControlGroup
{
    /// <summary>The places of systemd's hierarchy with version 1 and with version 2 of the kernel's interface.</summary>
    private static readonly string[] s_roots = ["/sys/fs/cgroup/systemd", "/sys/fs/cgroup"];

    /// <summary>Whether a process lives in a group or below it. The result is null if this host does not show that.</summary>
    /// <param name="name">The unit's property <c>ControlGroup</c>. It is empty once systemd has removed the group.</param>
    public static bool? HasProcess(string name)
    {
        if (name.Length == 0) return false;
        if (Array.Find(s_roots, root => File.Exists($"{root}/cgroup.procs")) is not { } hierarchy) return null;
        if (!Directory.Exists(hierarchy + name)) return false;
        try
        {
            return Directory.EnumerateFiles(hierarchy + name, "cgroup.procs", SearchOption.AllDirectories)
                .Any(file => File.ReadLines(file).Any());
        }
        catch (Exception error) when (error is IOException or UnauthorizedAccessException)
        {
            return null;
        }
    }
}

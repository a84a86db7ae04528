using static Mainstay.Agents.Processes.NativeMethods;

namespace Mainstay.Agents.Processes;

/// <summary>Gives agents the limit of open files that this process was started with, and the usual OOM score.</summary>
internal static class ChildDefaults
{
    /// <summary>The kernel's own soft limit, and systemd's for services.</summary>
    public const int UsualFileLimit = 1024;

    private static readonly long Files = DescriptorLimit.Inherited ?? OriginalFileLimit();

    /// <summary>Makes a program inherit the usual values.</summary>
    /// <param name="spawn">Starts the program.</param>
    /// <returns>What <paramref name="spawn"/> returns.</returns>
    public static (int Pid, int Error) With(Func<(int Pid, int Error)> spawn) => ChildLimits.Spawn(Files, spawn, child => child.Pid);

    /// <summary>
    /// The soft limit of open files in the text of a <c>/proc/PID/limits</c>, or null if there is none.
    /// </summary>
    public static long? ReadFileLimit(string limits)
    {
        const string name = "Max open files";
        var line = limits.Split('\n').FirstOrDefault(static l => l.StartsWith(name, StringComparison.Ordinal));
        var soft = line?[name.Length..].Split(' ', StringSplitOptions.RemoveEmptyEntries).FirstOrDefault();
        return long.TryParse(soft, out var value) ? value : null;
    }

    /// <summary>
    /// The limit that this process was started with. Under systemd it is the unit's setting, because systemd's own
    /// limit is unrelated. Otherwise it is the parent's limit. Unlike a native binary, the JIT runtime raises the limit
    /// before any code of the program runs.
    /// </summary>
    private static long OriginalFileLimit()
    {
        var parent = getppid();
        if (parent == 1 && Directory.Exists(Systemd.SystemdManager.RuntimeFolder)) return Systemd.OwnUnit.ReadFileLimit() ?? UsualFileLimit;
        try
        {
            return ReadFileLimit(File.ReadAllText($"/proc/{parent}/limits")) ?? UsualFileLimit;
        }
        catch (Exception e) when (e is IOException or UnauthorizedAccessException)
        {
            return UsualFileLimit;
        }
    }
}

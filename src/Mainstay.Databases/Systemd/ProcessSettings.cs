using System.Runtime.InteropServices;

namespace Mainstay.Databases.Systemd;

/// <summary>Gives a process the limits and priorities of a unit. It gets them before it becomes the server.</summary>
internal static partial class ProcessSettings
{
    private const int OpenFiles = 7;
    private const ulong UsualOpenFiles = 1024;

    /// <summary>The order is that of the kernel's numbers.</summary>
    private static readonly string[] s_limits =
    [
        "LimitCPU", "LimitFSIZE", "LimitDATA", "LimitSTACK", "LimitCORE", "LimitRSS", "LimitNPROC", "LimitNOFILE", "LimitMEMLOCK",
        "LimitAS", "LimitLOCKS", "LimitSIGPENDING", "LimitMSGQUEUE", "LimitNICE", "LimitRTPRIO", "LimitRTTIME",
    ];

    public static IEnumerable<string> Properties =>
    [
        .. s_limits, .. s_limits.Select(limit => $"{limit}Soft"),
        "CPUAffinity", "IOSchedulingClass", "IOSchedulingPriority", "Nice", "OOMScoreAdjust",
    ];

    /// <summary>Returns the settings that the kernel has refused, as it may in a container.</summary>
    public static List<string> Apply(int pid, UnitProperties unit)
    {
        var refused = s_limits.Where((name, kind) => !TrySetLimit(pid, kind, Limit(unit[$"{name}Soft"]), Limit(unit[name]))).ToList();
        if (unit.Number("Nice") is { } nice and not 0 && SetPriority(kind: 0, pid, nice) != 0) refused.Add("Nice");
        if (unit.Number("OOMScoreAdjust") is { } score and not 0 && !TrySetScore(pid, score)) refused.Add("OOMScoreAdjust");
        if (unit["CPUAffinity"] is { Length: > 0 } processors && !Succeeds("taskset", "-c", "-p", processors.Replace(' ', ','), $"{pid}"))
        {
            refused.Add("CPUAffinity");
        }

        // systemd shows the middle of the class 2 for a unit that sets nothing.
        var (kind, level) = (unit.Number("IOSchedulingClass"), unit.Number("IOSchedulingPriority"));
        if (kind > 0 && (kind, level) is not (2, 4) && !Succeeds("ionice", "-c", $"{kind}", "-n", $"{level}", "-p", $"{pid}"))
        {
            refused.Add("IOSchedulingClass");
        }

        return refused;
    }

    private static ulong? Limit(string text) => text == "infinity" ? ulong.MaxValue : ulong.TryParse(text, out var value) ? value : null;

    private static bool TrySetLimit(int pid, int kind, ulong? soft, ulong? hard)
    {
        if (ChangeLimit(pid, kind, wanted: null, out var present) != 0) return false;
        var most = hard ?? present.Hard;

        // The usual soft limit of open files protects programs that use select(2). It is too low for a large server.
        var takesAll = kind == OpenFiles && soft is null or UsualOpenFiles;
        var wanted = new ResourceLimit(takesAll ? most : soft ?? present.Soft, most);
        if (wanted == present || ChangeLimit(pid, kind, [wanted], out _) == 0) return true;
        _ = ChangeLimit(pid, kind, [new ResourceLimit(Math.Min(wanted.Soft, present.Hard), present.Hard)], out _);
        return false;
    }

    private static bool TrySetScore(int pid, int score)
    {
        try
        {
            using var file = File.OpenHandle($"/proc/{pid}/oom_score_adj", FileMode.Open, FileAccess.Write);
            RandomAccess.Write(file, System.Text.Encoding.ASCII.GetBytes($"{score}"), fileOffset: 0);
            return true;
        }
        catch (Exception error) when (error is IOException or UnauthorizedAccessException)
        {
            return false;
        }
    }

    private static bool Succeeds(params string[] command)
    {
        try
        {
            KeeperTool.Run(KeeperTool.Prepare(command));
            return true;
        }
        catch (Exception error) when (KeeperException.IsExpected(error))
        {
            return false;
        }
    }

    [LibraryImport("libc", EntryPoint = "prlimit")]
    private static partial int ChangeLimit(int pid, int kind, ResourceLimit[]? wanted, out ResourceLimit before);

    [LibraryImport("libc", EntryPoint = "setpriority")]
    private static partial int SetPriority(int kind, int pid, int nice);

    [StructLayout(LayoutKind.Sequential)]
    private readonly record struct ResourceLimit(ulong Soft, ulong Hard);
}

using System.Runtime.InteropServices;

namespace Mainstay.Platform;

/// <summary>
/// The soft limit of open files. A native binary keeps the limit that it inherited, which is usually 1,024.
/// </summary>
public static unsafe partial class DescriptorLimit
{
    /// <summary>This is enough for ten thousand actions at a time.</summary>
    private const long Wanted = 65_536;

    private const int OpenFiles = 7;
    private const int ThisProcess = 0;

    /// <summary>The limit before <see cref="Raise"/>; null if that has changed nothing.</summary>
    public static long? Inherited { get; private set; }

    /// <summary>The limit in force.</summary>
    public static long Current => (long)Math.Min(Read().Soft, long.MaxValue);

    /// <summary>Raises the limit to what a daemon needs, as far as the hard limit allows.</summary>
    public static void Raise()
    {
        var before = Current;
        if (before < Wanted) Set(Wanted);
        if (Current > before) Inherited = before;
    }

    /// <summary>Sets the limit of this process or of a child. A child that has ended needs none, so a failure is ignored.</summary>
    internal static void Set(long soft, int process = ThisProcess)
    {
        Limits limits;
        if (Exchange(process, OpenFiles, null, &limits) != 0) return;
        limits = limits with { Soft = Math.Min((ulong)soft, limits.Hard) };
        _ = Exchange(process, OpenFiles, &limits, null);
    }

    private static Limits Read()
    {
        Limits limits;
        return Exchange(ThisProcess, OpenFiles, null, &limits) == 0 ? limits : default;
    }

    [LibraryImport("libc", EntryPoint = "prlimit")]
    private static partial int Exchange(int process, int resource, Limits* wanted, Limits* found);

    [StructLayout(LayoutKind.Sequential)]
    private readonly record struct Limits(ulong Soft, ulong Hard);
}

using System.Runtime.InteropServices;

namespace Mainstay.Platform;

/// <summary>
/// Prevents children from inheriting a daemon's limit of open files and its OOM score. A service with a high limit may
/// close every possible descriptor at each fork. A service with the daemon's score would be the last process that the
/// OOM killer ends.
/// </summary>
/// <remarks>
/// <c>posix_spawn</c> can set neither, so this process takes its children's values for the moment of a spawn. If it has too many
/// open files for that, it lowers the child's limit right after the spawn instead.
/// </remarks>
public static partial class ChildLimits
{
    /// <summary>Descriptors that other threads may need during a spawn.</summary>
    private const int Reserve = 256;

    private const short NotOpen = 0x20;
    private const int WriteOnlyCloseOnExec = 0x80001;
    private const string ScoreFile = "/proc/self/oom_score_adj";

    private static readonly Lock s_gate = new();
    private static byte[]? s_ownScore;
    private static int s_scoreFile = -1;

    /// <summary>Calls the given spawn function with the child's limits in effect.</summary>
    /// <param name="openFiles">The child's soft limit of open files.</param>
    /// <param name="spawn">Starts the program.</param>
    /// <param name="processId">Finds the child's id in the result, or 0 if there is no child.</param>
    public static T Spawn<T>(long openFiles, Func<T> spawn, Func<T, int> processId)
    {
        lock (s_gate)
        {
            var own = DescriptorLimit.Current;
            var lowersOwn = openFiles < own && HasRoomBelow((int)openFiles);
            OpenScore();
            if (lowersOwn) DescriptorLimit.Set(openFiles);
            SetScore("0"u8);
            try
            {
                var child = spawn();
                if (openFiles < own && !lowersOwn && processId(child) is > 0 and var id) DescriptorLimit.Set(openFiles, id);
                return child;
            }
            finally
            {
                SetScore(s_ownScore);
                if (lowersOwn) DescriptorLimit.Set(own);
            }
        }
    }

    /// <summary>Whether the last descriptors below a limit are all free. One call of poll(2) tells that.</summary>
    private static bool HasRoomBelow(int limit)
    {
        if (limit <= Reserve) return false;
        Span<PollEntry> entries = stackalloc PollEntry[Reserve];
        for (var index = 0; index < Reserve; index++) entries[index] = new PollEntry(limit - 1 - index, 0, 0);
        _ = Poll(entries, Reserve, 0);
        foreach (var entry in entries)
        {
            if (entry.Found != NotOpen) return false;
        }

        return true;
    }

    private static void OpenScore()
    {
        try
        {
            s_ownScore ??= File.ReadAllBytes(ScoreFile);
            if (s_scoreFile < 0 && s_ownScore is [(byte)'-', ..]) s_scoreFile = Open(ScoreFile, WriteOnlyCloseOnExec);
        }
        catch (Exception error) when (error is IOException or UnauthorizedAccessException)
        {
            // The host has no /proc, or no descriptor is free. The next spawn tries again.
        }
    }

    private static void SetScore(ReadOnlySpan<byte> score)
    {
        if (s_scoreFile >= 0) _ = WriteAt(s_scoreFile, score, (nuint)score.Length, 0);
    }

    [LibraryImport("libc", EntryPoint = "poll")]
    private static partial int Poll(Span<PollEntry> entries, nuint count, int timeoutMs);

    [LibraryImport("libc", EntryPoint = "open", StringMarshalling = StringMarshalling.Utf8)]
    private static partial int Open(string path, int flags);

    [LibraryImport("libc", EntryPoint = "pwrite")]
    private static partial nint WriteAt(int descriptor, ReadOnlySpan<byte> bytes, nuint count, long offset);

    [StructLayout(LayoutKind.Sequential)]
    private readonly record struct PollEntry(int Descriptor, short Wanted, short Found);
}

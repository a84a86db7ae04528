using System.Runtime.InteropServices;
using System.Text;
using Microsoft.Win32.SafeHandles;

namespace Mainstay.Ring;

/// <summary>
/// Appends lines at the current end of a file. Other processes may write to it too, and <c>logrotate</c> with
/// <c>copytruncate</c> truncates it while it is open. The runtime's streams would write at a remembered position.
/// </summary>
internal sealed partial class AppendedFile : IDisposable
{
    private const int WriteOnly = 1;
    private const int Create = 0x40;
    private const int NoControllingTerminal = 0x100;
    private const int Append = 0x400;
    private const int CloseOnExec = 0x80000;

    // Mode 0666, reduced by the umask.
    private const int NewFileMode = 0x1b6;

    private readonly SafeFileHandle _file;

    /// <summary>Opens or makes the file.</summary>
    /// <exception cref="IOException">It cannot be opened; the message says why.</exception>
    public AppendedFile(string path)
    {
        var descriptor = OpenFile(path, WriteOnly | Create | NoControllingTerminal | Append | CloseOnExec, NewFileMode);
        if (descriptor < 0) throw new IOException(Native.LastErrorText);
        _file = new SafeFileHandle(descriptor, ownsHandle: true);
    }

    /// <summary>Whether a path still leads to this file.</summary>
    /// <exception cref="IOException">The open file cannot be examined.</exception>
    public bool IsAt(string path) => FileStatus.Find(path)?.Identity == FileStatus.Of(_file).Identity;

    /// <summary>Appends a line, in one piece.</summary>
    /// <exception cref="IOException">The line was not written completely. The message gives the reason.</exception>
    public void WriteLine(string line)
    {
        try
        {
            // Linux ignores the offset if the file is open for appending.
            RandomAccess.Write(_file, Encoding.UTF8.GetBytes(line + "\n"), 0);
        }
        catch (Exception problem) when (problem is UnauthorizedAccessException or ArgumentOutOfRangeException)
        {
            // The runtime reports a file size limit (EFBIG) as ArgumentOutOfRangeException.
            throw new IOException(problem.Message, problem);
        }
    }

    public void Dispose() => _file.Dispose();

    [LibraryImport("libc", EntryPoint = "open", SetLastError = true, StringMarshalling = StringMarshalling.Utf8)]
    private static partial int OpenFile(string path, int flags, int mode);
}

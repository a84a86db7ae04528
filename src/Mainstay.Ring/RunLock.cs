namespace Mainstay.Ring;

/// <summary>
/// The lock that allows one daemon per run directory. The kernel releases it when the process ends for any reason.
/// </summary>
internal static class RunLock
{
    /// <summary>
    /// Takes the lock. Returns <see langword="null"/> if another process holds it. In that case <paramref
    /// name="holder"/> is a text that names the pid file.
    /// </summary>
    /// <exception cref="IOException">The file cannot be made or written; the message names it.</exception>
    /// <exception cref="UnauthorizedAccessException">Access to the file is denied.</exception>
    public static FileStream? TryTake(string directory, out string holder)
    {
        var path = Path.Combine(directory, "ring.pid");
        holder = string.Empty;
        FileStream file;
        try
        {
            // FileShare.None is an advisory flock of the file.
            file = new FileStream(path, FileMode.OpenOrCreate, FileAccess.ReadWrite, FileShare.None);
        }
        catch (IOException problem) when (problem.HResult == Native.ErrorWouldBlock)
        {
            holder = $" (see {path})";
            return null;
        }

        try
        {
            file.SetLength(0);
            file.Write(System.Text.Encoding.ASCII.GetBytes($"{Environment.ProcessId}\n"));
            file.Flush();
            return file;
        }
        catch
        {
            file.Dispose();
            throw;
        }
    }
}

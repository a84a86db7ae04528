using System.Text;

namespace Mainstay.Volumes.Mounts;

/// <summary>The kernel's NFS server keeps an exported mount busy, although no process uses it.</summary>
internal static class NfsExports
{
    /// <summary>Whether the server runs, and exports something in, at or above a mount point.</summary>
    public static bool Concern(string path) => MountUsers.Read("/proc/fs/nfsd/threads").Trim() is not ("" or "0")
        && MountUsers.Read("/var/lib/nfs/etab").Split('\n', StringSplitOptions.RemoveEmptyEntries)
            .Select(line => KernelMounts.Unescape(line.Split('\t')[0]))
            .Any(export => KernelMounts.IsWithin(export, path) || KernelMounts.IsWithin(path, export));

    /// <summary>Makes the server drop its locks and its cached exports. Recent kernels also close the files of NFSv4 clients.</summary>
    public static void LetGo(string path)
    {
        Tell("/proc/fs/nfsd/unlock_filesystem", path);
        var soon = $"{DateTimeOffset.UtcNow.ToUnixTimeSeconds() + 1}";
        Tell("/proc/net/rpc/nfsd.fh/flush", soon);
        Tell("/proc/net/rpc/nfsd.export/flush", soon);
    }

    /// <summary>Closes all files of all clients. Those of other exports recover, and a failed stop would fence the node.</summary>
    public static void Restart()
    {
        try
        {
            var restart = KeeperTool.Prepare("systemctl", "try-restart", "--no-block", "nfs-server.service");
            KeeperTool.Run(restart, limit: TimeSpan.FromSeconds(3));
        }
        catch (Exception error) when (KeeperException.IsExpected(error))
        {
            // The mount then stays busy, which the caller reports.
        }
    }

    private static void Tell(string file, string line)
    {
        try
        {
            using var control = new FileStream(file, FileMode.Open, FileAccess.Write, FileShare.ReadWrite, bufferSize: 0);
            control.Write(Encoding.UTF8.GetBytes(line + '\n'));
        }
        catch (Exception error) when (error is IOException or UnauthorizedAccessException)
        {
            // The server has stopped meanwhile.
        }
    }
}

using System.Diagnostics;
using System.Globalization;
using Mainstay.Volumes.Core.Hosting;
using Mainstay.Volumes.Hosting;
using Mainstay.Volumes.Mounts;

namespace Mainstay.Volumes.Folders;

/// <summary>Serves the requests and the subcommands about folders.</summary>
internal static class FolderHost
{
    /// <summary>The node agent gives a program ten minutes.</summary>
    private const int SurveySecondsMax = 540;

    public static VolumeHostAnswer Survey(SurveyFolder request)
    {
        var path = request.Folder;
        if (!path.StartsWith('/') || path.Any(char.IsControl)) throw new KeeperException(LocalFolder.Invalid(path));
        var begun = Stopwatch.GetTimestamp();
        var limit = TimeSpan.FromSeconds(Math.Clamp(request.LimitSeconds, 1, SurveySecondsMax));
        var surveyor = new FolderSurveyor(() => Stopwatch.GetElapsedTime(begun) < limit);
        return VolumeHost.Done with { Survey = surveyor.Survey(path, request.WithDigest) };
    }

    public static VolumeHostAnswer LookUp(LookUpOwners request) =>
        VolumeHost.Done with { Accounts = [.. request.Owners.Select(FolderSurveyor.LookUp)] };

    public static VolumeHostAnswer Start(StartCopy request) =>
        VolumeHost.Done with { Copy = new BackgroundCopy(LocalFolder.Of(request.Volume, request.Folder)).Start() };

    public static VolumeHostAnswer Describe(AskCopyState request) =>
        VolumeHost.Done with { Copy = new BackgroundCopy(LocalFolder.Of(request.Volume, request.Folder)).Describe() };

    public static VolumeHostAnswer Retire(RetireFolder request)
    {
        var folder = LocalFolder.Of(request.Volume, request.Folder);
        if (folder.FindBind() is not null) return VolumeHost.Done;
        if (File.Exists(folder.StateFile) && !folder.ReadState().HasMovedIn)
        {
            throw new KeeperException(Message.Of(
                "volume-folder-is-original", $"{folder.Name:path} on this node is the original, and has not moved into the volume yet"));
        }

        folder.RefuseUnfit();
        FolderMessages.RefuseUsers(folder.RealPath);
        return VolumeHost.Done with { RetiredAs = folder.Retire() };
    }

    public static VolumeHostAnswer Release(ReleaseMountPoints request)
    {
        foreach (var path in request.Paths.Where(MountPoint.IsPrepared)) MountPoint.Release(path);
        return VolumeHost.Done;
    }

    /// <summary>
    /// One pass between two plain folders, for benchmarks. It prints the numbers of the pass. It deletes what the source lacks, so the
    /// work folder must be new or its own. The copy is <c>WORK/copy</c>.
    /// </summary>
    public static int CopyTree(string sourcePath, string workPath, bool isLast)
    {
        try
        {
            var from = KernelMounts.RealPath(Path.GetFullPath(sourcePath));
            var work = KernelMounts.RealPath(Path.GetFullPath(workPath));
            var sign = Path.Join(work, "made-by-copy-tree");
            if (KernelMounts.IsWithin(work, from) || KernelMounts.IsWithin(from, work) || (Path.Exists(work) && !File.Exists(sign)))
            {
                throw new IOException($"{work} must be a new folder outside the source, or that of an earlier pass");
            }

            using var source = Inode.OpenFolder(from);
            using var target = Inode.OpenFolder(Path.Join(work, "copy"), _ => Inode.PrivateFolder);
            File.Create(sign).Dispose();
            var begun = Stopwatch.GetTimestamp();
            var copier = new TreeCopier(source, target) { IsLast = isLast, TrustsTimes = BackgroundCopy.HasTrustedTimes(from) };
            copier.Run(from, Path.Join(work, "manifest"));
            var seconds = Stopwatch.GetElapsedTime(begun).TotalSeconds.ToString("F3", CultureInfo.InvariantCulture);
            var peak = File.ReadLines("/proc/self/status").First(line => line.StartsWith("VmHWM:", StringComparison.Ordinal));
            Console.WriteLine($"files={copier.FilesDone} compared={copier.FilesCompared} written={copier.BytesWritten} seconds={seconds}"
                + $" peak_kib={string.Concat(peak.Where(char.IsAsciiDigit))}");
            return 0;
        }
        catch (Exception error) when (KeeperException.IsExpected(error))
        {
            Console.Error.WriteLine(error.Message);
            return 1;
        }
    }
}

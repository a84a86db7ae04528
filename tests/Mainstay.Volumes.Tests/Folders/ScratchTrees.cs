using System.Diagnostics;
using Mainstay.Platform;
using Mainstay.Volumes.Folders;
using Mainstay.Volumes.Mounts;

namespace Mainstay.Volumes.Tests.Folders;

/// <summary>An original and its copy in a temporary folder.</summary>
internal sealed class ScratchTrees : IDisposable
{
    public ScratchTrees() => Shell("mkdir from to");

    public string Root { get; } = KernelMounts.RealPath(Directory.CreateTempSubdirectory("mainstay-trees-").FullName, followsUsers: true);

    public static string Shell(string script, string folder)
    {
        var start = new ProcessStartInfo("sh", ["-e", "-c", script])
        {
            WorkingDirectory = folder,
            UseShellExecute = false,
            RedirectStandardOutput = true,
            RedirectStandardError = true,
        };
        var exit = new ProcessRunner(start, TimeSpan.FromMinutes(2)).Run(CancellationToken.None);
        Assert.True(exit.ExitCode == 0, $"{script}: {exit.Error}");
        return exit.Output.TrimEnd();
    }

    public string Shell(string script) => Shell(script, Root);

    /// <summary>Runs a pass. By default its clock is ahead, so that each file counts as older than the pass.</summary>
    public TreeCopier Pass(bool isLast = false, Action<TreeCopier>? stepped = null, int hoursAhead = 1)
    {
        using var source = Inode.OpenFolder($"{Root}/from");
        using var target = Inode.OpenFolder($"{Root}/to");
        TreeCopier? copier = null;
        var clock = new ShiftedClock(hoursAhead);
        copier = new TreeCopier(source, target) { IsLast = isLast, Clock = clock, Stepped = () => stepped?.Invoke(copier!) };
        copier.Run("/from", $"{Root}/manifest");
        return copier;
    }

    /// <summary>Compares the trees with other programs than the copier.</summary>
    public void AssertEqual()
    {
        const string Listing = """
            find . -printf '%p %y %m %U %G %T@ %l' ! -type d -printf ' %n %s' , -printf '\n' | LC_ALL=C sort | cat -v
            find . -type f -exec cksum {} + | LC_ALL=C sort | cat -v
            """;
        Assert.Equal(Shell($"cd from\n{Listing}"), Shell($"cd to\n{Listing}"));
    }

    public void Dispose() => Shell($"rm -rf '{Root}'", "/");
}

internal sealed class ShiftedClock(int hours) : TimeProvider
{
    public override DateTimeOffset GetUtcNow() => base.GetUtcNow().AddHours(hours);
}

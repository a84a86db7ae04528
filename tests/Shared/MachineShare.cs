using System.Diagnostics;
using Mainstay.Testing;

[assembly: AssemblyFixture(typeof(MachineShare))]

namespace Mainstay.Testing;

/// <summary>
/// <c>dotnet test</c> starts several test projects at once. The lab and the browser tests run clusters with real timers,
/// so each of these two projects waits until it has the machine alone. The other projects share it.
/// </summary>
public sealed class MachineShare : IAsyncLifetime
{
    private const string Flock = "/usr/bin/flock";

    private Process? _lockHolder;

    /// <summary>Whether <c>dotnet test</c> has started this project, rather than a person who runs a few tests.</summary>
    public static bool IsPartOfTestRun => Environment.GetCommandLineArgs().Contains("--dotnet-test-pipe", StringComparer.Ordinal);

    private static bool NeedsMachineAlone =>
        typeof(MachineShare).Assembly.GetName().Name is "Mainstay.Lab.Tests" or "Mainstay.Browser.Tests";

    public async ValueTask InitializeAsync()
    {
        if (!IsPartOfTestRun || !File.Exists(Flock)) return;

        // .NET cannot wait for a file lock. The child holds the lock until its input closes, also if this process dies.
        var folder = Directory.CreateDirectory(Path.Combine(Repository.Root, "artifacts"));
        var file = Path.Combine(folder.FullName, "tests.lock");
        var mode = NeedsMachineAlone ? "--exclusive" : "--shared";
        _lockHolder = Process.Start(new ProcessStartInfo(Flock, [mode, file, "sh", "-c", "echo locked; exec cat"])
        {
            RedirectStandardInput = true,
            RedirectStandardOutput = true,
            UseShellExecute = false,
        })!;
        Assert.Equal("locked", await _lockHolder.StandardOutput.ReadLineAsync());
    }

    public async ValueTask DisposeAsync()
    {
        if (_lockHolder is null) return;
        _lockHolder.StandardInput.Close();
        await _lockHolder.WaitForExitAsync();
        _lockHolder.Dispose();
    }
}

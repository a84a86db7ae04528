using Mainstay.Lab.Tests.Harness;

namespace Mainstay.Lab.Tests.Package;

/// <summary>Hosts with a real systemd on which the Debian package has taken the place of Corosync and Pacemaker.</summary>
internal sealed class PackagedHosts : IDisposable
{
    private static readonly TimeSpan Limit = TimeSpan.FromSeconds(180);

    /// <summary>Brings the hosts up and installs a package.</summary>
    /// <param name="count">How many.</param>
    /// <param name="package">Another one than that under test.</param>
    public PackagedHosts(int count, string? package = null)
        : this(Up(count)) => Install("all", package);

    private PackagedHosts(LabCluster lab) => Lab = lab;

    /// <summary>Hosts that still have Corosync and Pacemaker.</summary>
    public static PackagedHosts BeforeInstallation(int count, params string[] options) => new(Up(count, options));

    /// <summary>The package under test.</summary>
    public static string? Package => Environment.GetEnvironmentVariable("MAINSTAY_PACKAGE");

    /// <summary>The folder of the package under test, where <c>eng/package.sh</c> has put the other kinds.</summary>
    public static string? Folder => Path.GetDirectoryName(Package);

    public LabCluster Lab { get; }

    /// <summary>Skips the test unless a package that matches the pattern lies beside the Debian package.</summary>
    public static void SkipWithout(string pattern) => Assert.SkipUnless(
        Folder is not null && Directory.EnumerateFiles(Folder, pattern).Any(),
        $"no {pattern} lies beside MAINSTAY_PACKAGE (eng/package.sh builds one)");

    /// <summary>Replaces Corosync and Pacemaker with a package, by default the one under test.</summary>
    public void Install(string nodes, string? package = null) => Lab.RunHostStep(nodes, "install-package", package ?? Package!);

    /// <summary>The output of commands that all have to succeed.</summary>
    public string Run(string script, string node = "n1") => Lab.Shell(node, "set -e; " + script).Trim();

    /// <summary>The process of the manager or ring of n1; 0 where none runs.</summary>
    public string ProcessOf(string daemon) => Run($"systemctl show -P MainPID mainstay-{daemon}");

    /// <summary>Waits until a command succeeds.</summary>
    public Task UntilAsync(string script, string node = "n1") => LabCluster.UntilAsync(script, Limit, () =>
    {
        var result = Lab.Try(node, "sh", "-c", script + " || { journalctl -n 25 -o cat; exit 1; }");
        return (result.ExitCode == 0, result.Output + result.Error);
    });

    public void Dispose() => Lab.Dispose();

    private static LabCluster Up(int count, params string[] options)
    {
        LabCluster.SkipWhereImpossible("systemctl", "dpkg", "nginx");
        Assert.SkipWhen(Package is null, "MAINSTAY_PACKAGE does not name a package (eng/package.sh builds one)");
        var lab = LabCluster.Up("package", count, ["--init", "systemd", .. options]);
        lab.RunHostStep("all", "prepare");
        return lab;
    }
}

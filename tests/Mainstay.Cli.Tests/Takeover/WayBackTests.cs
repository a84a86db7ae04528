using System.Diagnostics;
using Mainstay.Operations.Takeover;
using Mainstay.Platform;

namespace Mainstay.Cli.Tests.Takeover;

/// <summary>Functions of the shell play the package managers of a host that has corosync and pacemaker.</summary>
public sealed class WayBackTests : IDisposable
{
    private const string Host = """
        timeout() { shift; "$@"; }
        has() { case " $1 " in *" $2 "*) ;; *) return 1;; esac; }
        dpkg-query() { has 'corosync pacemaker' "$3" && printf installed; }
        apt-cache() {
            echo " $2 | 9.0 | file:/sources stable/main Sources"
            ! has "$LISTED" "$2" || echo " $2 | 1.0 | file:/packages stable/main amd64 Packages"
        }
        apt-get() { $ANSWERS && for name in $LISTED; do has "$*" "$name=1.0" && echo "$name" >"$name.deb"; done; }
        dpkg-deb() { cat "$2"; }
        rpm() { if [ "$1" = --quiet ]; then has 'corosync pacemaker' "$3"; else return 1; fi; }
        dnf() { $ANSWERS && printf '%s\n' $LISTED; }
        zypper() { $ANSWERS && for name in $LISTED; do echo "$name" >"$scratch/$name.rpm"; done; }
        find() { cat "$1"/*.rpm; }
        command() { [ "$2" = "$TOOL" ]; }
        """;

    private readonly DirectoryInfo _scratch = Directory.CreateTempSubdirectory("way-back-");

    public void Dispose() => _scratch.Delete(recursive: true);

    [Theory]
    [InlineData("apt", "corosync pacemaker", true, "")]
    [InlineData("apt", "corosync", true, "pacemaker")]
    [InlineData("apt", "", true, "corosync pacemaker")]
    [InlineData("apt", "corosync pacemaker", false, "corosync pacemaker")]
    [InlineData("dnf", "corosync pacemaker", true, "")]
    [InlineData("dnf", "corosync pacemaker-cli", true, "pacemaker")]
    [InlineData("dnf", "corosync pacemaker", false, "corosync pacemaker")]
    [InlineData("zypper", "corosync pacemaker", true, "")]
    [InlineData("zypper", "corosync", true, "pacemaker")]
    [InlineData("zypper", "corosync pacemaker", false, "corosync pacemaker")]
    public void A_node_names_the_packages_that_it_cannot_get(string tool, string listed, bool answers, string missing)
    {
        var script = tool == "apt" ? DebianPackages.ListUnoffered : RpmPackages.ListUnoffered;
        var start = new ProcessStartInfo("bash", ["-ec", $"{Host}\n{script}"])
        {
            UseShellExecute = false,
            RedirectStandardOutput = true,
            RedirectStandardError = true,
        };
        start.Environment["scratch"] = _scratch.FullName;
        start.Environment["TOOL"] = tool;
        start.Environment["LISTED"] = listed;
        start.Environment["ANSWERS"] = answers ? "true" : "false";

        var exit = new ProcessRunner(start, TimeSpan.FromMinutes(5)).Run(TestContext.Current.CancellationToken);

        Assert.True(exit.ExitCode == 0, exit.Error);
        Assert.Equal(missing, exit.Output.Trim().Replace('\n', ' '));
    }

    [Theory]
    [InlineData(ClusterStack.Mainstay, "corosync", "offered corosync, so a takeover that fails")]
    [InlineData(ClusterStack.Pacemaker, "mainstay", "name that file with --package")]
    public void A_missing_package_is_a_note_and_no_obstacle(ClusterStack target, string package, string text)
    {
        var finding = Assert.Single(WayBack.Check(target, () => [package]));

        Assert.Equal(TakeoverSeverity.Note, finding.Severity);
        Assert.Contains(text, finding.Message.Text);
        Assert.Empty(WayBack.Check(target, () => []));
    }

    [Fact]
    public void A_question_that_fails_is_no_obstacle_either()
    {
        var failure = NodeShell.Noise("n1", "hello");

        var finding = Assert.Single(WayBack.Check(ClusterStack.Mainstay, () => throw failure));

        Assert.Equal((TakeoverSeverity.Note, "takeover-way-back-unknown"), (finding.Severity, finding.Message.Code));
    }
}

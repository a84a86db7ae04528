using System.Diagnostics;
using Mainstay.Databases.Systemd;

namespace Mainstay.Databases.Tests;

/// <summary>What a server takes over from its systemd unit, and which commands the unit's hook answers.</summary>
public sealed class UnitTextTests
{
    [Fact]
    public void A_list_loses_its_quoting() =>
        Assert.Equal(["A=b", "C=d \"e\" $f", "G=h i", "J=k\nl"], UnitText.Words("""A=b "C=d \"e\" \$f" G=h\x20i "J=k\nl" """));

    [Fact]
    public void An_environment_file_has_comments_quotes_and_continued_lines()
    {
        const string Text = "# A=1\n; B=2\n C = it's \nD=\"x \\\"y\\\"\nE=z\"\nF='a\\b'\nG=one\\\ntwo\nH=\n";

        Assert.Equal([("C", "it's"), ("D", "x \"y\"\nE=z"), ("F", @"a\b"), ("G", "onetwo"), ("H", "")], UnitText.Variables(Text));
    }

    [Fact]
    public void Debians_file_has_the_form_of_postgresql_conf() =>
        Assert.Equal([("A", "b"), ("C", "it's #1")], UnitText.DebianVariables("#  X = y\nA = b # why\nC='it''s #1'\n"));

    [Fact]
    public void A_variable_reaches_the_server_as_text()
    {
        const string Value = "it's $(false) `false`\n\\";
        var script = ServerLaunch.Script([new("SITE", Value)], mask: "0027");
        var start = new ProcessStartInfo("sh", ["-s", "--", "sh", "-c", """umask; printf %s "$SITE" """])
        {
            UseShellExecute = false,
            RedirectStandardInput = true,
            RedirectStandardOutput = true,
        };

        Assert.Equal($"0027\n{Value}", KeeperTool.Run(start, script));
    }

    [Fact]
    public void A_scope_gets_only_the_controls_that_are_set_and_known()
    {
        var unit = UnitProperties.Parse(
            "MemoryMax=1024\nMemoryHigh=infinity\nMemoryLow=0\nMemorySwapMax=0\nCPUWeight=[not set]\nCPUQuotaPerSecUSec=2s 500ms\n");

        Assert.Equal(
            ["Before=mainstay-manager.service", "TasksMax=infinity", "CPUQuota=250%", "MemoryMax=1024", "MemorySwapMax=0"],
            ServerScope.Settings(unit, UnitProperties.None));
        Assert.Contains("OOMPolicy=continue", ServerScope.Settings(unit, UnitProperties.Parse("OOMPolicy=stop")));
    }

    [Theory]
    [InlineData("/etc/systemd/system/postgresql@15-main.service.d/site.conf", true)]
    [InlineData("/etc/systemd/system/postgresql@.service.d/site.conf", true)]
    [InlineData("/etc/systemd/system/postgresql@15-main.service.d/mainstay-database.conf", false)]
    [InlineData("/etc/systemd/system/service.d/site.conf", false)]
    [InlineData("/run/systemd/system/postgresql@15-main.service.d/site.conf", false)]
    public void A_standby_gets_only_the_administrators_files_for_the_unit(string path, bool isCopied) =>
        Assert.Equal(isCopied, UnitFiles.IsOwnDropIn(path, "postgresql@15-main.service"));

    [Theory]
    [InlineData("systemctl restart mysql", true)]
    [InlineData("/bin/systemctl --quiet try-restart mariadb.service", true)]
    [InlineData("systemctl stop maria*", true)]
    [InlineData("systemctl status mariadb", false)]
    [InlineData("systemctl stop nginx", false)]
    [InlineData("echo stop mariadb", false)]
    public void The_hook_answers_only_commands_for_its_unit(string command, bool isAnswered) =>
        Assert.Equal(isAnswered, UnitHook.Asks(command.Split(' '), ["stop", "restart"], ["mariadb.service", "mysql.service"]));
}

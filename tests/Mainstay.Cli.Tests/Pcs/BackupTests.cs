using Mainstay.Cli.Tools;

namespace Mainstay.Cli.Tests.Pcs;

public sealed class BackupTests : IDisposable
{
    private readonly ScratchFolder _host = new();

    public void Dispose() => _host.Dispose();

    [Fact]
    public void A_backup_names_the_secrets_that_it_lacks()
    {
        var warning = Assert.Single(BackUp(password: "lrm://"));

        Assert.Equal("backup-lacks-secrets", warning.Code);
        Assert.Equal("'ipmi passwd'", warning.Message.ValueOf("secrets"));
    }

    [Fact]
    public void A_backup_without_secrets_is_silent() => Assert.Empty(BackUp(password: "plain"));

    private List<Report> BackUp(string password)
    {
        var cib = $"""
            <cib validate-with="pacemaker-3.9" epoch="1" num_updates="0" admin_epoch="0"><configuration>
              <crm_config/><nodes/>
              <resources><primitive id="ipmi" class="stonith" type="fence_ipmilan">
                <instance_attributes id="set"><nvpair id="pair" name="passwd" value="{password}"/></instance_attributes>
              </primitive></resources>
              <constraints/>
            </configuration><status/></cib>
            """;
        _host.Write("state/cib/cib.xml", System.Text.Encoding.UTF8.GetBytes(cib));
        var environment = new Dictionary<string, string>
        {
            ["MAINSTAY_COROSYNC_CONF"] = _host.Write("etc/corosync/corosync.conf", "totem {\n}\n"u8.ToArray()),
            ["MAINSTAY_STATE_DIR"] = Path.Combine(_host.Path, "state"),
            ["MAINSTAY_RUN_DIR"] = Path.Combine(_host.Path, "run"),
        };
        var reports = new List<Report>();
        var context = new ToolContext(
            "pcs", TextWriter.Null, TextWriter.Null, TextReader.Null, environment.GetValueOrDefault, TerminalFacts.Plain)
        {
            ReportSink = reports,
        };
        var archive = Path.Combine(_host.Path, "backup.tar.bz2");

        Assert.Equal(0, ToolRegistry.Run(context, ["config", "backup", archive]));
        Assert.True(File.Exists(archive));
        return reports;
    }
}

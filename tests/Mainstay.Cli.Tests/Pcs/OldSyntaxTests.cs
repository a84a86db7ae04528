using Mainstay.Cli.Commands.Pcs;
using Mainstay.Cli.Commands.Pcs.OldForms;

namespace Mainstay.Cli.Tests.Pcs;

/// <summary>
/// The rewriting of old command lines. What the lines do to a configuration is in Transcripts/old-syntax.txt.
/// </summary>
public sealed class OldSyntaxTests
{
    [Theory]
    [InlineData(
        "resource create r a --clone interleave=true op monitor interval=5",
        "resource create r a op monitor interval=5 clone interleave=true")]
    [InlineData("resource create --clone r a ip=1", "resource create r a ip=1 clone")]
    [InlineData(
        "resource create r a meta priority=1 --clone meta clone-max=2",
        "resource create r a meta priority=1 clone clone-max=2")]
    [InlineData("resource create r a --master disk=x", "resource create r a disk=x promotable r-master")]
    [InlineData("resource create r a meta master-max=2 op start timeout=9 --master notify=true",
        "resource create r a op start timeout=9 promotable r-master notify=true promoted-max=2")]
    [InlineData(
        "resource create r a master meta master-node-max=1",
        "resource create r a promotable r-master promoted-node-max=1")]
    [InlineData(
        "resource create r a role=Master op monitor role=master",
        "resource create r a role=Master op monitor role=Promoted")]
    [InlineData("resource master ms r master-max=1", "resource promotable r ms meta promoted-max=1")]
    [InlineData("resource master r", "resource promotable r r-master")]
    [InlineData(
        "resource move r n lifetime=PT1H --master",
        "resource move-with-constraint r n lifetime=PT1H --promoted")]
    [InlineData("resource move r --autodelete", "resource move r")]
    [InlineData("resource failcount reset r n", "resource cleanup r node=n")]
    [InlineData(
        "resource failcount show r n monitor 10s",
        "resource failcount show r node=n operation=monitor interval=10s")]
    [InlineData("resource refresh r --node n --full", "resource refresh r node=n --strict")]
    [InlineData("stonith cleanup --node n", "stonith cleanup node=n")]
    [InlineData(
        "stonith create f fence_x params ip=1 password=hunter2",
        "stonith create f fence_x ip=1 'password=******'")]
    [InlineData("stonith sbd enable --watchdog=/dev/a@n1 --watchdog=/dev/b --device=/dev/c",
        "stonith sbd enable watchdog=/dev/a@n1 watchdog=/dev/b device=/dev/c")]
    [InlineData("stonith sbd device setup --device /dev/c", "stonith sbd device setup device=/dev/c")]
    [InlineData(
        "constraint colocation add a with master -INFINITY",
        "constraint colocation add a with master score=-INFINITY")]
    [InlineData(
        "constraint colocation add slave a with master b 5",
        "constraint colocation add Unpromoted a with Promoted b score=5")]
    [InlineData("cluster auth a b:2225 -u hacluster -p hunter2", "host auth a b addr=b:2225 -u hacluster")]
    [InlineData("cluster setup --start --name c a b", "cluster setup c a b --start")]
    [InlineData("cluster setup --name c a b --transport udpu --token 5000 --wait_for_all=1",
        "cluster setup c a b transport udpu totem token=5000 quorum wait_for_all=1")]
    [InlineData("cluster setup --name c a,a2 b,b2 --transport udpu --rrpmode passive",
        "cluster setup c a addr=a addr=a2 b addr=b addr=b2 transport knet link_mode=passive")]
    [InlineData("cluster setup --name c a --transport udp --addr0 192.0.2.0 --mcast0 239.255.1.1 --local",
        "cluster setup c a transport udp link bindnetaddr=192.0.2.0 mcastaddr=239.255.1.1 --corosync_conf=/etc/corosync/corosync.conf")]
    [InlineData(
        "cluster node add c,c2 --watchdog /dev/w --start",
        "cluster node add c addr=c addr=c2 watchdog=/dev/w --start")]
    [InlineData("cluster unstandby --all", "node unstandby --all")]
    [InlineData("cluster quorum unblock", "quorum unblock")]
    [InlineData("cluster pcsd-status a", "status pcsd a")]
    [InlineData("cluster certkey a b", "pcsd certkey a b")]
    [InlineData("cluster remote-node add g vm", "cluster node add-guest g vm")]
    [InlineData("cluster remote-node remove g", "cluster node delete-guest g")]
    [InlineData("cluster uidgid rm uid=a", "cluster uidgid delete uid=a")]
    [InlineData("cluster verify -V cib.xml", "-f cib.xml cluster verify --full")]
    [InlineData("pcsd clear-auth --local", "host deauth")]
    [InlineData("pcsd clear-auth --remote", "pcsd deauth")]
    public void An_old_line_becomes_a_command_of_today(string old, string today)
    {
        var line = PcsOptions.Parse(old.Split(' '));

        Assert.Equal("pcs " + today, OldSyntax.NoticeOf(line, "pcs", readCib: null)?.Message.ValueOf("command"));
        var command = PcsCommandTable.Find(PcsCommandTable.Group(line.Words[0])!, line.Words);
        Assert.NotNull(command);
        line.CheckAgainst(command.Options.Select(option => option.Name));
        Assert.False(PcsOptions.Parse(today.Split(' ')).IsRewritten);
    }

    [Theory]
    [InlineData("resource create master a role=Master")]
    [InlineData("resource create r params")]
    [InlineData("resource create r a clone master")]
    [InlineData("resource create r a --group master")]
    [InlineData("resource move r n")]
    [InlineData("constraint location list prefers n")]
    [InlineData("constraint order show then rm")]
    [InlineData("constraint order a then symmetrical")]
    [InlineData("constraint colocation add master with slave")]
    [InlineData("constraint ticket add t master loss-policy=stop")]
    [InlineData("stonith level add 1 regexp%n{1,2} f")]
    [InlineData("cluster auth -u hacluster")]
    public void A_line_of_today_stays_although_its_names_look_like_old_keywords(string today)
    {
        Assert.Null(OldSyntax.NoticeOf(PcsOptions.Parse(today.Split(' ')), "pcs", readCib: null));
    }

    [Fact]
    public void A_step_of_the_api_is_translated_with_its_options()
    {
        var options = new Dictionary<string, string>(StringComparer.Ordinal) { ["node"] = "n1", ["force"] = "" };

        var today = OldSyntax.Translate(["property", "set", "rack=1"], options);

        Assert.NotNull(today);
        Assert.Equal(["node", "attribute", "n1", "rack=1"], today.Words);
        Assert.Equal(["force"], today.Options.Keys);
        Assert.Null(OldSyntax.Translate(today.Words, today.Options));
    }

    [Fact]
    public void An_old_option_that_has_no_meaning_today_is_refused()
    {
        using var console = new PcsConsole();
        var file = Path.Combine(console.Folder, "corosync.conf");

        Assert.Equal(
            1, console.RunWithoutCib($"cluster setup --name c 192.0.2.1 --mcast1 239.255.2.1 --corosync_conf {file}"));

        Assert.Contains("--mcast1 is not supported", console.Error, StringComparison.Ordinal);
        Assert.False(File.Exists(file));
    }
}

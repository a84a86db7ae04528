using System.Text;
using Mainstay.Cib.Secrets;
using Mainstay.Cli.Commands.Crm;
using Mainstay.Cli.Commands.Crm.Interactive;
using Mainstay.Cli.Commands.Crm.Levels;
using Mainstay.Operations.Local;

namespace Mainstay.Cli.Tests.Crm;

/// <summary>Help, completion, the line editor, and the levels beside <c>configure</c> that need no cluster.</summary>
public sealed class CrmShellTests : IDisposable
{
    private readonly CrmConsole _crm = new();

    public CrmShellTests() => _crm.Do("crm configure", "primitive vip IPaddr2 ip=192.0.2.1\nprimitive site Dummy\ngroup web vip site");

    public void Dispose() => _crm.Dispose();

    [Theory]
    [InlineData("meta", "target-role", "Stoped")]
    [InlineData("param", "statee", "1")]
    public void A_slip_in_a_single_value_is_written_with_a_warning_of_crm(string kind, string name, string value)
    {
        _crm.Do($"crm resource {kind} site set {name} {value}");

        Assert.Matches($"^WARNING: .*{name}", _crm.Error);
        Assert.Contains($"{name}={value}", _crm.Do("crm configure show"));
    }

    [Fact]
    public void Every_word_has_help()
    {
        var paths = Paths(RootLevel.Entry, "").ToList();
        Assert.True(paths.Count > 200, $"{paths.Count}");
        Assert.All(paths, path => Assert.Contains($"\nUsage: crm{path}", _crm.Do("crm help" + path)));
        Assert.Equal(_crm.Do("crm help cluster init"), _crm.Do("crm cluster init --help"));

        static IEnumerable<string> Paths(CrmCommand level, string path) =>
            (level.Commands?.Value ?? []).SelectMany(command => Paths(command, $"{path} {command.Name}")).Append(path);
    }

    [Theory]
    [InlineData("", "configure", "primitive")]
    [InlineData("-F conf", "primitive", "cluster")]
    [InlineData("help resource", "cleanup", "vip")]
    [InlineData("resource stop", "web", "n1")]
    [InlineData("resource param vip", "set", "site")]
    [InlineData("node standby", "n2", "vip")]
    [InlineData("configure modgroup", "web", "vip")]
    [InlineData("configure primitive x", "ocf:heartbeat:IPaddr2", "params")]
    [InlineData("configure primitive x IPaddr2", "cidr_netmask=", "state=")]
    [InlineData("configure primitive x IPaddr2 meta", "target-role=", "ip=")]
    [InlineData("configure primitive x IPaddr2 op", "monitor", "meta-data")]
    [InlineData("configure property", "no-quorum-policy=", "vip")]
    [InlineData("cluster init", "--qnetd-hostname", "--clusters")]
    public void Completion_offers_what_fits_the_place(string words, string offered, string other)
    {
        var all = _crm.Do("mainstay completion words crm " + words).Split('\n');
        Assert.Contains(offered, all);
        Assert.DoesNotContain(other, all);
    }

    [Theory]
    [InlineData("re\t", "resource ", "")]
    [InlineData("s\t", "st", "")]
    [InlineData("st\t", "st", "start stop")]
    [InlineData("one two\u0017x\u0001y", "yone x", "")]
    [InlineData("ab\u0002\bc\u000b", "c", "")]
    [InlineData("new\u0010\u0010\u000e", "second", "")]
    [InlineData("new\u0010\u000e", "new", "")]
    [InlineData("irs\u0012", "first", "")]
    public void The_line_follows_the_keys(string keys, string line, string listed)
    {
        var editor = new LineEditor(["first", "second"], _ => ["resource", "start", "stop"]);
        var offered = keys.Select(key => editor.Press(key switch
        {
            '\t' => new(key, ConsoleKey.Tab, false, false, false),
            '\b' => new(key, ConsoleKey.Backspace, false, false, false),
            < ' ' => new(key, ConsoleKey.A + key - 1, false, false, control: true),
            _ => new(key, ConsoleKey.None, false, false, false),
        })).ToList()[^1];
        Assert.Equal((line, listed), (editor.Text, string.Join(' ', offered)));
    }

    [Fact]
    public void A_script_takes_values_as_text_and_verify_changes_nothing()
    {
        Assert.Equal(1, _crm.Run("crm script run virtual-ip id=more"));
        Assert.Contains("Missing required parameter: ip", _crm.Error);
        _crm.Do("crm script verify virtual-ip id=more ip=192.0.2.2");
        Assert.DoesNotContain("more", _crm.Resources);
        _crm.Do("crm script run virtual-ip id=more 'ip=192.0.2.2 meta \"x\"'");
        Assert.Contains("params ip=\"192.0.2.2 meta \\\"x\\\"\" \\\n", _crm.Do("crm configure show more"));
    }

    [Fact]
    public void Pretended_events_change_the_plan_and_not_the_cluster()
    {
        var before = File.ReadAllText(_crm.PathOf("cib.xml"));
        Assert.Matches(@"Start +vip +\( *n2 \)", _crm.Do("crm cibstatus", "quorum true\nnode n2 online\nrun"));
        Assert.Contains("uname=\"n2\"", _crm.Do("crm cibstatus", "node n2 online\nshow"));
        Assert.Equal(before, File.ReadAllText(_crm.PathOf("cib.xml")));
    }

    [Fact]
    public void Standby_ends_whatever_its_lifetime()
    {
        _crm.Do("crm node", "standby n1\nstandby n2 reboot\nonline n1 n2");
        Assert.DoesNotContain("name=\"standby\"", File.ReadAllText(_crm.PathOf("cib.xml")));
    }

    [Fact]
    public void Secrets_leave_configurations_by_name_and_logs_by_value()
    {
        var mask = new SecretMask();
        var cib = mask.Apply(System.Xml.Linq.XDocument.Parse(
            """<cib><nvpair name="Passwd" value="a&lt;b&quot;c"/><nvpair name="bypass" value="true"/><lrm_rsc_op op-digest="12ab"/></cib>"""));
        Assert.DoesNotMatch("a&lt;b|12ab", cib.ToString());
        Assert.Equal("true ****** ****** https://joe:******@host/", mask.Apply("true a<b\"c a&lt;b&quot;c https://joe:word@host/"));
    }

    [Theory]
    [InlineData("../outside")]
    [InlineData("/outside")]
    public void An_archive_cannot_name_a_place_outside_itself(string name)
    {
        var file = _crm.Write("r.tar.gz", ReportArchive.Pack([new(name, Encoding.UTF8.GetBytes("x"))], isBzip2: false));
        Assert.Equal(1, _crm.Run($"crm -H {file} history info"));
        Assert.Contains("is not an archive", _crm.Error);
    }
}

using Mainstay.Cli.Tests.Crm;
using Mainstay.CommandLine;

namespace Mainstay.Cli.Tests.Input;

public sealed class PastedCharacterTests : IDisposable
{
    private readonly CrmConsole _console = new();

    public void Dispose() => _console.Dispose();

    [Theory]
    [InlineData("ip=”192.0.2.10”", "the value of 'ip' has a curly quote (U+201D): type \" in its place")]
    [InlineData("ip=192.0.2.11\u3000cidr_netmask=24", "'ip' has a full-width space (U+3000): type a plain space")]
    [InlineData("pcmk_host_list=node1，node2", "'pcmk_host_list' has a full-width comma (U+FF0C): type ,")]
    [InlineData("pcmk_host_map=n1：1", "(U+FF1A): type :")]
    [InlineData("ip＝192.0.2.10", "begins with 'ip' has a full-width equals sign (U+FF1D): type =")]
    [InlineData("ip=192。0。2。10", "(U+3002): type .")]
    [InlineData("port=８0", "(U+FF18): type 8")]
    [InlineData("score=–100", "an en-dash (U+2013): type -")]
    [InlineData("web\u00a0db", "word 1 has a no-break space (U+00A0)")]
    [InlineData("web\u200b", "a zero-width space (U+200B): delete it")]
    [InlineData("i\u200bp=192.0.2.10", "U+200B")]
    [InlineData("directory=“/数据”", "U+201C")]
    [InlineData("directory=/数据\u3000fstype=xfs", "U+3000")]
    [InlineData("directory=/数据\u200b", "U+200B")]
    [InlineData("directories=/数据，/备份", "U+FF0C")]
    [InlineData("description=“Web", "U+201C")]
    public void A_pasted_character_is_named_once(string word, string expected) =>
        Assert.Contains(expected, Assert.Single(PastedCharacters.Find([word])).Text);

    [Theory]
    [InlineData("description=主数据库，请勿停止（“生产”环境）。")]
    [InlineData("description=“生产”\u3000数据库——主")]
    [InlineData("description=O’Hare – the “new” site")]
    [InlineData("directory=/数据/报表（２０２６）")]
    [InlineData("subject=集群告警：节点失联，请处理")]
    [InlineData("state=/run/Grüße")]
    [InlineData("——说明")]
    public void Descriptions_and_other_scripts_keep_their_punctuation(string word)
    {
        Assert.Empty(PastedCharacters.Find([word]));
        Assert.Null(PastedCharacters.RefuseDash(word));
    }

    [Fact]
    public void A_warning_does_not_repeat_the_value() =>
        Assert.All(PastedCharacters.Find(["password=“swordfish”", "sword，fish"]), warning =>
            Assert.DoesNotContain("fish", warning.Text));

    [Theory]
    [InlineData("pcs node standby –all", "'–all' begins with an en-dash (U+2013): type --all")]
    [InlineData("pcs resource create a Dummy —group g", "type --group")]
    [InlineData("pcs node standby －－all", "type --all")]
    [InlineData("crm node standby -–all", "type --all")]
    [InlineData("crm configure location l a rule –inf: defined x", "type -inf:")]
    [InlineData("crm_mon –1", "type -1")]
    [InlineData("cibadmin –Q", "type -Q")]
    [InlineData("crm_attribute –name=a", "'–name' begins")]
    [InlineData("corosync-cfgtool –s", "type -s")]
    [InlineData("mainstay explain –file x", "type --file")]
    public void Every_tool_refuses_an_option_with_a_wrong_dash(string line, string expected)
    {
        var before = _console.Configuration.ToString();
        Assert.NotEqual(0, _console.Run(line));
        Assert.Contains(expected, _console.Error);
        Assert.Equal(before, _console.Configuration.ToString());
    }

    [Theory]
    [InlineData("-n a -v –5")]
    [InlineData("-p fake --parameter-value –100")]
    [InlineData("node attribute n1 set a —none")]
    [InlineData("-- a –5")]
    public void A_value_that_begins_with_a_wrong_dash_gets_a_warning(string line) =>
        Assert.Contains("-dash (U+201", Assert.Single(PastedCharacters.Find(line.Split(' '))).Text);

    [Theory]
    [InlineData("node attribute n1 set a \"—none\"")]
    [InlineData("configure location l a rule 5: site eq —none")]
    public void Crm_takes_a_value_that_begins_with_a_wrong_dash(string line)
    {
        _console.Do("crm configure primitive a Dummy");
        _console.Do("crm", line);
        Assert.Contains("an em-dash", _console.Error);
        Assert.Contains("\"—none\"", _console.Configuration.ToString());
    }

    [Fact]
    public void The_value_of_an_option_may_begin_with_any_dash()
    {
        _console.Do("crm_attribute --name note --update –all");
        Assert.Equal("–all\n", _console.Do("crm_attribute --name note --query --quiet"));
    }

    [Theory]
    [InlineData("crm configure")]
    [InlineData("crm configure load update -")]
    public void A_script_names_the_line(string command)
    {
        _console.Do(command, "primitive a Dummy\nprimitive b Dummy params state=“/run/b”\n");
        Assert.Contains("line 2: the value of 'state' has a curly quote", _console.Error);
    }

    [Fact]
    public void Cibadmin_checks_the_values_in_its_input()
    {
        _console.Do(
            "cibadmin --create --scope crm_config --xml-pipe",
            """<cluster_property_set id="s"><nvpair id="p" name="hosts" value="a，b"/></cluster_property_set>""");
        Assert.Contains("the value of 'hosts' has a full-width comma", _console.Error);
    }
}

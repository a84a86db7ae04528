using System.Text;

namespace Mainstay.Cli.Tests.Api;

public sealed class ApplyTests : IDisposable
{
    private const string Definitions = "# the address\nprimitive vip IPaddr2 \\\n\tparams ip=192.0.2.7\ncolocation beside inf: vip g\n";
    private readonly ApiConsole _api = new();

    public void Dispose() => _api.Dispose();

    [Theory]
    [InlineData("utf-8", "\n")]
    [InlineData("utf-8", "\r\n")]
    [InlineData("utf-16", "\r\n")]
    public void A_file_is_shown_then_applied_and_the_second_run_changes_nothing(string encoding, string lineEnd)
    {
        var (saved, before) = (Encoding.GetEncoding(encoding), _api.Version);
        var file = _api.Write([.. saved.GetPreamble(), .. saved.GetBytes(Definitions.ReplaceLineEndings(lineEnd))]);
        Assert.Equal(2, _api.Run(["apply", file, "--dry-run"]));
        Assert.Matches(@"\+primitive vip IPaddr2(.|\n)*start +vip n2\n", _api.Output);
        Assert.Equal(before, _api.Version);

        _api.Do("apply", file);
        var after = _api.Version;
        Assert.Equal("g", _api.ById("beside").Attribute("with-rsc")!.Value);
        Assert.Equal("No change\n", _api.Do("apply", file));
        Assert.Equal("No change\n", _api.Do("apply", file, "--dry-run"));
        Assert.Equal(after, _api.Version);
    }

    [Fact]
    public void A_file_may_be_xml()
    {
        _api.Do("apply", "--force", _api.Write(Encoding.UTF8.GetBytes(File.ReadAllText(_api.CibPath).Replace("node=\"n2\"", "node=\"n3\""))));
        Assert.Equal("n3", _api.ById("home").Attribute("node")!.Value);
    }

    [Theory]
    [InlineData(Definitions + "order late Mandatroy: g vip\n", "line 5: .*Mandatory")]
    [InlineData(Definitions + "order late Mandatory: g nothing\n", "nothing")]
    [InlineData("# nothing\n", "has no definitions")]
    [InlineData("cluster c n1\ncluster d n1\n", "line 2: a file may describe only one cluster")]
    [InlineData("<constraints>", "line 1")]
    public void A_file_with_a_mistake_changes_nothing(string text, string message)
    {
        var before = _api.Text;
        Assert.Equal(1, _api.Run(["apply", _api.Write(Encoding.UTF8.GetBytes(text))]));
        Assert.Matches(message, _api.Error);
        Assert.Equal(before, _api.Text);
    }

    [Fact]
    public void A_file_for_another_cluster_is_refused()
    {
        File.WriteAllText(Path.Combine(Path.GetDirectoryName(_api.CibPath)!, "corosync.conf"), "totem {\ncluster_name: c\n}\nnodelist {\nnode {\nname: n1\nring0_addr: 192.0.2.1\nnodeid: 1\n}\n}\n");
        Assert.Equal(1, _api.Run(["apply", _api.Write(Encoding.UTF8.GetBytes("cluster other n1\n" + Definitions))]));
        Assert.Contains("is in the cluster 'c'", _api.Error);
        _api.Do("apply", _api.Write(Encoding.UTF8.GetBytes("# ours\ncluster c \\\n  n1 addr=192.0.2.1\n" + Definitions)));
        Assert.Contains("primitive vip", _api.Text);
    }
}

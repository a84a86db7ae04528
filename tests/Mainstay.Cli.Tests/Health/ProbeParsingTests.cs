using Mainstay.Operations.Health.Readiness;
using Mainstay.Operations.Health.Readiness.Probes;

namespace Mainstay.Cli.Tests.Health;

/// <summary>What the readiness checks read from a host. lab/predictions.py tests them on real hosts.</summary>
public sealed class ProbeParsingTests
{
    private const string Input = "chain input {\ntype filter hook input priority 0; policy ";

    [Fact]
    public void Only_the_unconditional_imports_of_a_script_count()
    {
        const string Code = "import os.path, yaml as y\nfrom flask.json import dumps\nfrom . import own\ntry:\n    import ujson\n";

        Assert.Equal(["os", "yaml", "flask"], PythonProbe.ImportsOf(Code));
    }

    [Theory]
    [InlineData(Input + "accept;\ntcp dport 80 drop", true)]
    [InlineData(Input + "accept;\ntcp dport { 22, 70-90 } counter reject", true)]
    [InlineData(Input + "accept;\nudp dport 80 drop", false)]
    [InlineData(Input + "accept;\nip saddr 192.0.2.1 tcp dport 80 drop", false)]
    [InlineData(Input + "drop;\ntcp dport 22 accept", true)]
    [InlineData(Input + "drop;\ntcp dport { 22, 80 } accept", false)]
    [InlineData(Input + "accept;\njump zones\nreject with icmpx admin-prohibited", true)]
    [InlineData("chain out {\ntype filter hook output priority 0; policy drop;\ntcp dport 80 drop", false)]
    [InlineData(":INPUT ACCEPT [0:0]\n-A INPUT -p tcp -m multiport --dports 80,443 -j DROP", true)]
    [InlineData(":INPUT DROP [0:0]\n-A INPUT -p tcp -m tcp --dport 80 -j ACCEPT", false)]
    [InlineData(":INPUT ACCEPT [0:0]\n:FORWARD DROP [0:0]", false)]
    public void A_firewall_closes_a_port_by_a_rule_or_by_default(string listing, bool drops) =>
        Assert.Equal(drops, FirewallReader.Parse(listing).Drops(new ServicePort("tcp", null, 80)));

    [Fact]
    public void Listeners_have_their_addresses_and_owners()
    {
        const string Output = """
            udp UNCONN 0 0   127.0.0.53%lo:53 0.0.0.0:* users:(("resolved",pid=7,fd=13))
            tcp LISTEN 0 511 [::]:80          [::]:*    users:(("nginx",pid=9,fd=6),("nginx",pid=8,fd=6))
            tcp LISTEN 0 64  *:2049           *:*
            """;

        ListeningSocket[] expected =
        [
            new(new("udp", "127.0.0.53", 53), "resolved", null),
            new(new("tcp", null, 80), "nginx", "web"),
            new(new("tcp", null, 2049), "kernel", null),
        ];
        Assert.Equal(expected, SocketTable.Parse(Output, pid => pid == "8" ? "web" : null));
    }

    [Fact]
    public void A_drop_in_replaces_the_command_of_a_template()
    {
        var unit = new UnitDefinition(
            "app@blue.service",
            [
                "[Service]\nExecStart=/bin/old\nConditionPathExists=/a\nUser=%i",
                "ConditionHost=\r\nExecStart=\r\nExecStart=/bin/new \\\r\n# comment\r\n -g 'daemon off;' $MORE ${FILE}.conf",
            ]);
        var variables = new Dictionary<string, string> { ["MORE"] = "-a -b", ["FILE"] = "/etc/my app" };

        Assert.Equal("blue", unit.Last("User"));
        Assert.Empty(unit.All("ConditionPathExists"));
        Assert.Equal(
            ["/bin/new", "-g", "daemon off;", "-a", "-b", "/etc/my app.conf"],
            UnitDefinition.Expand(Assert.Single(unit.All("ExecStart")), variables));
    }

    [Theory]
    [InlineData("--config=/etc/app.conf '/srv/a'", "/etc/app.conf /srv/a")]
    [InlineData("http://host/path $HOME/file /var/$name /etc/*.conf 10.0.0.0/8", "")]
    public void Only_literal_paths_count(string text, string paths) =>
        Assert.Equal(paths, string.Join(' ', ProgramProbe.AbsolutePath.Matches(text)));

    [Fact]
    public void A_link_into_a_mount_of_the_cluster_is_not_followed_further()
    {
        var folder = Directory.CreateTempSubdirectory("mainstay-links-");
        var root = folder.FullName;
        File.CreateSymbolicLink($"{root}/settings", "shared/etc");
        File.CreateSymbolicLink($"{root}/circle", "circle");
        var resolver = new PathResolver([new Provision("disk", ProvisionKind.Path, $"{root}/shared/")]);

        Assert.Equal("disk", resolver.Resolve($"{root}/settings/app.conf").Provider);
        Assert.Null(resolver.Resolve($"{root}/shared-not/app.conf").Provider);
        Assert.Null(resolver.Resolve($"{root}/circle").Provider);
        folder.Delete(recursive: true);
    }
}

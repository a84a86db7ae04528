using System.Net;
using System.Text;
using Mainstay.Ring.Core.Configuration;

namespace Mainstay.Ring.Core.Tests;

/// <summary>corosync.conf as editors save it and people write it.</summary>
public sealed class SavedFileTests
{
    private const string Totem = "totem {\n version: 2\n cluster_name: voilà\n transport: udpu\n}\n";
    private const string Clean = Totem + "nodelist {\n node {\n ring0_addr: 10.0.0.1\n name: a\n }\n node {\n ring0_addr: 10.0.0.2\n }\n}\n";

    [Theory]
    [InlineData("utf-8", "\ufeff", " ", "\n", "byte-order mark")]
    [InlineData("utf-16", "\ufeff", " ", "\r\n", "UTF-16")]
    [InlineData("utf-16BE", "", " ", "\n", "UTF-16")]
    [InlineData("utf-8", "", "\u00a0", "\n", "no-break space")]
    [InlineData("utf-8", "", " ", "\r", "carriage return")]
    [InlineData("latin1", "", "\u00a0", "\r\n", "not UTF-8")]
    public void A_file_means_the_same_however_it_was_saved(string encoding, string mark, string blank, string end, string warning)
    {
        var saved = Encoding.GetEncoding(encoding).GetBytes(mark + Clean.Replace(" ", blank).Replace("\n", end));
        var read = CorosyncConfParser.Parse("f", saved);

        Assert.Equal(CorosyncConfParser.Parse("f", Encoding.UTF8.GetBytes(Clean)).Keys, read.Keys);
        Assert.Equal("voilà", read.Keys["totem.cluster_name"].Text);
        Assert.NotEmpty(read.Problems);
        Assert.All(read.Problems, problem => Assert.Matches($"warning: .*{warning}", problem.ToString()));
    }

    [Theory]
    [InlineData("udpu", "udpu # why", "f:4: error: Invalid transport type. Should be udpu, udp or knet, not \"udpu # why\"")]
    [InlineData("voilà", "shop # ours", "f:3: warning: the value of cluster_name is all of \"shop # ours\": a comment needs a line")]
    [InlineData("udpu", "udpu\n secauth: on", "f:5: error: secauth: on requires transport knet")]
    [InlineData("udpu", "udpu\n token: 100", "f:5: error: The token retransmit timeout parameter (23 ms)")]
    [InlineData("10.0.0.1", "a", "f:8: warning: a is the loopback address 127.0.1.1 on this host, which the other nodes cannot reach: use 10.0.0.1 ")]
    public void A_message_names_what_stands_in_the_file(string before, string after, string told) =>
        Assert.Contains(Problems(Clean.Replace(before, after)), problem => problem.ToString().StartsWith(told, StringComparison.Ordinal));

    [Fact]
    public void A_file_without_nodelist_is_told_what_to_add() => Assert.Contains(
        "its address in 10.0.0.0", Assert.Single(Problems(Totem.Replace("udpu", "udpu\n interface {\n bindnetaddr: 10.0.0.0\n }"))).Message);

    [Theory]
    [InlineData("10.0.0.2", "unknown", true)]
    [InlineData("udpu", "tcp", false)]
    public void Only_what_is_not_the_fault_of_the_file_may_pass(string before, string after, bool mayPass) =>
        Assert.Equal(mayPass, Problems(Clean.Replace(before, after))[0].MayPass);

    private static IReadOnlyList<ConfigurationProblem> Problems(string text)
    {
        var host = new ConfigurationEnvironment
        {
            HostName = "a",
            LocalAddresses = [IPAddress.Loopback, IPAddress.Parse("192.168.0.1"), IPAddress.Parse("10.0.0.1")],
            Resolve = name => name == "a" ? [IPAddress.Parse("127.0.1.1")] : [],
            ReadKeyFile = _ => new KeyFile(default, "it is not there"),
        };
        _ = RingConfiguration.Load("f", Encoding.UTF8.GetBytes(text), host, out var problems);
        return problems;
    }
}

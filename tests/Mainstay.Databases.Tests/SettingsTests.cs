using System.Xml.Linq;
using Mainstay.Databases.Adoption;
using Mainstay.Databases.Agent;
using Mainstay.Databases.Core.Hosting;

namespace Mainstay.Databases.Tests;

public sealed class SettingsTests
{
    [Fact]
    public void The_parameters_of_a_resource_give_back_the_server_and_the_policy()
    {
        var server = new ServerInstallation(DatabaseEngine.MariaDB, "/usr/sbin/mariadbd", "/srv/o'data", "mysql", 3307, "/run/a.sock")
        {
            Options = ["--init-connect=SET @a = '100%20'", "--ansi"],
            LogMegabytes = 64,
        };
        var policy = DatabasePolicy.Default with { Mode = ReplicationMode.Strict, MaxLagSeconds = 30, RebuildsAutomatically = false };
        var parameters = new DatabaseParameters(
            DatabaseParameters.Write(server, policy).ToDictionary(StringComparer.Ordinal).GetValueOrDefault);

        Assert.Equivalent(server, parameters.ReadServer(DatabaseEngine.MariaDB), strict: true);
        Assert.Equal(policy, parameters.ReadPolicy());
        Assert.Empty(parameters.Problems);
    }

    [Fact]
    public void Mistyped_parameters_are_named_and_take_their_careful_values()
    {
        var parameters = new DatabaseParameters(_ => "flase");

        Assert.Equal(DatabasePolicy.Default with { RebuildsAutomatically = false }, parameters.ReadPolicy());
        Assert.Equal(5, parameters.Problems.Count);
        Assert.Contains(parameters.Problems, problem => problem.Text == "auto_rebuild must be true or false, not 'flase'");
    }

    [Fact]
    public void The_agent_names_the_modes_of_replication_so_that_a_mistyped_one_is_refused()
    {
        var content = XElement.Parse(DatabaseAgentMetadata.Of(DatabaseEngine.MySQL)).Descendants("content")
            .Single(element => element.Parent!.Attribute("name")!.Value == "replication");

        Assert.Equal("select", content.Attribute("type")!.Value);
        Assert.Equal(["synchronous", "strict", "asynchronous"], content.Elements("option").Attributes("value").Select(word => word.Value));
    }

    [Theory]
    [InlineData("")]
    [InlineData("../shop")]
    [InlineData("shop/1")]
    [InlineData("shop'; --")]
    public void A_name_that_would_need_quotes_is_refused(string name) => Assert.False(KeeperNames.IsValid(name));

    [Fact]
    public void Similar_nodes_acknowledge_under_different_plain_names()
    {
        string[] nodes = ["N1.a", "n1-a", "n1'a", "a-very-long-name.example.org", "a-very-long-name.example.net"];

        Assert.Distinct(nodes.Select(DatabaseNames.Standby), StringComparer.Ordinal);
        Assert.All(nodes, node => Assert.Matches("^[a-z0-9_]{1,32}$", DatabaseNames.Standby(node)));
    }

    [Theory]
    [InlineData("password=plain # of today\r", "plain")]
    [InlineData("  password = \"a#b=c\"", "a#b=c")]
    [InlineData(@"password='it\'s'", "it's")]
    public void A_login_comes_from_the_clients_group(string line, string password) =>
        Assert.Equal(("admin", password), MySqlOptionFiles.LoginIn(["[client]", "user=admin", line, "[mysqld]", "user=mysql"]));

    [Fact]
    public void A_servers_error_is_reported_without_the_password()
    {
        var reason = KeeperException.ReasonOf(new IOException("syntax error near 'tiger7'"), "tiger7").Text;

        Assert.StartsWith("syntax error near", reason, StringComparison.Ordinal);
        Assert.DoesNotContain("tiger7", reason, StringComparison.Ordinal);
    }
}

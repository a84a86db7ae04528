using System.Text.RegularExpressions;
using Mainstay.Cli.Tests.Api;
using Mainstay.Cli.Tests.HostWork;
using Mainstay.Operations.Explain;
using Mainstay.Testing;

namespace Mainstay.Cli.Tests;

/// <summary>Messages use the name under which the program was called, and words that an administrator knows.</summary>
public sealed class OwnNameTests
{
    [Theory]
    [InlineData("acl", "run 'pcs acl enable'")]
    [InlineData("status", "'pcs resource clear")]
    [InlineData("resource delete x y", "pcs is unable to continue")]
    [InlineData("resource meta a remote-node=guest", "use 'pcs cluster node add-guest'")]
    [InlineData("constraint order a then power symmetrical=perhaps", "a pacemaker boolean value")]
    [InlineData("resource op add a monitor enabled=perhaps", "a pacemaker boolean value")]
    [InlineData("cluster start --all", "use 'cluster setup' first")]
    public void Only_pcs_speaks_as_pcs(string line, string ofPcs)
    {
        Assert.Contains(ofPcs, Printed("pcs " + line));
        Assert.DoesNotMatch(@"(?i)\bpcs\b|pacemaker|cluster setup", Printed(line));
    }

    [Fact]
    public void Messages_about_hosts_follow_the_name()
    {
        using var hosts = new AskedHosts();

        Assert.Contains("n1: Stopping Cluster (pacemaker)...", hosts.Run("pcs cluster stop --all", 0));
        Assert.Contains("n1: Stopping Cluster (mainstay-manager)...", hosts.Run("mainstay cluster stop --all", 0));
        hosts.Run("mainstay host deauth n2", 0);
        Assert.Contains("'pcs host auth n2'", hosts.Run("pcs cluster start n2", 1));
        Assert.Contains("'mainstay host auth n2'", hosts.Run("mainstay cluster start n2", 1));
    }

    [Fact]
    public void No_message_has_fixed_advice_to_run_pcs() => Assert.Empty(
        from file in Directory.EnumerateFiles(Path.Combine(Repository.Root, "src"), "*.cs", SearchOption.AllDirectories)
        where !file.Contains("Takeover", StringComparison.Ordinal) && Path.GetFileName(file) != "PcsPhrases.cs"
        from line in File.ReadLines(file)
        where Regex.IsMatch(line, "^[^/]*\".*'pcs [a-z]")
        select line.Trim());

    [Fact]
    public void Piped_output_keeps_its_released_headings() => Assert.StartsWith("Pacemaker Nodes:\n", Printed("status nodes"));

    [Theory]
    [InlineData("status", 102)]
    [InlineData("health", 2)]
    public void Only_a_host_with_a_cluster_is_advised_to_start_it(string command, int exitCode)
    {
        using var hosts = new AskedHosts();
        Assert.Contains("mainstay cluster start", hosts.Run($"mainstay {command}", exitCode));

        File.Delete(hosts.Paths.CorosyncConf);
        var text = hosts.Run($"mainstay {command}", exitCode);

        Assert.Contains("mainstay cluster create", text);
        Assert.DoesNotContain("cluster start", text);
    }

    [Theory]
    [InlineData("my_db-clone_promoted_0", "my_db-clone's promotion")]
    [InlineData("web_start_0", "web_start_0")]
    public void A_mark_of_the_scheduler_gets_words(string key, string words) => Assert.Equal(words, ActionWords.Of(key).Text);

    private static string Printed(string line)
    {
        using var console = new ApiConsole();
        console.Do("resource", "ban", "g", "n3");
        console.Run(line.Split(' '));
        return console.Output + console.Error;
    }
}

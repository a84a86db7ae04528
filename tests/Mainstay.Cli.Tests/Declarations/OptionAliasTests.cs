using Mainstay.Cli.Commands.Explain;
using Mainstay.Cli.Commands.Pcs;

namespace Mainstay.Cli.Tests.Declarations;

/// <summary>Options that have a usual name beside the one under which they were released.</summary>
public sealed class OptionAliasTests
{
    [Theory]
    [InlineData("apply", "--confirm-within", "--take-back-after")]
    [InlineData("cluster rolling restart", "--failback", "--return")]
    [InlineData("drill failover", "--failback", "--return")]
    [InlineData("explain", "--no-suggestions", "--no-changes")]
    [InlineData("takeover check", "--to-pacemaker", "--back")]
    [InlineData("takeover", "--exclude-node", "--without")]
    public void Help_shows_the_usual_name_first_and_completion_offers_both(string command, string usual, string older)
    {
        var words = command.Split(' ');

        Assert.Contains($"\n  {usual}, {older}", Declared.Run("mainstay", [.. words, "--help"]).Text);
        Assert.Contains(usual, CompletionTool.Options(words));
        Assert.Contains(older, CompletionTool.Options(words));
    }

    // Each line has a mistake that the tool finds only after it has read the option, and before it touches a cluster.
    [Theory]
    [InlineData("apply shop.crm --confirm-within soon", "--confirm-within takes")]
    [InlineData("apply shop.crm --take-back-after soon", "--confirm-within takes")]
    [InlineData("takeover --to-pacemaker --exclude-node node2 --timeout 0", "--timeout needs")]
    [InlineData("takeover --back --without node2 --timeout 0", "--timeout needs")]
    public void Both_names_are_read(string line, string mistake)
    {
        var (code, text) = Declared.Run("mainstay", line.Split(' '));

        Assert.Equal(64, code);
        Assert.Contains(mistake, text);
    }

    [Theory]
    [InlineData("--no-suggestions")]
    [InlineData("--no-changes")]
    public void Both_names_switch_the_suggestions_off(string option) =>
        Assert.False(ExplainOptions.Parse(["web", option], out _)!.Request.TriesChanges);

    [Fact]
    public void Other_nodes_get_the_name_that_earlier_releases_know() =>
        Assert.Equal(["--return"], PcsOptions.Parse(["drill", "--failback"]).Typed);
}

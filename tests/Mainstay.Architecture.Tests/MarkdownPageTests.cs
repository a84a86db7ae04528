namespace Mainstay.Architecture.Tests;

public sealed class MarkdownPageTests
{
    [Theory]
    [InlineData("## Who may do what?", "who-may-do-what")]
    [InlineData("# `corosync.conf` and two_node", "corosyncconf-and-two_node")]
    [InlineData("### 1. Set up [the ring](ring.md) ###", "1-set-up-the-ring")]
    [InlineData("## A - B & C", "a---b--c")]
    [InlineData("## 第 1 步：隔离（fencing）", "第-1-步隔离fencing")]
    [InlineData("## Files\n## Files\n## Files", "files files-1 files-2")]
    [InlineData("```sh\n# a comment\n```\n    # a prompt\n<a id=\"own\"></a>", "own")]
    public void Anchors_follow_the_rules_of_GitHub(string page, string anchors) =>
        Assert.Equal(anchors.Split(' '), MarkdownPage.Anchors(page.Split('\n')).Order(StringComparer.Ordinal));

    [Fact]
    public void Code_has_no_links()
    {
        string[] page = ["[`a`](a.md#b) and `[x](y)`", "```", "[x](y)", "```", "[name]: c.md"];

        Assert.Equal(["a.md#b", "c.md"], MarkdownPage.Links(page));
    }
}

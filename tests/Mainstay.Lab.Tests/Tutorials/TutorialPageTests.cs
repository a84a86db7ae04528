namespace Mainstay.Lab.Tests.Tutorials;

/// <summary>What can be checked of the tutorials without a lab.</summary>
public sealed class TutorialPageTests
{
    [Theory]
    [InlineData("first-cluster.md")]
    [InlineData("mysql.md")]
    public void The_Chinese_tutorial_has_the_commands_and_output_of_the_English_one(string page) =>
        Assert.Equal(TutorialPage.Read($"tutorials/{page}"), TutorialPage.Read($"zh/{page}"));

    [Theory]
    [InlineData("first-cluster.md")]
    [InlineData("with-pcs.md")]
    [InlineData("two-nodes.md")]
    [InlineData("postgresql.md")]
    [InlineData("mysql.md")]
    [InlineData("remote-node.md")]
    public void Every_command_of_a_tutorial_is_in_a_console_block(string page) => Assert.NotEmpty(TutorialPage.Read($"tutorials/{page}"));

    [Fact]
    public void A_command_continues_after_a_backslash_or_with_a_here_document()
    {
        const string Page = """
            ```console
            node1# echo one \
                two
            one two
            each# cat >file <<'EOF'
            node2# is only text here
            EOF
            client$ true
            ```
            """;

        TutorialStep[] expected =
        [
            new("node1", "echo one \\\n    two", "one two"),
            new("each", "cat >file <<'EOF'\nnode2# is only text here\nEOF", ""),
            new("client", "true", ""),
        ];
        Assert.Equal(expected, TutorialPage.Parse(Page));
    }

    [Fact]
    public void A_command_that_would_not_be_typed_is_refused() =>
        Assert.Throws<FormatException>(() => TutorialPage.Parse("Run this:\n\n    node1# mainstay status\n"));

    [Theory]
    [InlineData("", "", true)]
    [InlineData("", "Warning: something", false)]
    [InlineData("a\n...\nd", "a\nb\nc\nd", true)]
    [InlineData("a\n...\nb", "a\nb", true)]
    [InlineData("a\nc", "a\nb\nc", false)]
    [InlineData("a", "a\nb", false)]
    [InlineData("b\n...\na", "a\nb", false)]
    [InlineData("Started node1", "Started node2", false)]
    [InlineData("fenced  at 2026-01-02 03:04:05", "fenced at 2027-11-12 13:14:15", true)]
    [InlineData("mainstay-manager on node1", "mainstay-manager on node2", true)]
    [InlineData("mainstay on node1", "mainstay on node2", false)]
    public void Output_must_agree_except_for_its_variable_parts(string shown, string printed, bool agrees) =>
        Assert.Equal(agrees, ShownOutput.Matches(shown, printed));
}

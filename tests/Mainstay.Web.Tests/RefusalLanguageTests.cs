using System.Text.RegularExpressions;
using Mainstay.Cli.Api;

namespace Mainstay.Web.Tests;

/// <summary>The refusals that users of the forms meet most often, from the real commands to the Chinese text.</summary>
public sealed class RefusalLanguageTests
{
    [Theory]
    [InlineData("resource create a ocf:mainstay:Dummy")]
    [InlineData("resource create 1st ocf:mainstay:Dummy")]
    [InlineData("resource create c ocf:mainstay:Dumy")]
    [InlineData("resource create c ocf:mainstay:Dummy fak=1")]
    [InlineData("resource move gg n1")]
    [InlineData("resource ban a n9")]
    [InlineData("resource group add g nothing")]
    [InlineData("constraint location g prefers n1=much")]
    [InlineData("constraint location g rule score=1 #uname eqq n1")]
    [InlineData("constraint order a then b")]
    [InlineData("constraint delete hom")]
    [InlineData("node standby n9")]
    [InlineData("property set no-quorum-policy=panic")]
    [InlineData("stonith create second fence_mainstay_process")]
    [InlineData("stonith level add 0 n1 power")]
    [InlineData("acl user create ann nothing")]
    public Task A_mistake_in_a_command_is_shown_in_chinese(string line) =>
        AssertChineseAsync(RemoteTools.Change(line.Split(' ')) with { Version = null });

    [Theory]
    [InlineData("primitive c ocf:mainstay:Dummy params fak=1")]
    [InlineData("location l nothing 5: n1")]
    public Task A_mistake_in_a_definition_is_shown_in_chinese(string text) =>
        AssertChineseAsync(new ChangeRequest { Text = text });

    private static async Task AssertChineseAsync(ChangeRequest change)
    {
        using var cluster = new FileCluster();
        var refusal = await Assert.ThrowsAsync<ApiException>(() => cluster.Client.PreviewAsync(change));
        Assert.All(refusal.Problem.Reports.Select(new Words("zh").Of), text =>
        {
            Assert.Matches(@"\p{IsCJKUnifiedIdeographs}", text);

            // Three English words outside of quotes and command lines are a part that has no translation.
            Assert.DoesNotMatch("[a-z]+ [a-z]+ [a-z]+", Regex.Replace(text, "“[^”]*”|mainstay .*", ""));
        });
    }
}

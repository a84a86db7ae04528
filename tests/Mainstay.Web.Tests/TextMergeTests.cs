using Mainstay.Web.Forms;

namespace Mainstay.Web.Tests;

public sealed class TextMergeTests : RenderingTests
{
    private const string Original = "primitive a Dummy \\\n\tmeta priority=1\nprimitive b Dummy\n";

    [Fact]
    public async Task What_a_colleague_has_created_or_deleted_stays_so()
    {
        await BeginAsync();
        var mine = Original.Replace("=1", "=2").Replace("\n", "\r\n");

        var merged = TextMerge.Merge(Visitor.Words, Original, mine, theirs: Original.Replace(" b ", " c "));

        Assert.Equal("primitive c Dummy\nprimitive a Dummy \\\n\tmeta priority=2", merged);
    }

    [Fact]
    public async Task Two_changes_of_one_definition_are_refused()
    {
        await BeginAsync();

        var refusal = Assert.Throws<ApiException>(
            () => TextMerge.Merge(Visitor.Words, Original, Original.Replace("=1", "=2"), Original.Replace("=1", "=3")));

        Assert.Contains("'primitive a'", refusal.Message);
    }
}

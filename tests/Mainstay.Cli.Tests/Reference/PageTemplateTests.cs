namespace Mainstay.Cli.Tests.Reference;

public sealed class PageTemplateTests
{
    private readonly PageTemplate _template = new PageTemplate().Declarations("key", [("a", "`a`")]);

    [Fact]
    public void A_placeholder_takes_the_declared_text()
    {
        var (text, problems) = _template.Fill("| {{key:a}} | The first. |");

        Assert.Equal("| `a` | The first. |", text);
        Assert.Empty(problems);
    }

    [Theory]
    [InlineData("nothing", "The template does not describe key:a.")]
    [InlineData("{{key:a}} {{key:b}}", "The product does not declare key:b.")]
    [InlineData("{{key:a}} {{other:a}}", "The product does not declare other:a.")]
    [InlineData("| {{key:a}} | |", "The description is empty: | {{key:a}} | |")]
    public void A_disagreement_with_the_product_is_a_problem(string template, string problem) =>
        Assert.Equal(problem, Assert.Single(_template.Fill(template).Problems));

    [Fact]
    public void Constants_read_from_the_source_have_their_compiled_values()
    {
        Assert.Equal(Mainstay.Api.ApiOperation.BodySizeMax, ProductSource.Number("Api/ApiOperation.BodySizeMax"));
        Assert.Equal(Cib.CibLimits.Default.CharactersMax, ProductSource.Number("Cib/Document/CibLimits.CharactersMax"));
        Assert.Equal(Operations.Input.InputFile.TextSizeMax, ProductSource.Number("Operations/Input/InputFile.TextSizeMax"));
        Assert.Null(ProductSource.Number("Api/ApiOperation.NoSuchLimit"));
    }
}

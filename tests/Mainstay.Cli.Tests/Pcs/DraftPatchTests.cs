using System.Xml.Linq;
using Mainstay.Operations.Local;

namespace Mainstay.Cli.Tests.Pcs;

public sealed class DraftPatchTests
{
    [Fact]
    public void A_draft_raises_the_schema()
    {
        var patch = DraftPatch.Create(original: Root("3.5"), draft: Root("3.9"), present: Root("3.7"));

        Assert.Contains("pacemaker-3.9", patch?.ToString());
    }

    [Fact]
    public void A_draft_does_not_lower_a_schema_that_somebody_else_has_raised_further() =>
        Assert.Null(DraftPatch.Create(original: Root("3.5"), draft: Root("3.7"), present: Root("3.9")));

    private static XElement Root(string schema) =>
        XElement.Parse($"<cib validate-with='pacemaker-{schema}' epoch='1'><configuration/></cib>");
}

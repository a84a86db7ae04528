using System.Text.Json.Nodes;
using Mainstay.Api;

namespace Mainstay.Cli.Tests.Api;

/// <summary>The prose of the OpenAPI document, which its baseline leaves out.</summary>
public sealed class OpenApiDescriptionTests
{
    [Fact]
    public void Every_property_has_a_description()
    {
        var undescribed =
            from schema in JsonNode.Parse(OpenApiText.Make("0"))!["components"]!["schemas"]!.AsObject()
            from property in schema.Value!["properties"]?.AsObject() ?? []
            where property.Value!["description"] is null
            select $"{schema.Key}.{property.Key}";

        Assert.False(undescribed.Any(), "These need a [Description]: " + string.Join(", ", undescribed));
    }
}

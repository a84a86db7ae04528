using System.ComponentModel;
using System.Reflection;
using System.Text.Json;
using System.Text.Json.Nodes;
using System.Text.Json.Schema;
using System.Text.Json.Serialization.Metadata;

namespace Mainstay.Api;

/// <summary>
/// The named schemas of the OpenAPI document. The framework's exporter writes one tree with references into itself,
/// but generators of clients want each type once, by its name.
/// </summary>
internal sealed class OpenApiSchemas
{
    /// <summary>The schemas that were referred to.</summary>
    public JsonObject Named { get; } = [];

    /// <summary>An array of strings.</summary>
    public static JsonArray ListOf(IEnumerable<string> texts) => new([.. texts.Select(text => (JsonNode)text)]);

    /// <summary>The schema of a type, or a reference to it.</summary>
    public JsonObject Of(Type type)
    {
        if (type.GenericTypeArguments is [var item]) return new JsonObject { ["type"] = "array", ["items"] = Of(item) };
        if (type.GenericTypeArguments is [_, var value])
        {
            return new JsonObject { ["type"] = "object", ["additionalProperties"] = Of(value) };
        }

        var info = ContractJson.InfoOf(type);
        if (!type.IsEnum && info.Properties.Count == 0) return Exported(info);
        if (!Named.ContainsKey(type.Name)) Add(info);
        return new JsonObject { ["$ref"] = "#/components/schemas/" + type.Name };
    }

    private static JsonObject Exported(JsonTypeInfo info) =>
        info.GetJsonSchemaAsNode(new JsonSchemaExporterOptions { TreatNullObliviousAsNonNullable = true }).AsObject();

    private static void Annotate(JsonObject schema, ICustomAttributeProvider? member)
    {
        foreach (var attribute in member?.GetCustomAttributes(inherit: false) ?? [])
        {
            if (attribute is DescriptionAttribute description) schema["description"] = description.Description;
            if (attribute is ChoicesAttribute choices) schema["enum"] = ListOf(choices.Values);
            if (attribute is ReadOnlyAttribute) schema["readOnly"] = true;
        }
    }

    private void Add(JsonTypeInfo info)
    {
        var schema = new JsonObject();
        Named[info.Type.Name] = schema;
        schema["type"] = info.Type.IsEnum ? "string" : "object";
        Annotate(schema, info.Type);
        if (info.Type.IsEnum)
        {
            var names = Enum.GetNames(info.Type).Select(JsonNamingPolicy.KebabCaseLower.ConvertName);
            schema["enum"] = ListOf(names);
            return;
        }

        // A definition leaves out what is not set. The other types have null there.
        var isDefinition = info.Options == DefinitionJson.Default.Options;
        var properties = new JsonObject();
        foreach (var property in info.Properties)
        {
            var member = Of(Nullable.GetUnderlyingType(property.PropertyType) ?? property.PropertyType);
            if (property.IsGetNullable && !isDefinition)
            {
                member = new JsonObject { ["oneOf"] = new JsonArray(member, new JsonObject { ["type"] = "null" }) };
            }

            Annotate(member, property.AttributeProvider);
            properties[property.Name] = member;
        }

        var required = info.Properties.Where(property => property.IsRequired);
        schema["properties"] = properties;
        schema["required"] = ListOf(required.Select(property => property.Name));
    }
}

using System.ComponentModel;
using System.Text.Json.Nodes;
using System.Text.Json.Serialization;

namespace Mainstay.Api;

/// <summary>One <c>PUT</c> or <c>DELETE</c> as a part of a change.</summary>
[Description("One PUT or DELETE of an object, as a part of a change.")]
[JsonUnmappedMemberHandling(JsonUnmappedMemberHandling.Disallow)]
public sealed record ObjectEdit(
    [property: Description("The collection of the object.")]
    DefinitionKind Kind,
    [property: Description("The name of the object.")]
    string Name,
    [property: Description("The body of the PUT. Null deletes the object.")]
    JsonObject? Definition)
{
    /// <summary>The node of a node attribute.</summary>
    [Description("The node of a node attribute.")]
    public string? Node { get; init; }

    /// <summary>Keeps the members that leave a group or a clone.</summary>
    [Description("Keeps the members that leave a group or a clone, as resources of their own.")]
    public bool KeepMembers { get; init; }

    /// <summary>The group that a resource joins.</summary>
    [Description("For a resource: the group that it joins as the last member. A missing group is created.")]
    public string? Group { get; init; }

    /// <summary>Refuses the edit if the object exists.</summary>
    [Description("Refuses the edit if the object exists, as If-None-Match: * does.")]
    public bool IsNew { get; init; }

    /// <summary>Creates an object, or gives it another definition.</summary>
    public static ObjectEdit Put<T>(DefinitionKind kind, string name, T definition)
        where T : ObjectDefinition => new(kind, name, JsonNode.Parse(ContractJson.Write(definition))!.AsObject());

    /// <summary>Deletes an object.</summary>
    public static ObjectEdit Delete(DefinitionKind kind, string name) => new(kind, name, Definition: null);
}

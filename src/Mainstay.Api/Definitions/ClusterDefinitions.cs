using System.ComponentModel;

namespace Mainstay.Api;

/// <summary>The devices that are tried together to fence a node.</summary>
[Description("The devices that are tried together to fence a node.")]
public sealed record FenceLevelDefinition(
    [property: Description("The position from 1 to 9. The cluster tries the lowest level first.")]
    int Index,
    [property: Description("The fence devices, all of which must succeed.")]
    IReadOnlyList<string> Devices,
    [property: Description("The node. A level has one of node, nodePattern and attribute.")]
    string? Node = null,
    [property: Description("A regular expression for the names of nodes.")]
    string? NodePattern = null,
    [property: Description("The node attribute that selects nodes, together with value.")]
    string? Attribute = null,
    [property: Description("The value of that attribute.")]
    string? Value = null) : ObjectDefinition;

/// <summary>A cluster property, a default or a node attribute.</summary>
[Description("A cluster property, a default or a node attribute.")]
public sealed record SettingDefinition(
    [property: Description("The value. A secret is shown as ******, which keeps it in a PUT.")]
    string Value) : ObjectDefinition;

/// <summary>A program that the cluster calls when something happens.</summary>
[Description("A program that the cluster calls when something happens.")]
public sealed record AlertDefinition(
    [property: Description("The path of the program on every node.")]
    string Path,
    [property: Description("Variables for the environment of the program.")]
    IReadOnlyDictionary<string, string>? Parameters = null,
    [property: Description("Options such as timeout and timestamp-format.")]
    IReadOnlyDictionary<string, string>? Meta = null,
    [property: Description("The program is called once for each recipient.")]
    IReadOnlyList<RecipientDefinition>? Recipients = null,
    [property: Description("Free text for people.")]
    string? Description = null) : ObjectDefinition;

/// <summary>An address that an alert is sent to.</summary>
[Description("An address that an alert is sent to.")]
public sealed record RecipientDefinition(
    [property: Description("The address, in the form that the program expects.")]
    string Value,
    [property: Description("The name of the recipient. Without it, the value identifies the recipient.")]
    string? Id = null,
    [property: Description("Variables for this recipient alone.")]
    IReadOnlyDictionary<string, string>? Parameters = null,
    [property: Description("Options for this recipient alone.")]
    IReadOnlyDictionary<string, string>? Meta = null,
    [property: Description("Free text for people.")]
    string? Description = null);

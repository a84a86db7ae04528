using System.ComponentModel;
using System.Text.Json.Serialization;

namespace Mainstay.Api;

/// <summary>An object of the configuration, as <c>GET</c> returns it and <c>PUT</c> takes it.</summary>
public abstract record ObjectDefinition
{
    /// <summary>The name of the object.</summary>
    [Description("The name of the object. A PUT takes it from the path; only a member has to state it.")]
    [JsonPropertyOrder(-2)]
    public string? Id { get; init; }

    /// <summary>The version of the object.</summary>
    [Description("The ETag without its quotes. A PUT ignores this member: send the version as If-Match.")]
    [ReadOnly(true)]
    [JsonPropertyOrder(-1)]
    public string? Version { get; init; }
}

using System.ComponentModel;
using System.Diagnostics.CodeAnalysis;
using System.Text.Json.Serialization;

namespace Mainstay.Api;

/// <summary>Conditions on node attributes and on the time.</summary>
[Description("Conditions on node attributes and on the time.")]
public sealed record RuleDefinition(
    [property: Description("How the conditions are combined. The default is and.")]
    RuleJunction? Junction = null,
    [property: Description("Conditions on node attributes.")]
    IReadOnlyList<AttributeCondition>? Attributes = null,
    [property: Description("Conditions on the time.")]
    IReadOnlyList<DateCondition>? Dates = null,
    [property: Description("Nested rules.")]
    IReadOnlyList<RuleDefinition>? Rules = null);

/// <summary>A test of a node attribute.</summary>
[Description("A test of a node attribute.")]
public sealed record AttributeCondition(
    [property: Description("The name of the attribute; #uname is the name of the node.")]
    string Attribute,
    [property: Description("The test.")]
    AttributeComparison Operation,
    [property: Description("What the attribute is compared with.")]
    string? Value = null,
    [property: Description("How the two values are compared.")]
    ComparedAs? Type = null,
    [property: Description("Whether value names a parameter or a meta attribute of the resource.")]
    ComparedValueSource? ValueSource = null);

/// <summary>A test of the time.</summary>
[Description("A test of the time.")]
public sealed record DateCondition(
    [property: Description("The test.")]
    DateComparison Operation,
    [property: Description("An ISO 8601 time, for gt and in-range.")]
    string? Start = null,
    [property: Description("An ISO 8601 time, for lt and in-range.")]
    string? End = null,
    [property: Description("For in-range, in place of end: numbers of years, months, days, hours and so on.")]
    IReadOnlyDictionary<string, string>? Duration = null,
    [property: Description("For date-spec: numbers or ranges of hours, weekdays, months and so on.")]
    IReadOnlyDictionary<string, string>? DateSpec = null);

/// <summary>How the conditions of a rule are combined.</summary>
[Description("How the conditions of a rule are combined.")]
[JsonConverter(typeof(KebabCaseEnumConverter<RuleJunction>))]
public enum RuleJunction
{
    /// <summary>All must hold.</summary>
    And,

    /// <summary>One must hold.</summary>
    Or,
}

/// <summary>A test of a node attribute.</summary>
[Description("A test of a node attribute.")]
[JsonConverter(typeof(KebabCaseEnumConverter<AttributeComparison>))]
public enum AttributeComparison
{
    /// <summary>It equals the value.</summary>
    Eq,

    /// <summary>It differs from the value.</summary>
    Ne,

    /// <summary>It is less.</summary>
    Lt,

    /// <summary>It is less or equal.</summary>
    Lte,

    /// <summary>It is greater.</summary>
    Gt,

    /// <summary>It is greater or equal.</summary>
    Gte,

    /// <summary>The node has it.</summary>
    Defined,

    /// <summary>The node does not have it.</summary>
    NotDefined,
}

/// <summary>How two values are compared.</summary>
[Description("How two values are compared.")]
[JsonConverter(typeof(KebabCaseEnumConverter<ComparedAs>))]
[SuppressMessage("Naming", "CA1720", Justification = "The members are the types that the CIB names.")]
public enum ComparedAs
{
    /// <summary>As texts.</summary>
    String,

    /// <summary>As integers.</summary>
    Integer,

    /// <summary>As floating-point numbers.</summary>
    Number,

    /// <summary>As version numbers.</summary>
    Version,
}

/// <summary>Where the value of a condition comes from.</summary>
[Description("Where the value of a condition comes from.")]
[JsonConverter(typeof(KebabCaseEnumConverter<ComparedValueSource>))]
public enum ComparedValueSource
{
    /// <summary>It is the value itself.</summary>
    Literal,

    /// <summary>It names a parameter of the resource.</summary>
    Param,

    /// <summary>It names a meta attribute of the resource.</summary>
    Meta,
}

/// <summary>A test of the time.</summary>
[Description("A test of the time.")]
[JsonConverter(typeof(KebabCaseEnumConverter<DateComparison>))]
public enum DateComparison
{
    /// <summary>It is after the start.</summary>
    Gt,

    /// <summary>It is before the end.</summary>
    Lt,

    /// <summary>It is between the start and the end.</summary>
    InRange,

    /// <summary>It matches a recurring pattern.</summary>
    DateSpec,
}

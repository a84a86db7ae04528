using System.Text.Json.Serialization;

namespace Mainstay.Api;

/// <summary>The collections of objects below <c>/configuration</c>.</summary>
[JsonConverter(typeof(KebabCaseEnumConverter<DefinitionKind>))]
public enum DefinitionKind
{
    /// <summary>A primitive resource.</summary>
    Resource,

    /// <summary>A group.</summary>
    Group,

    /// <summary>A clone.</summary>
    Clone,

    /// <summary>A location constraint.</summary>
    Location,

    /// <summary>A colocation constraint.</summary>
    Colocation,

    /// <summary>An order constraint.</summary>
    Order,

    /// <summary>A ticket constraint.</summary>
    TicketDependency,

    /// <summary>A fence device.</summary>
    FenceDevice,

    /// <summary>A fencing level.</summary>
    FenceLevel,

    /// <summary>A cluster property.</summary>
    Property,

    /// <summary>A resource default.</summary>
    ResourceDefault,

    /// <summary>An operation default.</summary>
    OperationDefault,

    /// <summary>A node attribute.</summary>
    NodeAttribute,

    /// <summary>An alert.</summary>
    Alert,

    /// <summary>A tag.</summary>
    Tag,

    /// <summary>A resource template.</summary>
    Template,
}

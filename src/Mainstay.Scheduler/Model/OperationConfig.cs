using System.Xml.Linq;

namespace Mainstay.Scheduler;

/// <summary>One configured operation.</summary>
internal sealed class OperationConfig
{
    public required XElement Xml { get; init; }

    public required TaskKind Task { get; init; }

    public required string Name { get; init; }

    public required uint IntervalMs { get; init; }

    public required bool Enabled { get; init; }

    public string? Role { get; init; }

    public string? Id { get; init; }
}

using System.Text.Json.Serialization;

namespace Mainstay.Volumes.Core.Hosting;

/// <summary>Work that a command asks of one host. Each request can be repeated.</summary>
[JsonPolymorphic(TypeDiscriminatorPropertyName = "request")]
[JsonDerivedType(typeof(DescribeDrbd), "describe-drbd")]
public abstract record VolumeHostRequest(string Volume);

/// <summary>Asks for the version of DRBD's module, which is loaded if necessary.</summary>
public sealed record DescribeDrbd(string Volume) : VolumeHostRequest(Volume);

/// <summary>The answer of a host.</summary>
/// <param name="Obstacles">Why the request was refused, or has failed.</param>
/// <param name="Warnings">What the administrator should know.</param>
public sealed record VolumeHostAnswer(IReadOnlyList<Message> Obstacles, IReadOnlyList<Message> Warnings)
{
    /// <summary>The version of DRBD's module, such as 8.4.11.</summary>
    public string? DrbdVersion { get; init; }
}

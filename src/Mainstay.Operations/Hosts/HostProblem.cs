namespace Mainstay.Operations.Hosts;

/// <summary>Something that keeps a host from working in a cluster.</summary>
/// <param name="Host">The host, or <c>all</c>.</param>
/// <param name="Layer">Where the fault is, such as <c>name</c>, <c>firewall</c> or <c>clock</c>.</param>
/// <param name="Text">What is wrong, and what to do.</param>
/// <param name="IsOverridable">Whether a forced operation goes on in spite of it.</param>
public sealed record HostProblem(string Host, string Layer, Message Text, bool IsOverridable)
{
    /// <summary>The code of the defect. A defect that <c>health</c> knows too has the code of that finding.</summary>
    public string Code { get; init; } = Text.Code;
}

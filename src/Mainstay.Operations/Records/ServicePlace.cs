namespace Mainstay.Operations.Records;

/// <summary>Where a top-level resource runs.</summary>
/// <param name="Id">The resource.</param>
/// <param name="Primitives">How many of its primitives run. The instances of a clone count once.</param>
/// <param name="Nodes">The nodes on which it runs.</param>
/// <param name="Promoted">The nodes on which it is promoted.</param>
public sealed record ServicePlace(
    string Id, int Primitives, IReadOnlyList<string> Nodes, IReadOnlyList<string> Promoted)
{
    /// <summary>The one node that serves clients, or null if there are several.</summary>
    internal string? Home => (Promoted.Count > 0 ? Promoted : Nodes) is [var only] ? only : null;

    /// <summary>Whether it serves as it did before, though perhaps on other nodes or on fewer.</summary>
    internal bool ServesLike(ServicePlace before) =>
        Primitives >= before.Primitives && (Promoted.Count > 0 || before.Promoted.Count == 0);
}

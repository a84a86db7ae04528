namespace Mainstay.Manager.Core;

/// <summary>What a hello adds to <see cref="HelloCommand.Fenced"/>, so that declarations count where the terms do not order them.</summary>
/// <param name="OrderedAt">By declared node, when its fencing was ordered (seconds since 1970).</param>
/// <param name="Witnessed">The nodes whose declaration this manager has seen itself, with quorum then and ever since.</param>
/// <param name="Outlived">When the last fencing was ordered after which the sender's own node has joined again; 0 for none.</param>
/// <param name="HasInheritedServices">Whether the sender goes on with services that an earlier manager ran under the watchdog.</param>
internal sealed record DeclarationFacts(
    SortedDictionary<uint, long> OrderedAt, SortedSet<uint> Witnessed, long Outlived, bool HasInheritedServices);

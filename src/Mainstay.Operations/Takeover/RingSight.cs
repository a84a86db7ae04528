namespace Mainstay.Operations.Takeover;

/// <summary>What the ring daemon of a node sees.</summary>
/// <param name="Members">The number of members.</param>
/// <param name="HasAllVotes">Whether it has quorum and every expected vote, also that of a quorum device.</param>
/// <param name="IsQuorate">Whether it has quorum.</param>
public sealed record RingSight(int Members, bool HasAllVotes, bool IsQuorate);

namespace Mainstay.Databases.Core.Keeping;

/// <summary>The votes of the recorded primary and the members in an open election.</summary>
internal sealed class Ballot
{
    private readonly DatabaseRecord _record;
    private readonly SortedDictionary<string, CopyVote> _votes = new(StringComparer.Ordinal);

    public Ballot(KeeperView view, DatabaseRecord record)
    {
        _record = record;
        foreach (var node in record.Members.Append(record.Primary))
        {
            var vote = node == view.Node ? VoteOf(view, record) : view.ReportOf(node)?.Vote;
            if (vote?.Generation == record.Generation) _votes[node] = vote;
        }
    }

    public IReadOnlyDictionary<string, CopyVote> Votes => _votes;

    /// <summary>Whether the recorded primary has voted with data that somebody may have replaced by older data.</summary>
    public bool MayBeRestored => !_record.IsBeingAdopted && _votes.GetValueOrDefault(_record.Primary) is { IsWatched: false };

    /// <summary>The vote of this node's server. A server that still receives could acknowledge a commit after its vote.</summary>
    public static CopyVote? VoteOf(KeeperView view, DatabaseRecord record) =>
        view.Server is { State: ServerState.ReadOnly, Source: null, Received: { } received }
            ? new CopyVote(record.Generation, received, view.Server.IsDrained) { IsWatched = view.IsDataWatched }
            : null;

    /// <summary>Whether a position has all that a node has voted with.</summary>
    public bool Covers(LogPosition position, string node) => _votes.TryGetValue(node, out var vote) && position.Contains(vote.Position);

    /// <summary>Whether the votes prove that a position has every acknowledged commit.</summary>
    public bool Proves(LogPosition position) =>
        position.Contains(_record.Base) && (CoversMembers(position) || (CoversPrimary(position) && !IsSurpassed(position)));

    /// <summary>Like <see cref="Covers"/>. The vote of a primary whose data was replaced by older data proves nothing.</summary>
    public bool CoversPrimary(LogPosition position) =>
        Covers(position, _record.Primary) && _record.FitsPrimary(_votes[_record.Primary].Position);

    /// <summary>A member that has more than the primary shows that the primary has lost data.</summary>
    private bool IsSurpassed(LogPosition position) =>
        _votes.Values.Any(vote => vote.Position.Contains(position) && !position.Contains(vote.Position));

    private bool CoversMembers(LogPosition position) => _record.Members.Count > 0 && _record.Members.All(node => Covers(position, node));
}

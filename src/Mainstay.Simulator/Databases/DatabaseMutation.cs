using Mainstay.Databases.Core;
using Mainstay.Databases.Core.Keeping;
using Mainstay.Keeping.Core;

namespace Mainstay.Simulator.Databases;

/// <summary>Breaks one rule of docs/internals/databases.md, which the simulator's checks must then notice.</summary>
public enum DatabaseMutation
{
    /// <summary>All rules hold.</summary>
    None,

    /// <summary>Rule 1: a power cut takes the record from a node's disk.</summary>
    RecordIsNotDurable,

    /// <summary>Rule 2: a standby votes with what it has applied.</summary>
    VotesWithApplied,

    /// <summary>Rule 2: an election goes on without an absent member.</summary>
    IgnoresAbsentMember,

    /// <summary>Rule 3: the server accepts a standby before the record has it.</summary>
    ServerBeforeRecord,

    /// <summary>Rule 3: the record changes before a member has caught up.</summary>
    SkipsCatchUp,

    /// <summary>Rule 4: commits wait for one named standby.</summary>
    WaitsForOneName,

    /// <summary>Rule 5: the server stops waiting by itself.</summary>
    DegradesWithoutRecord,

    /// <summary>Rule 6: a node trusts its own record after an absence.</summary>
    TrustsOwnRecord,

    /// <summary>Rule 7: a former primary starts as a primary.</summary>
    StartsWritable,

    /// <summary>Rule 8: a switchover does not wait for the last change.</summary>
    SwitchesEarly,

    /// <summary>Rule 9: a demotion lets the waiting commits succeed.</summary>
    ReleasesCommits,

    /// <summary>Rule 10: a rebuild drops the old data, whatever it has.</summary>
    DropsOldData,

    /// <summary>Rule 10: nothing on disk marks half-built data.</summary>
    LacksMarker,

    /// <summary>Rule 11: an election takes it for granted that no standby outside the synchronous set has more.</summary>
    TrustsOutsiders,

    /// <summary>Rule 10: a position counts as the whole content of a copy, whatever the engine.</summary>
    TrustsPosition,

    /// <summary>Rule 10: a keeper takes the present run of a former primary for its only one.</summary>
    ForgetsStarts,

    /// <summary>Rule 12: nothing on disk reveals replaced data.</summary>
    LacksSeal,
}

/// <summary>The mutations that deceive a keeper. The others change what its steps do.</summary>
internal static class DeceivedViews
{
    public static KeeperView Of(DatabaseMutation mutation, KeeperView view)
    {
        var server = view.Server;
        return mutation switch
        {
            DatabaseMutation.VotesWithApplied => view with { Server = server with { Received = server.Applied } },
            DatabaseMutation.TrustsPosition =>
                view with { Server = server with { CanHideWrites = false, HasCommittedSinceStart = false } },
            DatabaseMutation.ForgetsStarts when view.StartsSinceRole > 1 => view with { StartsSinceRole = 1 },
            DatabaseMutation.SkipsCatchUp =>
                view with { Server = server with { Links = [.. server.Links.Select(link => link with { Stored = server.Applied })] } },
            DatabaseMutation.IgnoresAbsentMember when view.Record is { } record && record.Primary != view.Node =>
                view with
                {
                    Peers = [.. view.Peers.Select(peer => peer.IsDown && record.IsMember(peer.Node) ? WithEmptyVote(peer, record) : peer)],
                },
            DatabaseMutation.SwitchesEarly when view.Record is { Candidate: not null } record =>
                view with { Peers = [.. view.Peers.Select(peer => peer.Node == record.Primary ? peer with { Report = null } : peer)] },
            DatabaseMutation.TrustsOutsiders when view.Record is { Candidate: not null } record && record.Primary == view.Node =>
                view with { Peers = [.. view.Peers.Select(peer => record.IsMember(peer.Node) ? peer : WithEmptyVote(peer, record))] },
            _ => view,
        };
    }

    private static KeeperPeer WithEmptyVote(KeeperPeer peer, DatabaseRecord record) =>
        peer with { Report = new(KeeperPhase.Waiting) { Vote = new CopyVote(record.Generation, LogPosition.Empty, IsApplied: true) } };
}

namespace Mainstay.Databases.Core.Keeping;

/// <summary>
/// Notices that somebody has reset the log of a running primary. The server keeps its rows, but gives new changes the numbers of old
/// ones. No position of another node proves anything afterwards, so each of them needs a new copy.
/// </summary>
internal sealed class LogResetWatch
{
    private const long ConfirmationMs = 1000;

    private readonly ConditionTimer _loss = new();
    private LogPosition _last = LogPosition.Empty;

    /// <summary>A position that a standby has stored. Unlike the last one, it has no change that could still be rolled back.</summary>
    private LogPosition _stored = LogPosition.Empty;

    /// <summary>The generation in which the reset was noticed.</summary>
    private long? _generation;

    /// <summary>Whether the record knows of a reset. All that was measured before is void then.</summary>
    public bool IsRecorded(DatabaseRecord? record) => record?.Generation > _generation;

    /// <summary>Returns the record that a reset calls for, or null.</summary>
    public DatabaseRecord? Observe(KeeperView view, DatabaseRecord record)
    {
        var server = view.Server;
        if (server.Links.Any(link => link.Stored.Contains(_last)) && _last.Contains(_stored)) _stored = _last;
        _last = server.Applied;

        // The position also shows a reset from before the first look at the files.
        var hasLost = server.IsLogReset is not null && !(_last.Contains(_stored) && record.FitsPrimary(_last));
        if (_loss.HasLasted(hasLost, view.Now, ConfirmationMs) || server.IsLogReset == true) _generation ??= record.Generation;
        if (_generation is null) return null;
        return record with
        {
            Generation = record.Generation + 1,
            Members = [],
            Base = server.Applied,
            Served = null,
            Candidate = null,
            Successor = null,
            Suspects = [.. view.Peers.Select(peer => new SuspectCopy(peer.Node, SurplusKind.Unknown) { Fork = LogPosition.Empty })],
        };
    }
}

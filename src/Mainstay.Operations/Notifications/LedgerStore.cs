namespace Mainstay.Operations.Notifications;

/// <summary>What a node remembers from one round to the next.</summary>
/// <param name="Ledger">Its copy of the ledger.</param>
/// <param name="Sightings">Since when it has seen each condition that has not lasted long enough to be told.</param>
public sealed record NotifierState(NotificationLedger Ledger, IReadOnlyDictionary<string, long> Sightings)
{
    /// <summary>The state of a node that has never run a round.</summary>
    public static NotifierState Empty { get; } = new(NotificationLedger.Empty, new Dictionary<string, long>(StringComparer.Ordinal));

    /// <summary>When it last finished a round as a member.</summary>
    public long? LastRound { get; init; }

    /// <summary>When it last requested the heartbeat URLs.</summary>
    public long LastBeat { get; init; }
}

/// <summary>The state of this node in its <see cref="NotificationFiles"/>.</summary>
internal sealed class LedgerStore(HostPaths paths)
{
    // No round lasts this long.
    private static readonly TimeSpan s_roundMax = TimeSpan.FromHours(1);

    private readonly NotificationFiles _files = new(paths);

    /// <summary>Reads the state, with what other members have sent since. A damaged file counts as missing.</summary>
    public NotifierState Load()
    {
        var state = NotificationJson.TryRead<NotifierState>(TryRead(_files.State)) ?? NotifierState.Empty;
        string[] received = Directory.Exists(_files.Inbox) ? Directory.GetFiles(_files.Inbox) : [];
        var ledger = NotificationLedger.Empty.Merge(state.Ledger);

        // A round has merged the older files. They would bring back a problem whose end the ledger has forgotten.
        var unmerged = received.Where(file => File.GetLastWriteTimeUtc(_files.State) - File.GetLastWriteTimeUtc(file) < s_roundMax);
        foreach (var file in unmerged.Append(_files.Ledger))
        {
            ledger = ledger.Merge(NotificationJson.TryRead<NotificationLedger>(TryRead(file)));
        }

        return state with { Ledger = ledger };
    }

    /// <summary>Stores the state. An idle cluster writes nothing to the disk.</summary>
    /// <returns>Why the disk has not taken the ledger, or null.</returns>
    /// <exception cref="HostException">Not even the run directory takes it.</exception>
    public Message? Save(NotifierState state)
    {
        HostFile.Write(_files.State, NotificationJson.Write(state));
        var text = NotificationJson.Write(state.Ledger);
        try
        {
            if (TryRead(_files.Ledger) != text) HostFile.Write(_files.Ledger, text);
            return null;
        }
        catch (HostException failure)
        {
            return failure.Detail;
        }
    }

    /// <summary>Hands a change to the next round, as another member would.</summary>
    public void Post(NotificationLedger ledger) => HostFile.Write(Path.Combine(_files.Inbox, "@local"), NotificationJson.Write(ledger));

    private static string? TryRead(string path)
    {
        try
        {
            return HostFile.ReadText(path);
        }
        catch (HostException)
        {
            return null;
        }
    }
}

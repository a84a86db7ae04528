using Mainstay.Ring.Core;
using Mainstay.Ring.Core.Configuration;
using Mainstay.Totem;

namespace Mainstay.Ring.Libraries;

/// <summary>What the libraries' clients need from the daemon, beside the ring node.</summary>
internal interface ILibraryHost
{
    /// <summary>The configuration that is in force.</summary>
    RingConfiguration Configuration { get; }

    /// <summary>Whether a process of this user and group may use the ring.</summary>
    bool Admits(uint userId, uint groupId);

    /// <summary>The state of the links to all nodes.</summary>
    IEnumerable<LinkStatus> LinkStates();

    /// <summary>The statistics map. It can be a moment old, because a client reads it key by key.</summary>
    RingStatisticsMap RecentStatistics(Instant now);

    /// <summary>Puts a new client into the statistics.</summary>
    void AddClient(ClientStatistics client);

    /// <summary>Takes a client out of the statistics, and ends its trackers there.</summary>
    void RemoveClient(int number, ClientStatistics client);

    /// <summary>A client has changed a key of the configuration map.</summary>
    void HandleKeyChange(Instant now, string key);

    /// <summary>A client asks all nodes to read their files again. It is answered when this node has.</summary>
    void RequestReload(Instant now, int client, uint request);

    /// <summary>Reopens the log files.</summary>
    void ReopenLogs();

    /// <summary>Has another thread do work that could delay the token.</summary>
    void RunElsewhere(Action work);
}

using Mainstay.Ring.Core.Map;

namespace Mainstay.Ring;

/// <summary>Clients that track keys, beside those of the daemon's own socket.</summary>
internal interface IMapTrackers
{
    /// <summary>Tells a client of a change. An unknown client is ignored.</summary>
    void Tell(in MapNotification change);

    /// <summary>Ends the connection of a client. An unknown client is ignored.</summary>
    void Disconnect(int client, string reason);
}

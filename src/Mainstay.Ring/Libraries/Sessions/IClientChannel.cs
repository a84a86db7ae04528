using Mainstay.Platform.Libqb;

namespace Mainstay.Ring.Libraries.Sessions;

/// <summary>The channel from a session to its client.</summary>
internal interface IClientChannel
{
    /// <summary>The node's number of the client.</summary>
    int Number { get; }

    /// <summary>The client's process.</summary>
    Peer Peer { get; }

    /// <summary>Sends the response to the client's call.</summary>
    void Respond(ReadOnlySpan<byte> response);

    /// <summary>Sends an event that consists of two pieces.</summary>
    void Notify(ReadOnlySpan<byte> head, ReadOnlySpan<byte> tail = default);

    /// <summary>Ends the connection, and logs why.</summary>
    void Disconnect(string reason);
}

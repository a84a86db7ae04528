using Mainstay.Manager.Core;

namespace Mainstay.Simulator.Manager;

/// <summary>What the ring hands to a manager, in its order.</summary>
internal abstract record SimDelivery;

/// <summary>A multicast.</summary>
internal sealed record SimMessage(long Order, uint Sender, byte[] Payload) : SimDelivery
{
    private bool _isDecoded;
    private Command? _shared;

    /// <summary>The input for the next receiver. The receivers share one decoding of the frequent commands that no core changes.</summary>
    public MessageInput ToInput()
    {
        var command = _shared;
        if (!_isDecoded && new CommandCodec().TryDecode(Sender, Payload, out command) && IsReadOnly(command)) _shared = command;
        _isDecoded = true;
        return new MessageInput(Sender, Payload) { Decoded = command };
    }

    private static bool IsReadOnly(Command? command) => command
        is PulseCommand or DigestCommand or DigestReportCommand or TransitionCommand or DispatchCommand or ResultCommand or ResultsCommand
        or ConnectionResultCommand or AttributeCommand or SeenCommand or StoredCommand or PresentCommand;
}

/// <summary>The group has changed.</summary>
internal sealed record SimMembership(List<uint> Members, List<uint> Joined, List<Departure> Left) : SimDelivery;

/// <summary>The ring's membership or quorum has changed.</summary>
internal sealed record SimQuorum(RingQuorum Quorum) : SimDelivery;

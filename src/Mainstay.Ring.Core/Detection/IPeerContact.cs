using Mainstay.Totem;

namespace Mainstay.Ring.Core.Detection;

/// <summary>The transport's liveness data about other nodes. It is queried only while a fault is suspected.</summary>
public interface IPeerContact
{
    /// <summary>
    /// When the last ring packet or probe reply arrived from a node, or <see cref="Instant.Zero"/> if none has.
    /// </summary>
    Instant LastHeard(NodeId node);

    /// <summary>When the last reply to a probe arrived from a node. Unlike other packets, it shows that the node hears this one.</summary>
    Instant LastAnswered(NodeId node) => LastHeard(node);

    /// <summary>Restarts the count of replies. It does nothing on a transport that does not count them.</summary>
    void CountAnswers()
    {
    }

    /// <summary>
    /// The share of pings and probes that a node has answered on its best link since <see cref="CountAnswers"/>, in
    /// thousandths. It is -1 if too few were sent.
    /// </summary>
    int AnsweredPermille(NodeId node) => -1;
}

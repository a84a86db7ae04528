using Mainstay.Qnetd.Wire;

namespace Mainstay.Qnetd.Voting;

/// <summary>
/// An action that a node's quorum device requests. Each action must complete before the next begins, so that a vote is
/// withdrawn before the withdrawal is confirmed.
/// </summary>
public abstract record VoterOutput
{
    /// <summary>Connect to the arbiter.</summary>
    /// <param name="IsUrgent">Further attempts join one that gets no answer, because TCP repeats it only after seconds.</param>
    public sealed record Connect(bool IsUrgent) : VoterOutput;

    /// <summary>Send a message.</summary>
    public sealed record Send(byte[] Bytes) : VoterOutput;

    /// <summary>Begin TLS; answer with <see cref="Voter.HandleSecured"/>.</summary>
    public sealed record Secure : VoterOutput;

    /// <summary>Close the connection or abort the attempt. Report no more events from it.</summary>
    public sealed record Close : VoterOutput;

    /// <summary>Report to the ring that the device is alive, and whether it votes.</summary>
    public sealed record Poll(bool Casts, QnetRing Ring) : VoterOutput;

    /// <summary>Pass the arbiter's answer about a lease to the ring.</summary>
    public sealed record Relay(byte[] Datagram) : VoterOutput;

    /// <summary>Another side has the vote. Tell the ring to end an administrator's waiver of the device, if it has one.</summary>
    public sealed record Concede : VoterOutput;

    /// <summary>
    /// Cancel any running heuristics and start a new run. A program that exceeds the timeout has failed.
    /// </summary>
    public sealed record RunHeuristics(long Run, long TimeoutMs) : VoterOutput;

    /// <summary>Log a message. A warning means that the node lacks the arbiter's vote.</summary>
    public sealed record Log(string Text, bool IsWarning = false) : VoterOutput;
}

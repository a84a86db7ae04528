using Mainstay.Qnetd.Wire;

namespace Mainstay.Qnetd.Voting;

/// <summary>
/// What a node's quorum device wants done. Each is complete before the next begins: a vote is gone before that is confirmed.
/// </summary>
public abstract record VoterOutput
{
    /// <summary>Connect to the arbiter.</summary>
    public sealed record Connect : VoterOutput;

    /// <summary>Send a message.</summary>
    public sealed record Send(byte[] Bytes) : VoterOutput;

    /// <summary>Begin TLS; answer with <see cref="Voter.HandleSecured"/>.</summary>
    public sealed record Secure : VoterOutput;

    /// <summary>Close the connection, or give up making it. Nothing more of it is to be told.</summary>
    public sealed record Close : VoterOutput;

    /// <summary>Tell the ring that the device lives, and whether it votes.</summary>
    public sealed record Poll(bool Casts, QnetRing Ring) : VoterOutput;

    /// <summary>Run the heuristics in place of any that run; programs that exceed the time have failed.</summary>
    public sealed record RunHeuristics(long Run, long TimeoutMs) : VoterOutput;

    /// <summary>Tell the administrator; a warning says that the node lacks the arbiter's vote.</summary>
    public sealed record Log(string Text, bool IsWarning = false) : VoterOutput;
}

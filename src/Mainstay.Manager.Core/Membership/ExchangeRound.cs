namespace Mainstay.Manager.Core;

/// <summary>
/// One attempt of a <see cref="StateExchange"/>, from the message that starts it to the donor's snapshot.
/// </summary>
/// <param name="nonce">
/// Identifies the attempt. It is empty while the members wait for the message that starts it.
/// </param>
internal sealed class ExchangeRound(string nonce)
{
    public string Nonce { get; } = nonce;

    public bool IsValid { get; private set; } = nonce.Length > 0;

    /// <summary>The member whose state all members adopt; null until that is decided.</summary>
    public uint? Donor { get; set; }

    public bool IsDecided => Donor is not null;

    public SortedDictionary<uint, HelloCommand> Hellos { get; } = [];

    /// <summary>The commands that were delivered after the start, so that the hellos do not include them.</summary>
    public List<Command> Since { get; } = [];

    /// <summary>The fence devices that have answered after the start.</summary>
    public List<(uint NodeId, string FenceId, int Attempt)> DeviceAnswers { get; } = [];

    /// <summary>How many terms a member may have begun since it composed its hello.</summary>
    public int LateTerms { get; set; }

    /// <summary>How many of those terms may have the lead of a <see cref="FencingRace"/>'s winner.</summary>
    public int LateLeads { get; set; }

    /// <summary>This attempt will not be completed, and another one follows.</summary>
    public void Invalidate() => IsValid = false;
}

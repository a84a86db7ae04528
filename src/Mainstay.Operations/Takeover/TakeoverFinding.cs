namespace Mainstay.Operations.Takeover;

/// <summary>What a finding means for a takeover.</summary>
public enum TakeoverSeverity
{
    /// <summary>Something would not work. The takeover does not begin.</summary>
    Problem,

    /// <summary>Something could not be checked. The takeover does not begin.</summary>
    Unknown,

    /// <summary>The administrator should know it.</summary>
    Note,
}

/// <summary>One result of the check before a takeover.</summary>
/// <param name="Severity">What it means.</param>
/// <param name="Message">What was found, and what to do.</param>
public sealed record TakeoverFinding(TakeoverSeverity Severity, Message Message)
{
    /// <summary>The node on which it was found; null for the cluster.</summary>
    public string? Node { get; init; }

    /// <summary>The message with its node.</summary>
    public Message Detail =>
        Node is null ? Message : Message.Of("takeover-on-node", $"{Node:node}: {Message:finding}");

    internal static TakeoverFinding Problem(Message message) => new(TakeoverSeverity.Problem, message);

    internal static TakeoverFinding Unknown(Message message) => new(TakeoverSeverity.Unknown, message);

    internal static TakeoverFinding Note(Message message) => new(TakeoverSeverity.Note, message);
}

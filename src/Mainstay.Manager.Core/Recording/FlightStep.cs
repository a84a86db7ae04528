namespace Mainstay.Manager.Core;

/// <summary>An output as it is kept: enough to tell whether another one is equal, and to say what it was.</summary>
/// <param name="Digest">Of the values in the output; 0 for a typed event.</param>
/// <param name="Text">A few words; empty for multicasts, which come back as messages.</param>
public readonly record struct FlightOutput(ulong Digest, string Text)
{
    /// <summary>The event with its code and arguments; null for other outputs, and in recordings up to release 0.3.0.</summary>
    public Trace? Event { get; init; }

    /// <summary>See <see cref="OutputText.IsNotable"/>.</summary>
    public bool IsNotable { get; init; }
}

/// <summary>Stands for a recorded input that this release cannot read. The steps after it are still read.</summary>
public sealed record UnreadableInput(string Reason) : CoreInput;

/// <summary>One recorded step of a core.</summary>
/// <param name="Now">The time of the input.</param>
/// <param name="Input">The input.</param>
/// <param name="Outputs">What the core answered, in order.</param>
/// <param name="Failure">The violated invariant or other defect that ended the core here; null where none did.</param>
public sealed record FlightStep(CoreTime Now, CoreInput Input, IReadOnlyList<FlightOutput> Outputs, string? Failure)
{
    /// <summary>Whether the recording has its events only as text, as up to release 0.3.0.</summary>
    public bool IsTextOnly { get; init; }

    /// <summary>The recorded events. There are none if <see cref="IsTextOnly"/> is set.</summary>
    public IEnumerable<Trace> Events => Outputs.Select(output => output.Event).OfType<Trace>();
}

/// <summary>Damage found while reading a recording.</summary>
/// <param name="Offset">Byte offset in the file where reading ended.</param>
/// <param name="Reason">What is wrong there.</param>
/// <param name="IsCut">
/// The file ends in the middle of a block, as it does after a crash or while it is written: nothing but the end is missing.
/// </param>
public sealed record FlightDamage(long Offset, Message Reason, bool IsCut);

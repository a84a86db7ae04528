namespace Mainstay.Manager.Core;

/// <summary>A recorded output, with enough data to compare and describe it.</summary>
/// <param name="Digest">The digest of the output's values; 0 for a typed event.</param>
/// <param name="Text">
/// A short description. It is empty for multicasts, which are recorded when they are delivered.
/// </param>
public readonly record struct FlightOutput(ulong Digest, string Text)
{
    /// <summary>The event with its code and arguments; null for other outputs, and in recordings up to release 0.3.0.</summary>
    public Trace? Event { get; init; }

    /// <summary>See <see cref="OutputText.IsNotable"/>.</summary>
    public bool IsNotable { get; init; }
}

/// <summary>Stands for a recorded input that this release cannot read. The steps after it are still read.</summary>
public sealed record UnreadableInput(string Reason) : CoreInput;

/// <summary>Stands for idle steps that were not recorded (<see cref="IdleStepFilter"/>).</summary>
/// <param name="Count">The number of steps.</param>
/// <param name="Fields">The fields of the core that these steps have changed, with their values afterwards.</param>
public sealed record SkippedStepsInput(long Count, IDictionary<string, string[]> Fields) : CoreInput;

/// <summary>One recorded step of a core.</summary>
/// <param name="Now">The time of the input.</param>
/// <param name="Input">The input.</param>
/// <param name="Outputs">The core's outputs, in order.</param>
/// <param name="Failure">The violated invariant or other bug that ended the core in this step; otherwise null.</param>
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
/// Whether the file is only truncated within a block, as happens after a crash or while it is being written.
/// </param>
public sealed record FlightDamage(long Offset, Message Reason, bool IsCut);

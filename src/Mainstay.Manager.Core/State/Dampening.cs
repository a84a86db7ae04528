namespace Mainstay.Manager.Core;

/// <summary>
/// The dampening of an attribute (spec/manager.md section 14.2). All members know a change at once. The CIB shows it
/// after a whole period without further changes.
/// </summary>
internal sealed class Dampening
{
    public long DelayMs { get; set; }

    /// <summary>The position of the last change that the CIB does not show yet; 0 if it shows all changes.</summary>
    public long ChangedAt { get; set; }

    /// <summary>The old values that the CIB still shows for nodes whose value has changed. Null means unset.</summary>
    public SortedDictionary<uint, NodeAttribute?> Shown { get; set; } = [];
}

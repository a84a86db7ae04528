namespace Mainstay.Client;

/// <summary>A small value that the cluster keeps outside its configuration, so that no undo or restore turns it back.</summary>
/// <param name="Version">Grows with each change; 0 if the record does not exist.</param>
/// <param name="Value">The value; null if the record does not exist.</param>
/// <param name="IsCurrent">
/// False while absent nodes may have a newer value. A node notices a split only after a moment, so only a change proves a value.
/// </param>
public sealed record DurableRecord(long Version, string? Value, bool IsCurrent);

/// <summary>A change of a <see cref="DurableRecord"/>.</summary>
/// <param name="Name">The record.</param>
/// <param name="IfVersion">The version that the caller has read. The manager refuses any other with exit code 103.</param>
/// <param name="Value">The new value; null deletes the record.</param>
public sealed record DurableRecordUpdate(string Name, long IfVersion, string? Value);

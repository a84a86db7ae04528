namespace Mainstay.Operations.Fencing;

/// <summary>Whether a new cluster uses its watchdogs.</summary>
/// <param name="IsOn">It does.</param>
/// <param name="Explanation">The lines that tell the administrator why.</param>
public sealed record WatchdogChoice(bool IsOn, IReadOnlyList<Message> Explanation);

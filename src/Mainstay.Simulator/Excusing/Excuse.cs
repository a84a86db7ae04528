namespace Mainstay.Simulator.Excusing;

/// <summary>A case in which a checker sees what its rule forbids, and lets it pass.</summary>
/// <param name="Name">Its name in reports, in kebab case.</param>
/// <param name="Simulator">The command of <c>mainstay-sim</c> whose checkers use it.</param>
/// <param name="Rule">The rules that it weakens.</param>
/// <param name="Case">What passes.</param>
/// <param name="Basis">Why it passes.</param>
public sealed record Excuse(string Name, string Simulator, string Rule, string Case, ExcuseBasis Basis);

/// <summary>Why an excused case passes.</summary>
public abstract record ExcuseBasis;

/// <summary>The harm is real, and <c>docs/known-faults.md</c> has a row for it.</summary>
/// <param name="Row">The name of that row.</param>
public sealed record KnownFaultRow(string Row) : ExcuseBasis;

/// <summary>The case is no known fault.</summary>
/// <param name="Text">The reason, which also says if the excuse is wider than it should be.</param>
public sealed record StatedReason(string Text) : ExcuseBasis;

namespace Mainstay.Operations.Takeover;

/// <summary>What the package manager would do on a node.</summary>
/// <param name="Replaced">The packages of the old stack that go.</param>
/// <param name="Removed">Other packages that would go with them.</param>
/// <param name="Upgraded">Packages that would be upgraded, which can restart their services.</param>
/// <param name="Orphaned">Packages that nothing needs afterwards, so that a later clean-up removes them.</param>
internal sealed record PackagePlan(string[] Replaced, string[] Removed, string[] Upgraded, string[] Orphaned)
{
    /// <summary>The version of Corosync that the way back would install, or null.</summary>
    public Version? Corosync { get; init; }

    /// <summary>Why the package manager would refuse; null if it would not.</summary>
    public string? Refusal { get; init; }

    /// <summary>
    /// The files that the new packages bring. An agent among them outlives the package that owns it now.
    /// </summary>
    public IReadOnlyList<string> Brought { get; init; } = [];
}
